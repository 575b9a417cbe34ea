import type { ImportedNote, ImportedNotes, NewNote, Note } from '@/api/gen/note'
import type { UserList } from '@/api/gen/user'
import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { explain } from '@/ui/failure'
import { markdownOfText } from '@/lib/paste/convert'
import { upload } from '../../files/api'
import { Assignees } from './assignees'
import { withDates } from '../convert/dates'
import { Draft } from './draft'
import { counted } from '../convert/formats/tasks'
import { type Discussion, type Found, placeOf, Rank } from '../convert/note'
import { idFor } from '../plan/id'
import { datesOf, fitted } from '../convert/limits'
import { pause } from '../read/pause'
import { type Plan, type Planned, wanted } from '../plan/plan'
import type { Problem } from '../report/problem'
import { notesIn } from '../convert/notes'
import type { Source } from '../read/source'
import type { Branch } from '../plan/tree'

/** As in the API. */
const maxComment = 10_000
/** Requests at the same time. */
const workers = 4
/** Notes in one request, as in the API, and how many characters are enough for one. */
const [maxAtOnce, enoughAtOnce] = [100, 200_000]

/** Where the notes go. */
export interface Place {
  /** The id of the note that they come below; default: the top. */
  below?: string
  /** Folders become tags, and no notes. */
  isFlat?: boolean
}

export interface Outcome {
  /** The number of new notes, without folders. */
  made: number
  /** The new notes and folders, with the ids of their parents. */
  parents: Map<string, string | undefined>
  problems: Problem[]
}

/** A note on its way. */
interface Sent {
  draft: Draft
  parentId?: string
}

/** Imports what was planned. Stops when `signal` aborts, or throws when nothing more can be imported. */
export class Import {
  readonly outcome: Outcome = { made: 0, parents: new Map(), problems: [] }
  /** The notes that were refused, with the parents that their children get instead. */
  private readonly gaps = new Map<string | undefined, string | undefined>()
  private readonly assignees = new Assignees((q) =>
    this.patiently(() => this.send<UserList>('/api/v1/users', { query: { q, limit: 100 } })),
  )
  private reading?: { source: Source; notes: AsyncGenerator<Found> }

  constructor(
    private readonly plan: Plan,
    private readonly place: Place,
    private readonly send: Send,
    private readonly progress: (share: number) => void,
    private readonly signal?: AbortSignal,
  ) {}

  /** Notes are written in their order, while the next ones are read and the files of earlier ones are sent. */
  async run(): Promise<void> {
    const all = wanted(this.plan.tree, !!this.place.isFlat)
    const left = all.values()
    const failures: unknown[] = []
    const underWay: Promise<unknown>[] = []
    let [written, done]: [Promise<unknown>, number] = [Promise.resolve(), 0]
    while (!this.signal?.aborted && !failures.length) {
      const some = await this.next(left).catch((err: unknown) => void failures.push(err))
      if (!some?.length) break
      const there: Sent[] = []
      written = written.then(() => (failures.length || this.signal?.aborted ? undefined : this.write(some, there))).catch((err: unknown) => failures.push(err))
      underWay.push(written.then(() => this.complete(there)).then(() => this.progress((done += some.length) / all.length), (err: unknown) => failures.push(err)))
      if (underWay.length >= workers) await underWay.shift()
    }
    // All of them end first, so that the outcome has every note that was written.
    await Promise.all(underWay)
    if (failures.length) throw failures[0]
  }

  private readonly idOf = (note: Planned) => (this.place.isFlat ? note.flatId : note.treeId)

  /**
   * The next notes, as many as one request can hold. One with files or comments is the last, so that only
   * its own are in memory, and are sent at once.
   */
  private async next(left: Iterator<Branch<Planned>, undefined>): Promise<Sent[]> {
    const some: Sent[] = []
    let size = 0
    while (some.length < maxAtOnce && size < enoughAtOnce) {
      const branch = left.next().value
      if (!branch) break
      const parentId = branch.above && !this.place.isFlat ? this.idOf(branch.above.note) : this.place.below
      const draft = await this.draft(branch).catch(() => undefined)
      await pause()
      if (this.signal?.aborted) return [] // its conversion was ended
      if (!draft) {
        this.outcome.problems.push({ path: placeOf(branch.note), why: 'unreadable' })
        this.gaps.set(this.idOf(branch.note), parentId)
        continue
      }
      some.push({ draft, parentId })
      size += draft.body.length
      if (draft.files.size || draft.found.threads?.length) break
    }
    return some
  }

  private async draft({ note, above }: Branch<Planned>): Promise<Draft> {
    const read = await this.read(note)
    const folders: string[] = []
    for (let at = this.place.isFlat ? above : undefined; at; at = at.above) if (!at.note.isNoTag) folders.unshift(at.note.title)
    const found = fitted(withDates({ ...read, title: note.title, tags: [...read.tags, ...folders] }, read.typedDates?.createdAt, read.typedDates?.updatedAt, this.plan.order))
    const draft = await new Draft(found, this.idOf(note), this.plan, this.idOf).write(note.source)
    const { body, unassigned } = await this.assignees.mention(draft.body, found.assignees ?? [])
    draft.body = body
    draft.problems.push(...counted('assignees', unassigned).map((loss) => ({ ...loss, path: placeOf(found) })))
    // A second conversion can differ from the first, if one of them took too long.
    const fresh = (found.losses ?? []).filter(({ why, cause }) => !note.losses?.some((told) => told.why === why && told.cause === cause))
    this.outcome.problems.push(...fresh.map(({ what, ...loss }) => ({ ...loss, path: placeOf(found, what) })), ...draft.problems)
    return draft
  }

  /** The notes of one file come one after the other, so that it is read only once. */
  private async read({ source, path, title }: Planned): Promise<Found> {
    if (!source) return { path, title, rank: Rank.exported, isFolder: true, body: '', tags: [] }
    const held = this.plan.held.get(path)
    if (held) return held
    if (this.reading?.source !== source) this.reading = { source, notes: notesIn(source, this.plan.folders) }
    for (;;) {
      const { value: found, done } = await this.reading.notes.next()
      if (done) throw new Error('the file has changed')
      if (found.path === path) return found
    }
  }

  /** Writes notes, and adds those that are written to `there`. Those that are refused together are sent alone, which tells why. */
  private async write(some: Sent[], there: Sent[]): Promise<void> {
    const written = some.length > 1 ? await this.together(some) : new Map<string, ImportedNote>()
    // The refused ones come last, because a refusal can end the import.
    for (const one of [...some.filter(({ draft }) => written.has(draft.id)), ...some.filter(({ draft }) => !written.has(draft.id))]) {
      const { id, found } = one.draft
      try {
        if ((written.get(id) ?? (await this.alone(one))).trashedAt) await this.restore(id, this.parentOf(one))
        this.outcome.parents.set(id, this.parentOf(one))
        if (!found.isFolder) this.outcome.made++
        there.push(one)
      } catch (err) {
        this.gaps.set(id, one.parentId)
        this.refused(placeOf(found), err)
      }
    }
  }

  private parentOf({ parentId }: Sent): string | undefined {
    while (this.gaps.has(parentId)) parentId = this.gaps.get(parentId)
    return parentId
  }

  private newNote(one: Sent): NewNote {
    const { id, body, found } = one.draft
    const { createdAt, updatedAt } = datesOf(found)
    return { id, parentId: this.parentOf(one), body, title: found.title, tags: found.tags, createdAt: createdAt.toISOString(), updatedAt: updatedAt.toISOString() }
  }

  /** Writes notes with one request. Returns those that are there now. */
  private async together(some: Sent[]): Promise<Map<string, ImportedNote>> {
    try {
      const answer = await this.post<ImportedNotes>('/api/v1/import', { items: some.map((one) => this.newNote(one)) })
      return new Map(answer.items.map((one) => [one.id, one]))
    } catch (err) {
      if (!(err instanceof ApiError) || err.temporary || err.full) throw err
      return new Map()
    }
  }

  /** A note that is too deep for a tree comes beside its parent. */
  private async alone(one: Sent): Promise<Note> {
    try {
      return await this.post<Note>('/api/v1/notes', this.newNote(one))
    } catch (err) {
      const parent = this.parentOf(one) ?? ''
      if (!(err instanceof ApiError) || err.code !== 'too-deep' || !this.outcome.parents.has(parent)) throw err
      one.parentId = this.outcome.parents.get(parent)
      this.outcome.problems.push({ path: placeOf(one.draft.found), why: 'partly', cause: 'tooDeep' })
      return this.alone(one)
    }
  }

  /** Brings back a note whose import was undone. It may have come back with its parent, or belong elsewhere now. */
  private async restore(id: string, parentId?: string): Promise<void> {
    const note = await this.patiently(() => this.send<Note>(`/api/v1/notes/${id}`, { query: { trashed: true } }))
    if (note.trashedAt) await this.post(`/api/v1/notes/${id}/restore`)
    if (note.parentId !== parentId) await this.post(`/api/v1/notes/${id}/move`, { parentId: parentId ?? null })
  }

  /** Adds what belongs to notes that are written. */
  private async complete(some: Sent[]): Promise<void> {
    for (const { id, found, body, files } of some.map(({ draft }) => draft)) {
      const attempt = (part: string | undefined, work: Promise<unknown>) => work.catch((err: unknown) => this.refused(placeOf(found, part), err))
      for (const { id: file, name, content } of files.values()) await attempt(name, this.patiently(() => upload(this.send, { id: file, note: id, name, content }, () => undefined)))
      for (const [at, thread] of (found.threads ?? []).entries()) await attempt(thread.said[0]?.text, this.discuss(id, body, idFor(`${id} ${at}`), thread))
      for (const [mark, is] of [['pin', found.pinned], ['archive', found.archived]] as const) {
        if (is) await attempt(undefined, this.patiently(() => this.send(`/api/v1/notes/${id}/${mark}`, { method: 'PUT' })))
      }
    }
  }

  /** Comments are now this person's, and say who wrote them. */
  private async discuss(note: string, body: string, thread: string, { on, suggests, resolved, said }: Discussion): Promise<void> {
    const threads = `/api/v1/notes/${note}/threads`
    const from = on ? body.indexOf(on) : -1
    for (const [at, { by, at: when, text }] of said.entries()) {
      const suggested = !at && typeof suggests === 'string' ? `→ “${markdownOfText(suggests)}” ` : ''
      const comment = { id: at ? idFor(`${thread} ${at}`) : thread, body: `**${markdownOfText(by)}** (${when.slice(0, 10)}): ${suggested}${text}`.slice(0, maxComment) }
      if (at) await this.post(`${threads}/${thread}/comments`, comment)
      else await this.post(threads, from < 0 ? comment : { ...comment, anchor: { version: 1, from, to: from + on!.length } })
    }
    if (resolved) await this.patiently(() => this.send(`${threads}/${thread}`, { method: 'PATCH', body: { resolved } }))
  }

  /** Notes a refusal. A full workspace, or one that cannot be reached, refuses all others, too. */
  private refused(path: string, err: unknown) {
    if (!(err instanceof ApiError) || err.temporary || err.full) throw err
    this.outcome.problems.push({ path, why: 'refused', detail: explain(err).text })
  }

  private post<T>(path: string, body?: object): Promise<T> {
    return this.patiently(() => this.send<T>(path, { method: 'POST', body }))
  }

  /** Repeats a request while the server is busy or away, for about two minutes. */
  private async patiently<T>(request: () => Promise<T>): Promise<T> {
    for (let wait = 500; ; wait *= 2) {
      try {
        return await request()
      } catch (err) {
        if (!(err instanceof ApiError) || !err.temporary || wait > 60_000 || this.signal?.aborted) throw err
        await new Promise((over) => setTimeout(over, err.retryAfter ?? wait))
      }
    }
  }
}

/** Moves imported notes to the trash again. Each takes those below it along. */
export async function undo(send: Send, { parents }: Outcome, progress: (share: number) => void): Promise<void> {
  const tops = [...parents].filter(([, parent]) => !parents.has(parent ?? ''))
  let done = 0
  const left = tops.values()
  const work = async () => {
    for (const [id] of left) {
      await send(`/api/v1/notes/${id}`, { method: 'DELETE' }).catch((err: unknown) => {
        if (!(err instanceof ApiError) || err.status !== 404) throw err
      })
      progress(++done / tops.length)
    }
  }
  await Promise.all(Array.from({ length: workers }, work))
}
