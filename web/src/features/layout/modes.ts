import { defineStore } from 'pinia'
import { ref } from 'vue'

export type RightTab = 'outline' | 'comments' | 'history'

/** Whether notes open for reading or writing; the same for all notes. */
export const useModes = defineStore('modes', () => {
  const mode = ref<'write' | 'read'>('write')
  const rightRail = ref<RightTab>()
  return { mode, rightRail }
})
