import { useQueryClient } from '@tanstack/vue-query'
import type { Note } from '@/api/gen/note'
import type { Link } from '@/api/gen/user'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useWorkspace } from '@/data/session/workspace'

export const isWorking = ({ expiresAt }: Link): boolean => !expiresAt || Date.parse(expiresAt) > Date.now()

/** In milliseconds: for how long a response is trusted, and how long the next one may take. */
const [freshTime, patience] = [2_000, 1_500]

/**
 * Returns a function that says whether visitors can read a note. No event says that a colleague has published it,
 * so the answer is a promise unless the server has just been asked.
 */
export function useIsPublic(): (note: Note) => boolean | Promise<boolean> {
  const client = useQueryClient()
  const { notes } = useRuntime()
  const workspace = useWorkspace().data

  /** What the header has found out. It is true also if that is not known. */
  function lastKnown({ id, parentId }: Note): boolean {
    const hasLink = client.getQueryData<Link[]>(keys.links(id))?.some(isWorking) ?? true
    const isBelow = !!parentId && (client.getQueryData<boolean>([...keys.publicAbove(id), parentId]) ?? true)
    return hasLink || isBelow || !!client.getQueryData(keys.isPublic(id))
  }

  return (note) => {
    if (workspace.value?.publicLinksForbidden) return false
    if (!navigator.onLine) return lastKnown(note)
    const queryKey = keys.isPublic(note.id)
    const { data, dataUpdatedAt = 0, errorUpdatedAt = 0 } = client.getQueryState<boolean>(queryKey) ?? {}
    if (Date.now() - dataUpdatedAt < freshTime) return !!data
    if (Date.now() - errorUpdatedAt < freshTime) return lastKnown(note)
    const queryFn = () => notes.isPublic(note.id, AbortSignal.timeout(patience))
    return client
      .fetchQuery({ queryKey, queryFn, staleTime: 0, retry: false, networkMode: 'always' })
      .catch(() => lastKnown(note))
  }
}
