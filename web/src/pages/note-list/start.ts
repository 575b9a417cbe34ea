import { computed, onScopeDispose, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { usePhone } from '@/ui/media'
import { useNoteList } from '@/data/cache/queries'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { besideList } from './beside'

/**
 * When the app starts at `/`, opens the note that the person had open last on this device, or else the
 * newest one: in a new workspace, the welcome note. A phone has no room beside the list and stays there.
 */
export function useStartNote(): void {
  const { notes } = useRuntime()
  const route = useRoute()
  const router = useRouter()
  const key = `nw-last-note-${useSession().user?.id}`
  const last = localStorage.getItem(key)
  // Notes that were never sent have shorter ids.
  watch(() => route.name === 'note' && String(route.params.id), (id) => id && id.length === 36 && localStorage.setItem(key, id), { immediate: true })
  if (route.name !== 'all' || usePhone().value) return

  let wanted = true
  onScopeDispose(router.beforeEach(() => void (wanted = false)))
  const { query, items } = useNoteList(computed(() => ({ view: 'all' })))
  const isVisible = async (id: string) => items.value.some((item) => item.id === id) || (await notes.titles([id]).catch(() => [])).some((note) => note.id === id)

  watch(query.isSuccess, async (loaded) => {
    if (!loaded || !wanted) return
    const id = last && (await isVisible(last)) ? last : items.value[0]?.id
    if (id && wanted) await router.replace(besideList(id))
    wanted = false
  }, { immediate: true })
}
