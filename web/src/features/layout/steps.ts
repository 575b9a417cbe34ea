import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { useSession } from '@/data/session/store'

export type Step = 'invite' | 'space' | 'import'

/** The first steps that an owner has done or dismissed on this device. */
export const useSteps = defineStore('steps', () => {
  const session = useSession()
  const key = computed(() => `nw-first-steps-${session.user?.id}`)
  const dismissed = ref<string[]>([])
  watch(key, () => (dismissed.value = localStorage.getItem(key.value)?.split(' ') ?? []), { immediate: true })

  function dismiss(step: Step): void {
    if (dismissed.value.includes(step)) return
    dismissed.value.push(step)
    localStorage.setItem(key.value, dismissed.value.join(' '))
  }
  return { dismissed, dismiss }
})
