import type { ListNotesData, NoteList } from '@/api/gen/note'
import type { NotesApi } from '@/api/notes'
import { isOutage } from '@/api/problem'
import { exclusionsIn } from './exclusions'

type Query = NonNullable<ListNotesData['query']> & { limit: number }

/** `isFromDevice` means that only the pinned notes were searched, and by no filter. */
export type Found = NoteList & { isFromDevice?: true }

/** Searches on the server, or on the device while the server is down. */
export async function findNotes(notes: NotesApi, query: Query, signal: AbortSignal): Promise<Found> {
  try {
    return await notes.list({ ...query, match: 'best' }, signal)
  } catch (err) {
    if (!isOutage(err) || !query.q || query.cursor) throw err
    const device = await import('@/data/offline/pinned/search').catch(() => undefined)
    const { rest: words = query.q, words: without = [] } = exclusionsIn(query.q) ?? {}
    const items = await device?.searchDevice({ words, without }, query.limit).catch(() => undefined)
    if (!items) throw err
    return { items, nextCursor: null, isFromDevice: true }
  }
}
