import { defineStore } from 'pinia'
import { ref } from 'vue'
import { useRuntime } from '../runtime'

/** Whether the workspace is suspended, or is moving. */
export const useSuspension = defineStore('suspension', () => {
  const { suspension, moving: move } = useRuntime()
  const on = ref(suspension.on)
  suspension.listen((now) => (on.value = now))
  const moving = ref(false)
  move.onchange = (now) => (moving.value = now)
  return { on, moving, begin: () => suspension.begin(), check: () => suspension.check() }
})
