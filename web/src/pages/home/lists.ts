import { useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { ListNotesData } from '@/api/gen/note'
import { today } from '@/lib/markdown/day'
import { useMinute } from '@/ui/minute'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** How many rows a section of Home has. */
export const sectionSize = 6

export function useHomeList(name: 'pinned' | 'changed', query: ListNotesData['query']) {
  const { notes } = useRuntime()
  return useQuery({
    queryKey: keys.homeList(name),
    queryFn: async ({ signal }) => (await notes.list({ ...query, withPath: true }, signal)).items,
  })
}

/** The person's open tasks that are due today or were before. */
export function useDueTasks() {
  const { notes } = useRuntime()
  const minute = useMinute()
  const dueTo = computed(() => today(Math.max(minute.value, Date.now())))
  return useQuery({
    queryKey: computed(() => [...keys.tasks, 'due', dueTo.value]),
    queryFn: ({ signal }) => notes.tasks({ dueTo: dueTo.value, limit: sectionSize }, undefined, signal),
    staleTime: 0,
  })
}
