import type { ImportedNote, ImportedNotes, NewNote, Note } from '@/api/gen/note'
import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { explain } from '@/ui/failure'
import { upload } from '../files/api'
import { addressFor, markdownFor } from '../files/link'
import { nameFor } from '../files/name'
import { sizeOfPicture } from '../files/picture'
import { sizeInWords } from '../files/size'
import { noteLink } from '../markdown/links'
import { markdownOfText } from '../paste/convert'
import { Finder } from './finder'
import { type Attachment, type Discussion, type Found, nameOf, placeOf } from './found'
import { idFor } from './id'
import { datesOf, isTooLong } from './limits'
import { type LocalLink, relink } from './links'
import type { Plan } from './plan'
import { type Problem, whyOf } from './problem'
import { notesIn } from './read'
import { checkSize } from './size'
import { typed } from './type'

/** As in the API. */
const maxComment = 10_000
/** Requests at the same time. */
const workers = 4
/** Notes in one request, as in the API, and how many characters are enough for one. */
const [maxAtOnce, enoughAtOnce] = [100, 200_000]

export interface Outcome {
  /** The ids of new notes. */
  made: string[]
  problems: Problem[]
}

interface Draft {
  found: Found
  id: string
  body: string
  files: Map<string, Attachment>
}

/** Imports what was planned. Stops when `signal` aborts, or throws when nothing more can be imported. */
export class Import {
  readonly outcome: Outcome = { made: [], problems: [] }
  private readonly finder: Finder
  private readonly linked = new Set<string>()

  constructor(
    private readonly plan: Plan,
    private readonly send: Send,
    private readonly progress: (share: number) => void,
    private readonly signal: AbortSignal,
  ) {
    this.finder = new Finder([...plan.ids.keys(), ...plan.files.keys()], plan.aliases)
  }

  async run(): Promise<void> {
    const notes = this.notes()
    let done = 0
    const failures: unknown[] = []
    const work = async () => {
      while (!this.signal.aborted && !failures.length) {
        const some = await this.next(notes)
        if (!some.length) return
        await this.write(some)
        this.progress((done += some.length) / (this.plan.ids.size - this.plan.known.size))
      }
    }
    // All of them end first, so that the outcome has every note that was written.
    await Promise.all(Array.from({ length: workers }, () => work().catch((err: unknown) => failures.push(err))))
    if (failures.length) throw failures[0]
    if (this.signal.aborted) return
    for (const path of this.plan.files.keys()) if (!this.linked.has(path)) this.tell(path, 'notLinked')
  }

  /**
   * The next notes that are not here yet, as many as one request can hold. One with files or comments is the
   * last, so that only its own are in memory, and are sent at once.
   */
  private async next(notes: AsyncGenerator<Found>): Promise<Draft[]> {
    const some: Draft[] = []
    let size = 0
    while (some.length < maxAtOnce && size < enoughAtOnce) {
      const { value: found, done } = await notes.next()
      if (done) break
      const id = this.plan.ids.get(found.path)
      if (!id || this.plan.known.has(id)) continue
      const one = await this.draft(found, id)
      some.push(one)
      size += one.body.length
      if (one.files.size || found.threads?.length) break
    }
    return some
  }

  private async *notes(): AsyncGenerator<Found> {
    for (const source of this.plan.sources) {
      try {
        yield* notesIn(source, this.plan.folders)
      } catch {
        if (!this.plan.problems.some(({ path, why }) => path === source.path && why === 'damaged')) this.tell(source.path, 'unreadable')
      }
    }
  }

  private tell(path: string, why: Problem['why'], detail?: string) {
    this.outcome.problems.push({ path, why, detail })
  }

  private async draft(found: Found, id: string): Promise<Draft> {
    const files = new Map<string, Attachment>()
    const body = await relink(found.body, (link) => this.relinked(link, found, id, files))
    if (!isTooLong(body)) return { found, id, body, files }
    const whole = { name: `${found.title || 'note'}.md`, content: typed(new Blob([found.body]), 'note.md') }
    const file = idFor(`${id} whole`)
    this.tell(placeOf(found), 'asFile')
    return { found, id, body: markdownFor(file, whole.name, sizeInWords(whole.content.size)), files: files.set(file, whole) }
  }

  /**
   * Writes the notes, with what belongs to them. Those that are refused together are sent alone, which tells
   * why. They come last, because a refusal can end the import.
   */
  private async write(some: Draft[]): Promise<void> {
    const there = some.length > 1 ? await this.together(some) : new Map<string, ImportedNote>()
    const refused = some.filter(({ id }) => !there.has(id))
    for (const one of [...some.filter(({ id }) => there.has(id)), ...refused]) await this.add(one, there.get(one.id))
  }

  /** Writes notes with one request. Returns those that are there now. */
  private async together(some: Draft[]): Promise<Map<string, ImportedNote>> {
    try {
      const items = some.map(newNote)
      const answer = await this.patiently(() => this.send<ImportedNotes>('/api/v1/import', { method: 'POST', body: { items } }))
      return new Map(answer.items.map((one) => [one.id, one]))
    } catch (err) {
      if (!(err instanceof ApiError) || err.temporary || err.full) throw err
      return new Map()
    }
  }

  private async add(draft: Draft, there?: ImportedNote): Promise<void> {
    const { found, id, body, files } = draft
    try {
      const note = there ?? (await this.patiently(() => this.send<Note>('/api/v1/notes', { method: 'POST', body: newNote(draft) })))
      if (note.trashedAt) await this.patiently(() => this.send(`/api/v1/notes/${id}/restore`, { method: 'POST' }))
      this.outcome.made.push(id)
    } catch (err) {
      this.refused(placeOf(found), err)
      return
    }
    for (const [file, { name, content }] of files) {
      try {
        await this.patiently(() => upload(this.send, { id: file, note: id, name, content }, () => undefined))
      } catch (err) {
        this.refused(placeOf(found, name), err)
      }
    }
    for (const [at, thread] of (found.threads ?? []).entries()) {
      try {
        await this.discuss(id, body, idFor(`${id} ${at}`), thread)
      } catch (err) {
        this.refused(placeOf(found, thread.said[0]?.text), err)
      }
    }
  }

  /** Comments are now this person's, and say who wrote them. */
  private async discuss(note: string, body: string, thread: string, { on, resolved, said }: Discussion): Promise<void> {
    const threads = `/api/v1/notes/${note}/threads`
    const post = (path: string, what: object) => this.patiently(() => this.send(path, { method: 'POST', body: what }))
    const from = on ? body.indexOf(on) : -1
    for (const [at, { by, at: when, text }] of said.entries()) {
      const comment = { id: at ? idFor(`${thread} ${at}`) : thread, body: `**${markdownOfText(by)}** (${when.slice(0, 10)}): ${text}`.slice(0, maxComment) }
      if (at) await post(`${threads}/${thread}/comments`, comment)
      else await post(threads, from < 0 ? comment : { ...comment, anchor: { version: 1, from, to: from + on!.length } })
    }
    if (resolved) await this.patiently(() => this.send(`${threads}/${thread}`, { method: 'PATCH', body: { resolved } }))
  }

  /** Notes a refusal. A full workspace, or one that cannot be reached, refuses all others, too. */
  private refused(path: string, err: unknown) {
    if (!(err instanceof ApiError) || err.temporary || err.full) throw err
    this.tell(path, 'refused', explain(err).text)
  }

  private async relinked({ to, byName, text, isPicture }: LocalLink, from: Found, note: string, files: Map<string, Attachment>): Promise<string | undefined> {
    const inside = /^attachment:(\d+)$/.exec(to)?.[1]
    const own = inside && from.attachments?.[Number(inside)]
    if (own) return this.attached(own, `${note} ${inside}`, text, files)
    const path = this.finder.find(to, byName, from.path)
    if (!path) {
      if (isPicture) this.tell(placeOf(from, to), 'missing')
      return undefined
    }
    const target = this.plan.ids.get(path)
    if (target) return byName || !text ? noteLink(target, text || nameOf(path)) : `[${text}](/n/${target})`
    this.linked.add(path)
    try {
      const file = this.plan.files.get(path)!
      checkSize(file.size)
      const content = await file.read()
      return await this.attached({ name: nameOf(path), content: typed(content, path) }, `${note} ${path}`, byName ? '' : text, files)
    } catch (err) {
      this.tell(path, whyOf(err))
      return undefined
    }
  }

  private async attached({ name, content }: Attachment, key: string, text: string, files: Map<string, Attachment>): Promise<string> {
    const id = idFor(key)
    files.set(id, { name: nameFor(name), content })
    const shown = (await sizeOfPicture(content)) ?? sizeInWords(content.size)
    if (!text) return markdownFor(id, name, shown)
    return `${typeof shown === 'string' ? '' : '!'}[${text}](${addressFor(id, shown)})`
  }

  /** Repeats a request while the server is busy or away, for about two minutes. */
  private async patiently<T>(request: () => Promise<T>): Promise<T> {
    for (let pause = 500; ; pause *= 2) {
      try {
        return await request()
      } catch (err) {
        if (!(err instanceof ApiError) || !err.temporary || pause > 60_000 || this.signal.aborted) throw err
        await new Promise((over) => setTimeout(over, err.retryAfter ?? pause))
      }
    }
  }
}

function newNote({ id, body, found }: Draft): NewNote {
  const { createdAt, updatedAt } = datesOf(found)
  return { id, body, title: found.title, tags: found.tags, createdAt: createdAt.toISOString(), updatedAt: updatedAt.toISOString() }
}

/** Moves imported notes to the trash again. */
export async function undo(send: Send, made: string[], progress: (share: number) => void): Promise<void> {
  let done = 0
  const left = made.values()
  const work = async () => {
    for (const id of left) {
      await send(`/api/v1/notes/${id}`, { method: 'DELETE' }).catch((err: unknown) => {
        if (!(err instanceof ApiError) || err.status !== 404) throw err
      })
      progress(++done / made.length)
    }
  }
  await Promise.all(Array.from({ length: workers }, work))
}

