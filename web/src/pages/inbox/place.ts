import type { RouteLocationRaw } from 'vue-router'
import type { Notification } from '@/api/gen/note'

/** Where a notification leads: to its changes, or to its line of the note. */
export function placeOf({ id, noteId, line, tasks, changes }: Notification): RouteLocationRaw {
  if (changes) return { name: 'changes', params: { id } }
  const at = line ?? tasks?.[0]?.line
  return { name: 'note', params: { id: noteId }, hash: at ? `#L${at}` : '' }
}
