import type { Note } from '@/api/gen/note'
import type { NotesApi } from '@/api/notes'
import { ApiError } from '@/api/problem'

/** How often others may be faster with a change before the person hears of it. */
const attempts = 5

/**
 * Restores a revision, also while others type: the text that it replaces stays in the history.
 * `current` is the version that the person sees.
 */
export async function restoreRevision(
  notes: NotesApi,
  id: string,
  version: number,
  current: number,
  showWithheld?: true,
): Promise<Note> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await notes.restoreRevision(id, version, current, showWithheld)
    } catch (err) {
      if (attempt === attempts || !(err instanceof ApiError) || err.status !== 412 || !err.current) throw err
      current = err.current.version
    }
  }
}
