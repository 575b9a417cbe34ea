import { Blob as FullBlob, File as FullFile } from 'node:buffer'
import { vi } from 'vitest'
import type { NewNote, NewNotes } from '@/api/gen/note'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { excerptOf } from '@/lib/markdown/plain'
import { planFor } from '../plan/plan'
import { Import, type Place } from '../send/run'
import { openSources } from '../read/source'
import { changed } from './zip'

// Those of jsdom cannot be read, and it draws nothing.
vi.stubGlobal('Blob', FullBlob)
vi.stubGlobal('File', FullFile)
vi.stubGlobal('createImageBitmap', () => Promise.resolve({ width: 1, height: 1, close: () => undefined }))

const people = [{ id: 'ben', name: 'Ben Lee', email: 'ben@example.org', active: true }]

type Stored = Omit<Required<NewNote>, 'parentId' | 'templateId'> & { parentId?: string; pin?: boolean; archive?: boolean }

/** Stands for the server, in tests of whole imports. */
export class Workspace {
  readonly stored = new Map<string, Stored>()
  readonly deleted = new Set<string>()
  /** The notes below one in the trash, with their parents. */
  readonly trashedParents = new Map<string, string>()
  private readonly files = new Map<string, string>()

  /** Imports files by their paths. Returns the number of new notes, and the report as `path: why`, with the cause and what it names. */
  async imports(
    files: Record<string, string | Uint8Array> | File[],
    { hasRowNotes, ...place }: Place & { hasRowNotes?: boolean } = {},
  ): Promise<{ made: number; report: string[] }> {
    const chosen = Array.isArray(files) ? files : Object.entries(files).map(([path, content]) => new File([content as BlobPart], path, { lastModified: changed.getTime() }))
    const known = new Map(
      [...this.stored].map(([id, { createdAt, body }]) => [id, { createdAt, excerpt: excerptOf(body) }]),
    )
    const deleted = { ids: this.deleted, trashedParents: this.trashedParents }
    const plan = await planFor({ ...(await openSources(chosen)), hasRowNotes }, 'ann', known, deleted, () => undefined)
    const run = new Import(plan, place, this.send, () => undefined)
    await run.run()
    return { made: run.outcome.made, report: [...plan.problems, ...run.outcome.problems].map(({ path, why, cause, detail }) => [`${path}: ${why}`, cause, detail].filter(Boolean).join(' ')) }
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

  private readonly send: Send = <T>(path: string, request: Request = {}) => Promise.resolve().then(() => this.answer(path, request) as T)

  private answer(path: string, { body, query }: Request) {
    if (path === '/api/v1/import') return { items: (body as NewNotes).items.flatMap((note) => (this.refusalOf(note) ? [] : this.store(note))) }
    if (path === '/api/v1/users') return { items: people }
    if (path === '/api/v1/notes') return this.store(body as NewNote)
    const [id, mark] = path.split('/').slice(-2)
    if (mark === 'pin' || mark === 'archive') return (this.stored.get(id!)![mark] = true)
    this.files.set(String(query!.id), String(query!.name))
    return { received: query!.size }
  }

  private refusalOf({ id, parentId }: NewNote): ApiError | undefined {
    if (this.deleted.has(id!)) return new ApiError(409, 'id-taken', '', '')
    if (this.trashedParents.has(id!)) return new ApiError(409, 'parent-trashed', '', '')
    if (parentId && !this.stored.has(parentId)) return new ApiError(404, 'note-not-found', '', '')
    return this.pathOf(parentId).length < 32 ? undefined : new ApiError(409, 'too-deep', '', '')
  }

  private store(note: NewNote): NewNote {
    const refusal = this.refusalOf(note)
    if (refusal) throw refusal
    if (!this.stored.has(note.id!)) this.stored.set(note.id!, note as Stored)
    return note
  }
}
