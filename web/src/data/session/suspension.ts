import { defineStore } from 'pinia'
import { ref } from 'vue'
import { useRuntime } from '../runtime'

/** Whether the workspace is suspended or is moving, and whether the server's disk is full. */
export const useSuspension = defineStore('suspension', () => {
  const { suspension, moving: move, diskFull: disk } = useRuntime()
  const on = ref(suspension.on)
  suspension.listen((now) => (on.value = now))
  const moving = ref(false)
  move.onchange = (now) => (moving.value = now)
  const diskFull = ref(false)
  disk.onchange = (now) => (diskFull.value = now)
  return { on, moving, diskFull, begin: () => suspension.begin(), check: () => suspension.check() }
})
