import { defineStore } from 'pinia'
import { ref } from 'vue'

/** Lets any component move the focus to the editor of the open note. */
export const useEditorFocus = defineStore('editor-focus', () => {
  const wanted = ref(0)
  return { wanted, request: () => wanted.value++ }
})
