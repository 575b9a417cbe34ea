import { useInfiniteQuery, useQuery } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import { keys } from '@/data/runtime/keys'
import { usePeople } from '@/data/people/store'
import { useRuntime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useWorkspace } from '@/data/session/workspace'
import { t } from '@/i18n'

/** The id of the group of all people in the workspace. */
export const everybody = 'everybody'

/** Returns the name of a group for the person. */
export function useGroupName() {
  const workspace = useWorkspace()
  return ({ groupId, name }: { groupId: string; name: string }) =>
    groupId === everybody ? t('share.everybody', { workspace: workspace.data.value?.title ?? '' }) : name
}

/** The groups of the workspace, by name. */
export function useGroups(enabled: () => boolean) {
  const { people } = useRuntime()
  return useQuery({ queryKey: keys.groups, queryFn: ({ signal }) => people.groups(signal), enabled: computed(enabled) })
}

/** The groups that can see a note. */
export function useGroupShares(note: () => Note) {
  const { notes } = useRuntime()
  const people = usePeople()
  return useQuery({
    queryKey: computed(() => keys.groupShares(note().id)),
    queryFn: async ({ signal }) => {
      const shares = await notes.groupShares(note().id, signal)
      for (const { sharedBy } of shares) people.remember(sharedBy.id, sharedBy.name)
      return shares
    },
    refetchOnMount: () => !note().parentId || 'always', // no event says that a share above has changed
  })
}

/** The people who ask to see a note, for those who can share it. */
export function useAccessRequests(note: () => Note) {
  const { notes } = useRuntime()
  return useQuery({
    queryKey: computed(() => keys.accessRequests(note().id)),
    queryFn: ({ signal }) => notes.accessRequests(note().id, signal),
    enabled: useCanShare(note),
  })
}

/** The public links of a note. Others may have changed them, so they are read again each time. */
export function useLinks(note: () => Note, refetchInterval?: number) {
  const { people } = useRuntime()
  return useQuery({
    queryKey: computed(() => keys.links(note().id)),
    queryFn: ({ signal }) => people.links(note().id, signal),
    staleTime: 0,
    refetchInterval,
  })
}

/** Whether the public link of a note above shows this one. With `refetchInterval`, it starts from the cache. */
export function usePublicAbove(note: () => Note, enabled = () => true, refetchInterval?: number) {
  const { notes } = useRuntime()
  return useQuery({
    queryKey: computed(() => [...keys.publicAbove(note().id), note().parentId]),
    queryFn: ({ signal }) => notes.publicAbove(note().id, signal),
    enabled: computed(enabled),
    staleTime: 0,
    refetchInterval,
    refetchOnMount: !refetchInterval,
  })
}

/** All sites of the workspace, for administrators. */
export function useSites() {
  const { people } = useRuntime()
  return useQuery({
    queryKey: keys.sites,
    queryFn: ({ signal }) => people.sites(signal),
    staleTime: 0,
  })
}

/** All who can see a note, without its owner, page by page. */
export function useReaders(note: () => Note, enabled: () => boolean) {
  const { notes } = useRuntime()
  return useInfiniteQuery({
    queryKey: computed(() => keys.readers(note().id)),
    queryFn: ({ pageParam, signal }) => notes.readers(note().id, { cursor: pageParam }, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.nextCursor ?? undefined,
    enabled: computed(enabled),
    staleTime: 0,
  })
}

/** The people with a share of their own, in the note or above it. */
export function useShares(note: () => Note) {
  const { notes } = useRuntime()
  const people = usePeople()
  return useQuery({
    queryKey: computed(() => keys.shares(note().id)),
    queryFn: async ({ signal }) => {
      const shares = await notes.shares(note().id, signal)
      for (const { userId, name, sharedBy } of shares) {
        people.remember(userId, name)
        people.remember(sharedBy.id, sharedBy.name)
      }
      return shares
    },
    refetchOnMount: () => !note().parentId || 'always',
  })
}

/** Whether the person may share the note. A guest never may. */
export function useCanShare(note: () => Note) {
  const session = useSession()
  return computed(() => session.can('share') && ['owner', 'editor'].includes(note().role))
}
