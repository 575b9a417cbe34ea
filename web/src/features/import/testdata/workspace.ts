import { Blob as FullBlob, File as FullFile } from 'node:buffer'
import { vi } from 'vitest'
import type { NewNote, NewNotes } from '@/api/gen/note'
import type { Request, Send } from '@/api/http'
import { planFor } from '../plan'
import type { Problem } from '../problem'
import { Import } from '../run'
import { openSources } from '../source'
import { changed } from './zip'

// Those of jsdom cannot be read, and it draws nothing.
vi.stubGlobal('Blob', FullBlob)
vi.stubGlobal('File', FullFile)
vi.stubGlobal('createImageBitmap', () => Promise.resolve({ width: 1, height: 1, close: () => undefined }))

/** Stands for the server, in tests of whole imports. */
export class Workspace {
  readonly stored = new Map<string, Required<NewNote>>()
  private readonly files = new Map<string, string>()

  /** Imports files by their paths. Returns the number of new notes, and the report as `path: why`. */
  async imports(files: Record<string, string | Uint8Array> | File[]): Promise<{ made: number; report: string[] }> {
    const chosen = Array.isArray(files) ? files : Object.entries(files).map(([path, content]) => new File([content as BlobPart], path, { lastModified: changed.getTime() }))
    const problems: Problem[] = []
    const sources = await openSources(chosen, (problem) => problems.push(problem))
    const known = new Map([...this.stored].map(([id, { createdAt, body }]) => [id, { createdAt, excerpt: body.slice(0, 200) }]))
    const plan = await planFor(sources, 'ann', known, () => undefined)
    const run = new Import(plan, this.send, () => undefined, new AbortController().signal)
    await run.run()
    return { made: run.outcome.made.length, report: [...problems, ...plan.problems, ...run.outcome.problems].map(({ path, why }) => `${path}: ${why}`) }
  }

  /** The notes. In links, `note:<title>` and `file:<name>` stand for the addresses. */
  get notes(): Required<NewNote>[] {
    const named = (_: string, kind: string, id: string) => (kind === 'n' ? `(note:${this.stored.get(id)?.title})` : `(file:${this.files.get(id)})`)
    return [...this.stored.values()].map((note) => ({ ...note, body: note.body.replace(/\(\/(n|files)\/([0-9a-f-]{36})[^)]*\)/g, named) }))
  }

  note(title: string): Required<NewNote> | undefined {
    return this.notes.find((note) => note.title === title)
  }

  private readonly send: Send = <T>(path: string, request: Request = {}) => Promise.resolve(this.answer(path, request) as T)

  private answer(path: string, { body, query }: Request) {
    if (path === '/api/v1/import') return { items: (body as NewNotes).items.map((note) => this.store(note)) }
    if (path === '/api/v1/notes') return this.store(body as NewNote)
    this.files.set(String(query!.id), String(query!.name))
    return { received: query!.size }
  }

  private store(note: NewNote): NewNote {
    if (!this.stored.has(note.id!)) this.stored.set(note.id!, note as Required<NewNote>)
    return note
  }
}
