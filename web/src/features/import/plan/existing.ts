import type { DeletedImports, MissingFiles, Note, NoteItem } from '@/api/gen/note'
import type { Send } from '@/api/http'
import { everyPage, notesApi } from '@/api/notes'

export type ExistingNote = Pick<NoteItem, 'id' | 'parentId' | 'createdAt' | 'excerpt' | 'owner' | 'createdBy'>

/** As in the API. */
const maxIds = 100

/** All notes that this person sees, archived ones included, by their ids. */
export async function notesIn(send: Send): Promise<Map<string, ExistingNote>> {
  const notes = await everyPage((cursor) => notesApi(send).list({ includeArchived: true, cursor, limit: 100 }))
  return new Map(notes.map((note) => [note.id, note]))
}

/** What the workspace has before an import. Each question is sent once, so read it again for later answers. */
export class Existing {
  private readonly texts = new Map<string, Promise<string>>()
  private readonly missing = new Map<string, Set<string>>()

  private constructor(
    private readonly send: Send,
    /** The id of the person who imports. */
    readonly user: string,
    readonly notes: ReadonlyMap<string, ExistingNote>,
    /** The ids of this person's imported notes that are in the trash, or deleted for good. */
    readonly deleted: ReadonlySet<string>,
    /** The note that stands for the top, if the API token is limited to one. */
    readonly top?: string,
  ) {}

  static async read(send: Send, user: string): Promise<Existing> {
    const [notes, gone] = await Promise.all([notesIn(send), send<DeletedImports>('/api/v1/import/deleted')])
    const deleted = new Set([...gone.ids, ...(gone.trashed ?? [])])
    return new Existing(send, user, notes, deleted, gone.defaultParentId)
  }

  /** Whether a note is directly below another, or at the top. One whose parent is hidden has another owner. */
  isBelow(id: string, parent: string | undefined): boolean {
    const note = this.notes.get(id)
    return !!note && note.parentId === parent && (!!parent || note.owner.id === this.user)
  }

  textOf(id: string): Promise<string> {
    return cached(this.texts, id, async () => (await this.send<Note>(`/api/v1/notes/${id}`)).body)
  }

  /** For each of these notes, the files that its present text links to, and that it does not have whole. */
  async missingFiles(ids: string[]): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
    const unknown = ids.filter((id) => !this.missing.has(id))
    for (let from = 0; from < unknown.length; from += maxIds) {
      const some = unknown.slice(from, from + maxIds)
      const { items } = await this.send<MissingFiles>('/api/v1/import/missing-files', { query: { ids: some.join() } })
      for (const id of some) this.missing.set(id, new Set())
      for (const { id, noteId } of items) this.missing.get(noteId)!.add(id)
    }
    return this.missing
  }
}

function cached<T>(cache: Map<string, Promise<T>>, key: string, load: () => Promise<T>): Promise<T> {
  if (!cache.has(key)) cache.set(key, load())
  return cache.get(key)!
}
