import type { ImportedNote, NewNote } from '@/api/gen/note'
import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { explain } from '@/ui/failure'
import { withDates } from '../convert/dates'
import { counted } from '../convert/formats/tasks'
import { datesOf, fitted } from '../convert/limits'
import { type Found, placeOf, Rank } from '../convert/note'
import { notesIn } from '../convert/notes'
import { nearest, type Step } from '../plan/placement'
import type { Plan, Planned } from '../plan/plan'
import { pause } from '../read/pause'
import type { Source } from '../read/source'
import type { Problem } from '../report/problem'
import { Assignees } from './assignees'
import { Draft } from './draft'
import { Requests, tooOld } from './requests'

/** Requests at the same time. */
const workers = 4
/** Notes in one request, as in the API, and how many characters are enough for one. */
const [maxAtOnce, enoughAtOnce] = [100, 200_000]

export interface Outcome {
  /** The number of new notes, without folders. */
  made: number
  /** The ids of the notes and folders that this run has created. */
  created: Set<string>
  problems: Problem[]
}

export interface Options {
  isFlat?: boolean
  progress: (share: number) => void
  signal?: AbortSignal
}

/** A note on its way. With `missingFiles`, it is there already, and gets only these. */
interface Sent extends Pick<Step, 'parentId' | 'missingFiles'> {
  draft: Draft
  step: Step
}

/** Imports what was planned. Stops when `signal` aborts, or throws when nothing more can be imported. */
export class Import {
  readonly outcome: Outcome = { made: 0, created: new Set(), problems: [] }
  /** The parents of the notes that were written. */
  private readonly parents = new Map<string, string | undefined>()
  /** The notes that were refused, with the parents that their children get instead. */
  private readonly gaps = new Map<string | undefined, string | undefined>()
  private readonly failures: unknown[] = []
  private readonly requests: Requests
  private readonly assignees: Assignees
  private readonly placed: Map<Planned, Step>
  private reading?: { source: Source; notes: AsyncGenerator<Found> }

  constructor(
    private readonly plan: Plan,
    placed: Step[],
    send: Send,
    private readonly options: Options,
  ) {
    this.requests = new Requests(send, options.signal)
    this.assignees = new Assignees((name) => this.requests.people(name))
    this.placed = new Map(placed.map((one) => [one.note, one]))
  }

  /** Notes are written in their order, while the next ones are read and the files of earlier ones are sent. */
  async run(): Promise<void> {
    const all = [...this.placed.values()].filter(({ state, missingFiles }) => state === 'new' || missingFiles)
    const left = all.values()
    const fail = (err: unknown) => void this.failures.push(err)
    const underWay: Promise<void>[] = []
    let written = Promise.resolve()
    let done = 0
    while (!this.isEnding) {
      const some = await this.next(left).catch(fail)
      if (!some?.length) break
      const there: Sent[] = []
      written = written.then(() => this.write(some, there)).catch(fail)
      const completed = written.then(() => this.complete(there))
      underWay.push(completed.then(() => this.options.progress((done += some.length) / all.length), fail))
      if (underWay.length >= workers) await underWay.shift()
    }
    // All of them end first, so that the outcome has every note that was written.
    await Promise.all(underWay)
    if (this.failures.length) throw this.failures[0]
  }

  private get isEnding(): boolean {
    return this.failures.length > 0 || !!this.options.signal?.aborted
  }

  /**
   * The next notes, as many as one request can hold. One with files or comments is the last, so that only
   * its own are in memory, and are sent at once.
   */
  private async next(left: Iterator<Step, undefined>): Promise<Sent[]> {
    const some: Sent[] = []
    let size = 0
    while (some.length < maxAtOnce && size < enoughAtOnce) {
      const one = left.next().value
      if (!one) break
      const { id, note, parentId, missingFiles } = one
      const sent = await this.draft(one)
        .then((draft) => ({ draft, step: one, parentId, missingFiles }))
        .catch(() => undefined)
      await pause()
      if (this.options.signal?.aborted) return [] // its conversion was ended
      if (!sent) {
        this.outcome.problems.push({ path: placeOf(note), why: 'unreadable' })
        if (!missingFiles) this.gaps.set(id, parentId)
        continue
      }
      some.push(sent)
      size += sent.draft.body.length
      if (sent.draft.files.size || sent.draft.found.threads?.length) break
    }
    return some
  }

  private async draft({ id, note, above, missingFiles }: Step): Promise<Draft> {
    const read = await this.read(note)
    const tags = [...read.tags, ...(this.options.isFlat ? tagsOf(above) : [])]
    const { createdAt, updatedAt } = read.typedDates ?? {}
    const found = fitted(withDates({ ...read, title: note.title, tags }, createdAt, updatedAt, this.plan.order))
    const draft = await new Draft(found, id, this.plan, (other) => this.placed.get(other)!).write(note.source)
    if (missingFiles) return draft

    const { body, unassigned } = await this.assignees.mention(draft.body, found.assignees ?? [])
    draft.body = body
    // A second conversion can differ from the first, if one of them took too long.
    const isTold = ({ why, cause }: Omit<Problem, 'path'>) =>
      note.problems?.some((told) => told.why === why && told.cause === cause)
    this.outcome.problems.push(
      ...(found.losses ?? [])
        .filter((loss) => !isTold(loss))
        .map(({ what, ...loss }) => ({ ...loss, path: placeOf(found, what) })),
      ...draft.problems,
      ...counted('assignees', unassigned).map((loss) => ({ ...loss, path: placeOf(found) })),
    )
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

  /** Adds the notes that are there afterwards to `there`. A refused one is sent again alone, which tells why. */
  private async write(some: Sent[], there: Sent[]): Promise<void> {
    if (this.isEnding) return
    there.push(...some.filter(({ missingFiles }) => missingFiles))
    const fresh = some.filter(({ missingFiles }) => !missingFiles)
    const written = fresh.length > 1 ? await this.together(fresh) : new Map<string, ImportedNote>()
    // The refused ones come last, because a refusal can end the import.
    const isRefused = ({ draft }: Sent) => !written.has(draft.id)
    for (const one of [...fresh.filter((one) => !isRefused(one)), ...fresh.filter(isRefused)]) {
      const { id, found } = one.draft
      const note = written.get(id) ?? (await this.alone(one).catch((err: unknown) => this.refused(placeOf(found), err)))
      if (note?.trashedAt) this.outcome.problems.push({ path: placeOf(found), why: 'differs', cause: 'moved' })
      if (!note || note.trashedAt) {
        this.gaps.set(id, one.parentId)
        continue
      }
      this.parents.set(id, this.parentOf(one))
      if (note.existed) continue // another run was faster, and completes it
      this.outcome.created.add(id)
      if (!found.isFolder) this.outcome.made++
      there.push(one)
    }
  }

  private parentOf({ parentId }: Sent): string | undefined {
    while (this.gaps.has(parentId)) parentId = this.gaps.get(parentId)
    return parentId
  }

  private newNote(one: Sent): NewNote {
    const { id, body, found } = one.draft
    const { createdAt, updatedAt } = datesOf(found)
    const dates = { createdAt: createdAt.toISOString(), updatedAt: updatedAt.toISOString() }
    const { title, tags, pinned, archived, threads } = found
    const parentId = this.parentOf(one)
    // A note that does not come below the draft above it, as in a flat import, needs the flag itself.
    const hasLeftDraft = parentId !== one.step.above?.id && !!nearest(one.step, ({ note }) => !!note.isDraft)
    const draft = one.step.note.isDraft || hasLeftDraft || undefined
    const extras = pinned || archived || draft || threads?.length ? { pinned, archived, draft, threads } : undefined
    return { id, parentId, body, title, tags, extras, ...dates }
  }

  /** Writes notes with one request. Returns those that are there now. */
  private async together(some: Sent[]): Promise<Map<string, ImportedNote>> {
    try {
      const written = await this.requests.create(some.map((one) => this.newNote(one)))
      return new Map(written.map((one) => [one.id, one]))
    } catch (err) {
      if (endsImport(err)) throw err
      return new Map()
    }
  }

  /** A note that is too deep for a tree comes beside its parent. */
  private async alone(one: Sent): Promise<ImportedNote | undefined> {
    try {
      return (await this.requests.create([this.newNote(one)]))[0]
    } catch (err) {
      const parent = this.parentOf(one) ?? ''
      if (!(err instanceof ApiError) || err.code !== 'too-deep' || !this.parents.has(parent)) throw err
      one.parentId = this.parents.get(parent)
      this.outcome.problems.push({ path: placeOf(one.draft.found), why: 'partly', cause: 'tooDeep' })
      return this.alone(one)
    }
  }

  /** Uploads the files of notes that are written. A later import can tell which are missing. */
  private async complete(some: Sent[]): Promise<void> {
    for (const { draft, missingFiles } of some) {
      for (const { id, name, content } of draft.files.values()) {
        if (missingFiles && !missingFiles.has(id)) continue
        await this.requests
          .upload({ id, note: draft.id, name, content })
          .catch((err: unknown) => this.refused(placeOf(draft.found, name), err))
      }
    }
  }

  private refused(path: string, err: unknown): undefined {
    if (endsImport(err)) throw err
    // Somebody has moved it to where this person does not see it.
    if ((err as ApiError).code === 'id-taken') this.outcome.problems.push({ path, why: 'differs', cause: 'moved' })
    else this.outcome.problems.push({ path, why: 'refused', detail: explain(err as ApiError).text })
  }
}

/** A workspace that is full, too old or cannot be reached refuses other notes, too. */
const endsImport = (err: unknown) => !(err instanceof ApiError) || err.temporary || err.full || err.code === tooOld

/** The titles of a note and those above it. */
function tagsOf(one: Step | undefined): string[] {
  if (!one) return []
  return [...tagsOf(one.above), ...(one.note.isNoTag ? [] : [one.note.title])]
}
