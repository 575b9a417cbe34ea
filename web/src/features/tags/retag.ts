import type { Note, NoteItem } from '@/api/gen/note'
import type { NotesApi, Previous } from '@/api/notes'
import { ApiError } from '@/api/problem'

/** How often a note is tried again because somebody has changed its title or tags. */
const tries = 10

/** Changes the tags of a note as it is now. Returns undefined if it is gone, or the person may not. */
export async function retag(api: NotesApi, item: NoteItem, change: (tags: string[]) => string[]): Promise<Note | undefined> {
  let previous: Previous = item
  for (let left = tries; ; left--) {
    try {
      return await api.change(item.id, previous, { tags: change(previous.tags) })
    } catch (err) {
      if (err instanceof ApiError && ['not-found', 'role-too-low'].includes(err.code)) return undefined
      if (!(err instanceof ApiError) || err.status !== 412 || !left) throw err
      previous = await api.read(item.id)
    }
  }
}
