import { Blob as FullBlob, File as FullFile } from 'node:buffer'
import { vi } from 'vitest'
import type { ImportedNote, NewNote, NewNotes } from '@/api/gen/note'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { excerptOf } from '@/lib/markdown/plain'
import { Existing } from '../plan/existing'
import { type Choices, placeNotes } from '../plan/placement'
import { planFor } from '../plan/plan'
import type { Reading } from '../read/folders'
import { openSources } from '../read/source'
import { problemsOf } from '../report/summary'
import { Import } from '../send/run'
import { undo } from '../send/undo'
import { changed } from './zip'

// Those of jsdom cannot be read, and it draws nothing.
vi.stubGlobal('Blob', FullBlob)
vi.stubGlobal('File', FullFile)
vi.stubGlobal('createImageBitmap', () => Promise.resolve({ width: 1, height: 1, close: () => undefined }))

const people = [{ id: 'ben', name: 'Ben Lee', email: 'ben@example.org', active: true }]

type Optional = 'parentId' | 'templateId' | 'extras'
type Stored = Omit<Required<NewNote>, Optional> & Pick<NewNote, Optional>

/** Stands for the server, in tests of whole imports. */
export class Workspace {
  readonly stored = new Map<string, Stored>()
  readonly deleted = new Set<string>()
  readonly trashed = new Set<string>()
  /** The names of the files that have arrived, by their ids. */
  readonly files = new Map<string, string>()
  /** So many more requests that write are accepted. */
  accepts = Infinity
  private created = new Set<string>()

  /** Imports files by their paths. Returns the number of new notes, and the report as `path: why`, with the cause and what it names. */
  async imports(
    files: Record<string, string | Uint8Array> | File[],
    options: Choices & Reading = {},
  ): Promise<{ made: number; report: string[] }> {
    const chosen = Array.isArray(files) ? files : Object.entries(files).map(([path, content]) => new File([content as BlobPart], path, { lastModified: changed.getTime() }))
    const progress = () => undefined
    const plan = await planFor(await openSources(chosen), options, progress)
    const steps = await placeNotes(plan, await Existing.read(this.send, 'ann'), options)
    const run = new Import(plan, steps, this.send, { isFlat: options.isFlat, progress })
    this.created = run.outcome.created
    await run.run()
    const problems = [...problemsOf(plan, steps), ...run.outcome.problems]
    const report = problems.map(({ path, why, cause, detail }) => [`${path}: ${why}`, cause, detail])
    return { made: run.outcome.made, report: report.map((line) => line.filter(Boolean).join(' ')) }
  }

  /** Undoes the last import. Returns how many of its notes stay. */
  undo(): Promise<number> {
    return undo(this.send, this.created, () => undefined)
  }

  /** Writes a note as a person does. Returns its id. */
  write(title: string, more: Partial<Stored> = {}): string {
    const { id = crypto.randomUUID() } = more
    const now = changed.toISOString()
    this.stored.set(id, { title, body: '', tags: [], createdAt: now, updatedAt: now, ...more, id })
    return id
  }

  trash(id: string): void {
    for (const note of [...this.stored.values()]) if (note.parentId === id) this.trash(note.id)
    this.stored.delete(id)
    this.trashed.add(id)
  }

  /** The notes in the order of their creation. In links, `note:<title>` and `file:<name>` stand for the addresses. */
  get notes(): (Stored & { parent?: string })[] {
    const named = (_: string, id?: string, file?: string) => (id ? `note:${this.stored.get(id)?.title}` : `file:${this.files.get(file!)}`)
    const addresses = /\/n\/([0-9a-f-]{36})|\/files\/([0-9a-f-]{36})(?:#\d+x\d+| "[^"]*")?/g
    return [...this.stored.values()].map((note) => ({ ...note, parent: this.stored.get(note.parentId!)?.title, body: note.body.replace(addresses, named) }))
  }

  note(title: string): (Stored & { parent?: string }) | undefined {
    return this.notes.find((note) => note.title === title)
  }

  /** The path of each note, in the order of their creation. */
  get tree(): string[] {
    return [...this.stored.keys()].map((id) => this.pathOf(id).join(' / '))
  }

  private pathOf(id?: string): string[] {
    const note = this.stored.get(id!)
    return note ? [...this.pathOf(note.parentId), note.title] : []
  }

  readonly send: Send = <T>(path: string, request: Request = {}) =>
    Promise.resolve().then(() => (request.method ? this.change(path, request) : this.read(path, request)) as T)

  private read(path: string, { query }: Request) {
    const ann = { id: 'ann' }
    const listed = (note: Stored) => ({ ...note, excerpt: excerptOf(note.body), owner: ann, createdBy: ann })
    if (path === '/api/v1/users') return { items: people }
    if (path === '/api/v1/notes') return { items: [...this.stored.values()].map(listed) }
    if (path === '/api/v1/import/deleted') return { ids: [...this.deleted], trashed: [...this.trashed] }
    if (path === '/api/v1/import/missing-files') return { items: String(query!.ids).split(',').flatMap(this.missingIn) }
    const [id] = path.split('/').slice(4)
    return this.stored.get(id!)
  }

  readonly missingIn = (noteId: string) =>
    (this.stored.get(noteId)!.body.match(/(?<=\/files\/)[0-9a-f-]{36}/g) ?? [])
      .filter((id) => !this.files.has(id))
      .map((id) => ({ id, noteId }))

  private change(path: string, { method, body, query }: Request) {
    if (this.accepts-- <= 0) throw new Error('interrupted')
    if (path === '/api/v1/import') return { items: this.store((body as NewNotes).items) }
    const [id] = path.split('/').slice(4)
    if (method === 'DELETE') return this.trash(id!)
    this.files.set(String(query!.id), String(query!.name))
    return { received: query!.size }
  }

  private refusalOf({ id, parentId }: NewNote): ApiError | undefined {
    if (this.deleted.has(id!)) return new ApiError(409, 'id-taken', '', '')
    if (parentId && !this.stored.has(parentId)) return new ApiError(404, 'note-not-found', '', '')
    return this.pathOf(parentId).length < 32 ? undefined : new ApiError(409, 'too-deep', '', '')
  }

  private store(notes: NewNote[]): ImportedNote[] {
    const written = notes.flatMap((note) => {
      const id = note.id!
      if (this.refusalOf(note)) return []
      if (this.trashed.has(id)) return { id, existed: true, trashedAt: changed.toISOString() }
      const existed = this.stored.has(id)
      if (!existed) this.stored.set(id, note as Stored)
      return { id, existed }
    })
    if (!written.length) throw this.refusalOf(notes[0]!)!
    return written
  }
}
