import type { NotificationList } from '@/api/gen/note'
import type { LiveEvent } from '@/api/live/events'

/** Whether the list of tasks may differ after an event. */
export const changesTasks = (event: LiveEvent): boolean => event.type === 'note.v1.TasksChanged' || changesNotes(event)

/** Whether a table or a board may differ after an event. */
export const changesRows = (event: LiveEvent): boolean =>
  event.type === 'note.v1.PropertiesChanged' || event.type === 'note.v1.NoteCreated' || changesNotes(event)

/** Whether access, places, titles or tags have changed. */
function changesNotes(event: LiveEvent): boolean {
  switch (event.type) {
    case 'note.v1.NoteChanged':
      return event.data.title !== undefined || event.data.tags !== undefined
    case 'note.v1.NoteShared':
    case 'note.v1.NoteUnshared':
    case 'note.v1.NoteGroupsChanged':
    case 'note.v1.NoteOwnerChanged':
    case 'note.v1.NoteMoved':
    case 'note.v1.NoteRestricted':
    case 'note.v1.NoteArchived':
    case 'note.v1.NoteTrashed':
    case 'note.v1.NoteRestored':
      return true
    default:
      return false
  }
}

/** Whether an event is about tasks that the loaded notifications may show. */
export function changesNotifiedTasks(event: LiveEvent, pages: NotificationList[] = []): boolean {
  if (event.type !== 'note.v1.TasksChanged') return false
  const notifications = pages.flatMap(({ items }) => items)
  return notifications.some(({ noteId, line, tasks }) => noteId === event.data.noteId && (line || tasks))
}
