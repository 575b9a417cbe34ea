import type { LiveEvent } from '@/api/live/events'

/** Whether the list of tasks may differ after an event. Access, places, titles and tags count besides the index. */
export function changesTasks(event: LiveEvent): boolean {
  switch (event.type) {
    case 'note.v1.NoteChanged':
      return event.data.title !== undefined || event.data.tags !== undefined
    case 'note.v1.TasksChanged':
    case 'note.v1.NoteShared':
    case 'note.v1.NoteUnshared':
    case 'note.v1.NoteGroupsChanged':
    case 'note.v1.NoteOwnerChanged':
    case 'note.v1.NoteMoved':
    case 'note.v1.NoteRestricted':
    case 'note.v1.NoteTrashed':
    case 'note.v1.NoteRestored':
      return true
    default:
      return false
  }
}
