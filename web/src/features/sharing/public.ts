import { type Query, useQueryClient } from '@tanstack/vue-query'
import type { Note } from '@/api/gen/note'
import type { Link } from '@/api/gen/user'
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
