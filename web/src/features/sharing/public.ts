import { useQueryClient } from '@tanstack/vue-query'
import type { Note } from '@/api/gen/note'
import type { Link } from '@/api/gen/user'
import { keys } from '@/data/runtime/keys'
import { useWorkspace } from '@/data/session/workspace'

export const isWorking = ({ expiresAt }: Link): boolean => !expiresAt || Date.parse(expiresAt) > Date.now()

/** Returns a function that is false only if the note's header has found that no visitor can read it. */
export function useMayBePublic(): (note: Note) => boolean {
  const client = useQueryClient()
  const workspace = useWorkspace().data
  return ({ id, parentId }) => {
    const hasLink = client.getQueryData<Link[]>(keys.links(id))?.some(isWorking) ?? true
    const isBelow = !!parentId && (client.getQueryData<boolean>([...keys.publicAbove(id), parentId]) ?? true)
    return !workspace.value?.publicLinksForbidden && (hasLink || isBelow)
  }
}
