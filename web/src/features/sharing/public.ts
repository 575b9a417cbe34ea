import { type Query, useQuery, useQueryClient } from '@tanstack/vue-query'
import { computed } from 'vue'
import type { Note } from '@/api/gen/note'
import type { Link } from '@/api/gen/user'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useWorkspace } from '@/data/session/workspace'

export const isWorking = ({ expiresAt }: Link): boolean => !expiresAt || Date.parse(expiresAt) > Date.now()

/** A note does not name a parent that the person cannot see. The owner of a note sees all above it. */
export const mayHaveParent = ({ parentId, role }: Note): boolean => !!parentId || role !== 'owner'

/** Milliseconds for which `refresh` trusts the last response. */
const freshTime = 2_000

/** What the header of a note has found out about its visitors. */
export function usePublicState() {
  const client = useQueryClient()
  const workspace = useWorkspace().data
  return {
    /** It is true also if that is not known. */
    mayBePublic(note: Note): boolean {
      const { id, parentId } = note
      const hasLink = client.getQueryData<Link[]>(keys.links(id))?.some(isWorking) ?? true
      const above = client.getQueryData<boolean>([...keys.publicAbove(id), parentId])
      const isBelow = mayHaveParent(note) && (above ?? true)
      return !workspace.value?.publicLinksForbidden && (hasLink || isBelow)
    },
    /** No event says that a colleague has published a note. */
    refresh({ id }: Note): void {
      const predicate = ({ state }: Query) =>
        Date.now() - Math.max(state.dataUpdatedAt, state.errorUpdatedAt) > freshTime
      for (const queryKey of [keys.links(id), keys.publicAbove(id)]) {
        void client.refetchQueries({ queryKey, type: 'active', predicate }, { cancelRefetch: false })
      }
    },
  }
}

/** Whether visitors read the public comments of a note. It is false while that is not known. */
export function usePublicComments(note: () => Note, enabled: () => boolean) {
  const { notes } = useRuntime()
  const { data } = useQuery({
    queryKey: computed(() => [...keys.publicAbove(note().id), 'comments']),
    queryFn: ({ signal }) => notes.publicComments(note().id, signal),
    enabled: computed(enabled),
    staleTime: 0,
  })
  return computed(() => enabled() && !!data.value)
}
