import type { NotificationList } from '@/api/gen/note'
import type { LiveEvent } from '@/api/live/events'

/** Whether the list of tasks may differ after an event. */
export const changesTasks = (event: LiveEvent): boolean => event.type === 'note.v1.TasksChanged' || changesNotes(event)

/** Whether a table or a board may differ after an event. */
export const changesRows = (event: LiveEvent): boolean =>
  event.type === 'note.v1.PropertiesChanged' || event.type === 'note.v1.NoteCreated' || changesNotes(event)

/** Whether the lists of Home may differ after an event. */
export const changesHome = (event: LiveEvent): boolean =>
  ['note.v1.NoteChanged', 'note.v1.NoteCreated', 'note.v1.NotePinned'].includes(event.type) || changesNotes(event)

/** Whether other notes may belong on the device. `ids` are those that are there. */
export const changesDeviceNotes = (event: LiveEvent, ids: ReadonlySet<string>): boolean =>
  event.type === 'note.v1.NotePinned' || (ids.size > 0 && event.type !== 'note.v1.NoteChanged' && changesNotes(event))

/** Whether a text on the device has become old, or a new one belongs there. */
export const changesDeviceTexts = (event: LiveEvent, ids: ReadonlySet<string>): boolean =>
  (event.type === 'note.v1.NoteChanged' && ids.has(event.data.noteId)) ||
  (event.type === 'note.v1.NoteCreated' && ids.has(event.data.parentId ?? ''))

/** Whether access, places, titles, tags or the status of a note have changed. */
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
    case 'note.v1.NoteStatusChanged':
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
