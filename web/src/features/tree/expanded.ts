import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import { useSession } from '@/data/session/store'

/** So many are remembered. The one that was opened first closes. */
const most = 200

/** Which notes and tags are open in the rail, for each person on this device. */
export const useExpanded = defineStore('expanded', () => {
  const session = useSession()
  const key = computed(() => `nw-open-${session.user?.id}`)
  const open = ref<string[]>([])
  watch(key, () => (open.value = localStorage.getItem(key.value)?.split('\n') ?? []), { immediate: true })

  const isOpen = (id: string) => open.value.includes(id)

  function setOpen(id: string, to: boolean): void {
    if (isOpen(id) === to) return
    open.value = to ? [...open.value, id].slice(-most) : open.value.filter((other) => other !== id)
    localStorage.setItem(key.value, open.value.join('\n'))
  }

  return { isOpen, setOpen }
})
