import { everyPage, type NotesApi } from '@/api/notes'
import { ApiError } from '@/api/problem'
import type { Chapter } from '../reader/document'

/** Notes that are read at the same time. */
const atOnce = 6

/**
 * Reads all notes below one that the person sees, in the order of the tree. `top` is the open note as it
 * is on the screen. A note that is deleted or closed to the person meanwhile is left out.
 */
export async function chaptersOf(notes: NotesApi, top: Chapter & { id: string }, signal: AbortSignal) {
  async function below(parent: string): Promise<Chapter[]> {
    const filter = { parent, includeArchived: true, limit: 100 }
    const items = await everyPage((cursor) => notes.list({ ...filter, cursor })).catch(unlessGone)
    const chapters: Chapter[] = []
    for (let from = 0; from < items.length; from += atOnce) {
      signal.throwIfAborted()
      const some = await Promise.all(items.slice(from, from + atOnce).map(({ id }) => notes.read(id).catch(unlessGone)))
      for (const { id, title, body, hasChildren, retirement } of some.flat()) {
        chapters.push({ id, title, body, isRetired: !!retirement, below: hasChildren ? await below(id) : [] })
      }
    }
    return chapters
  }
  return { ...top, below: await below(top.id) }
}

function unlessGone(err: unknown): never[] {
  if (err instanceof ApiError && err.status === 404) return []
  throw err
}
