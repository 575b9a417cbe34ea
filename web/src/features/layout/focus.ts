import { defineStore } from 'pinia'
import { ref } from 'vue'

/** Lets any component move the focus to the editor of the open note. */
export const useEditorFocus = defineStore('editor-focus', () => {
  const wanted = ref(0)
  /** The id of a note from a template. When it opens, typing replaces its title. */
  const unnamed = ref<string>()
  return { wanted, unnamed, request: () => wanted.value++ }
})
