import { keepPreviousData, useQuery } from '@tanstack/vue-query'
import { defineStore } from 'pinia'
import { computed, type Ref, ref, watch } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { useRuntime } from '../runtime'
import { keys } from '../runtime/keys'
import { useSession } from '../session/store'

const limit = 12

/** The ids of the notes that the person has opened last on this device, the latest first. */
export const useOpened = defineStore('opened', () => {
  const session = useSession()
  const key = computed(() => `nw-opened-${session.user?.id ?? ''}`)
  const read = () => localStorage.getItem(key.value)?.split(',') ?? []
  const ids = ref<string[]>([])
  watch(key, () => (ids.value = read()), { immediate: true, flush: 'sync' })

  function add(id: string): void {
    ids.value = [...new Set([id, ...read()])].slice(0, limit) // other tabs write there, too
    localStorage.setItem(key.value, ids.value.join())
  }
  return { ids, add }
})

/** Those of these notes that the person still sees. */
export function useOpenedNotes(enabled: Ref<boolean> = ref(true)) {
  const { notes } = useRuntime()
  const opened = useOpened()
  const sorted = computed(() => opened.ids.toSorted())
  const query = useQuery<NoteItem[]>({
    queryKey: computed(() => keys.opened(sorted.value)),
    queryFn: async ({ signal }) =>
      (await notes.list({ ids: sorted.value.join(), includeArchived: true, withPath: true }, signal)).items,
    enabled: computed(() => enabled.value && sorted.value.length > 0),
    placeholderData: keepPreviousData,
  })
  const items = computed(() => opened.ids.flatMap((id) => query.data.value?.find((item) => item.id === id) ?? []))
  /** The first request is under way. */
  const isFirst = computed(() => query.isLoading.value && !query.failureCount.value)
  return { items, isFirst }
}
