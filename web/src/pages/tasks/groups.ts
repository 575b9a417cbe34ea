import { useInfiniteQuery } from '@tanstack/vue-query'
import { computed, reactive, type Ref } from 'vue'
import type { Task } from '@/api/gen/note'
import type { TaskDays, TaskFilter } from '@/api/notes'
import { addDays } from '@/lib/markdown/day'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

/** The days of each group. */
const days = {
  overdue: (today: string): TaskDays => ({ dueTo: addDays(today, -1) }),
  today: (today: string): TaskDays => ({ dueFrom: today, dueTo: today }),
  upcoming: (today: string): TaskDays => ({ dueFrom: addDays(today, 1) }),
  undated: (): TaskDays => ({ undated: true }),
  done: (): TaskDays => ({}),
}
type Name = keyof typeof days

/** The server counts up to this. */
const maxCount = 500
/** So few overdue tasks come first that today's are on the first screen. */
const [firstOverdue, pageSize] = [3, 30]

export interface Group {
  name: Name
  tasks: Task[]
  count: string
  truncatedNotes: { id: string; title: string }[]
  isPending: boolean
  error: Error | null
  hasMore: boolean
  isLoadingMore: boolean
  loadMore(): void
  retry(): void
}

/** The groups that a filter shows. Each loads by itself. */
export function useGroups(filter: Ref<TaskFilter>, today: Ref<string>): Readonly<Ref<Group[]>> {
  const isShown = (name: Name) => (name === 'done') === !!filter.value.done
  const all = (Object.keys(days) as Name[]).map((name) => {
    const query = computed(() => ({ ...filter.value, ...days[name](today.value) }))
    return useGroup(name, query, () => isShown(name))
  })
  return computed(() => all.filter(({ name }) => isShown(name)))
}

function useGroup(name: Name, query: Ref<TaskFilter & TaskDays>, isShown: () => boolean): Group {
  const { notes } = useRuntime()
  const limit = (cursor?: string) => (name === 'overdue' && !cursor ? firstOverdue : pageSize)
  const list = useInfiniteQuery({
    queryKey: computed(() => [...keys.tasks, name, query.value]),
    queryFn: ({ pageParam, signal }) => notes.tasks({ ...query.value, limit: limit(pageParam) }, pageParam, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.nextCursor ?? undefined,
    enabled: computed(isShown),
    staleTime: 0,
  })
  const first = computed(() => list.data.value?.pages[0])
  return reactive({
    name,
    tasks: computed(() => list.data.value?.pages.flatMap(({ items }) => items) ?? []),
    count: computed(() => `${first.value?.count ?? ''}${first.value?.count === maxCount ? '+' : ''}`),
    truncatedNotes: computed(() => first.value?.truncatedNotes ?? []),
    isPending: list.isPending,
    error: list.error,
    hasMore: list.hasNextPage,
    isLoadingMore: list.isFetchingNextPage,
    loadMore: () => void list.fetchNextPage(),
    retry: () => void list.refetch(),
  })
}

export interface Row {
  /** Stays when lines move, and when a new date moves the task to another group, so that it keeps the focus. */
  key: string
  task: Task
  begins?: Group
  ends?: Group
}

export function rowsOf(groups: Group[]): Row[] {
  const counts = new Map<string, number>()
  return groups.flatMap((group) =>
    group.tasks.map((task, index) => {
      const name = JSON.stringify([task.noteId, task.heading, task.parent, task.text])
      counts.set(name, (counts.get(name) ?? 0) + 1)
      const begins = index === 0 ? group : undefined
      const ends = index === group.tasks.length - 1 ? group : undefined
      return { key: name + counts.get(name), task, begins, ends }
    }),
  )
}
