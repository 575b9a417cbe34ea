import { keepPreviousData, useInfiniteQuery } from '@tanstack/vue-query'
import { computed, onScopeDispose, ref, watch } from 'vue'
import type { PeopleFilter } from '@/api/people'
import { ApiError } from '@/api/problem'
import { keys } from '../runtime/keys'
import { useRuntime } from '../runtime'

/** Milliseconds without a key press before the server is asked. */
const pause = 150

/** The people of the workspace or of a group, page by page. The server applies the filter. */
export function usePeopleList(filter: () => PeopleFilter, enabled: () => boolean) {
  const { people } = useRuntime()
  const q = ref(filter().q.trim())
  let timer: ReturnType<typeof setTimeout> | undefined
  watch(() => filter().q.trim(), (now) => {
    clearTimeout(timer)
    timer = setTimeout(() => (q.value = now), pause)
  })
  onScopeDispose(() => clearTimeout(timer))

  const asked = computed(() => ({ ...filter(), q: q.value }))
  const list = useInfiniteQuery({
    queryKey: computed(() => keys.peopleList(asked.value)),
    queryFn: ({ pageParam, signal }) => people.list(asked.value, pageParam, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.nextCursor ?? undefined,
    placeholderData: keepPreviousData,
    enabled: computed(enabled),
    staleTime: 0,
  })
  const found = computed(() => list.data.value?.pages.flatMap((page) => page.items) ?? [])
  const error = computed(() => (list.error.value instanceof ApiError ? list.error.value : undefined))
  return { list, found, error }
}
