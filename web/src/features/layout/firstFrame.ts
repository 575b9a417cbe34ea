import { defineStore } from 'pinia'
import { ref } from 'vue'
import { useRoute } from 'vue-router'

/** If the app starts at a note, its first frame has only the note, and what surrounds it follows. */
export const useFirstFrame = defineStore('firstFrame', () => {
  const isOver = ref(useRoute().name !== 'note' || document.hidden)
  requestAnimationFrame(() => setTimeout(() => (isOver.value = true)))
  return { isOver }
})
