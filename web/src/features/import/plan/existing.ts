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

/** Imported notes whose ids an import cannot simply use again. */
export interface Deleted {
  /** These are deleted for good. */
  ids: ReadonlySet<string>
  /** These come back only with their parent, which is in the trash. */
  trashedParents: ReadonlyMap<string, string>
}

export async function deletedIn(send: Send): Promise<Deleted> {
  const { ids, belowTrashed = [] } = await send<DeletedImports>('/api/v1/import/deleted')
  return { ids: new Set(ids), trashedParents: new Map(belowTrashed.map(({ id, parentId }) => [id, parentId])) }
}
