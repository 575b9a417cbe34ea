import type { DeletedImports, NoteItem } from '@/api/gen/note'
import type { Send } from '@/api/http'
import { everyPage, type NotesApi } from '@/api/notes'

/** The notes that a person has, by their ids. */
export type Known = ReadonlyMap<string, Pick<NoteItem, 'createdAt' | 'excerpt'>>

/** All notes that this person has, archived ones included. */
export async function knownIn(notes: NotesApi): Promise<Known> {
  const views = await Promise.all((['all', 'archived'] as const).map((view) => everyPage((cursor) => notes.list({ view, cursor, limit: 100 }))))
  return new Map(views.flat().map(({ id, createdAt, excerpt }) => [id, { createdAt, excerpt }]))
}

/** The ids of imported notes that are deleted for good. The server never uses them again. */
export const deletedIn = async (send: Send): Promise<ReadonlySet<string>> => new Set((await send<DeletedImports>('/api/v1/import/deleted')).ids)
