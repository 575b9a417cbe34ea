import { useInfiniteQuery, useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { NotificationList } from '@/api/gen/note'
import { keys } from '@/data/runtime/keys'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'

/** What happened that concerns the person, newest first. Live events keep it up to date. */
export function useNotifications() {
  const { notes } = useRuntime()
  const people = usePeople()
  const client = useQueryClient()
  const list = useInfiniteQuery({
    queryKey: keys.notifications,
    queryFn: async ({ pageParam, signal }): Promise<NotificationList> => {
      const page = await notes.notifications(pageParam, signal)
      for (const { actor, guest } of page.items) if (!guest) people.remember(actor.id, actor.name)
      return page
    },
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.nextCursor ?? undefined,
  })
  const items = computed(() => list.data.value?.pages.flatMap((page) => page.items) ?? [])
  const unread = computed(() => list.data.value?.pages[0]?.unread ?? 0)

  async function read(which: { ids: string[] } | { until: string }): Promise<void> {
    await notes.readNotifications(which)
    await client.invalidateQueries({ queryKey: keys.notifications })
  }
  return { list, items, unread, read }
}
