import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useNote } from '@/data/cache/queries'
import { useShell } from '@/features/layout/panels'
import { useSettings } from '@/features/layout/settings'

/** The address of a note that opens beside the list. The history remembers that for Back and for a reload. */
export const besideList = (id: string) => ({ name: 'note', params: { id }, state: { fromList: true } })

/** Shows the list beside a note that was chosen in it, and hides it when a link leads to a note in a tree. */
export function useListBeside(): void {
  const route = useRoute()
  const settings = useSettings()
  const shell = useShell()
  const id = computed(() => (route.name === 'note' ? String(route.params.id) : ''))
  const { data: note, isPending } = useNote(id, { trashed: ref(false), enabled: ref(false) })

  function decide() {
    const isFromList = route.meta.view || history.state?.fromList
    if (isFromList) settings.saved.listBeside = true
    else if (note.value?.parentId || note.value?.hasChildren) settings.saved.listBeside = false
    if (isFromList || !isPending.value) shell.awaitsFirstNote = false
  }

  shell.awaitsFirstNote = id.value.length === 36 // notes that were never sent have shorter ids
  watch([() => route.path, () => note.value?.id, isPending], decide, { immediate: true })
}
