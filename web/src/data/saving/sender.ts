import { ChangeSet } from '@codemirror/state'
import type { Changes, LateChange, MergedNote, NewEdit, NewNote, Note, NoteChange } from '@/api/gen/note'
import type { Origin, Previous } from '@/api/notes'
import { ApiError } from '@/api/problem'
import { randomHex, uuidOf } from '@/api/random'
import { stringOf, textOf } from '@/lib/merging/text'
import type { Draft } from '../offline/drafts'
import type { Copy } from './copy'
import { plain } from './draft'
import { isAboutContent, lacksRoom, type Refusal } from './refusal'
import type { Task } from './requests'
import { typedAtOf } from './withheld'

/** The part of the notes API that a session uses. */
export interface Backend {
  /** A repetition with the note's id, or within a day with the key, returns the note as it is. */
  create(note: NewNote, key?: string): Promise<Note>
  read(id: string): Promise<Note>
  /** Changes title and tags. Rejects with 412 if they are no longer the previous ones. */
  change(id: string, previous: Previous, change: NoteChange): Promise<Note>
  /** Changes the text. Rejects with `edit-late` if the edit must be merged by sentences. */
  type(id: string, edit: NewEdit, origin: Origin): Promise<Changes>
  /** Merges late edits by sentences. */
  merge(id: string, late: LateChange, typedAt: number, showWithheld?: boolean): Promise<MergedNote>
  /** The versions after this one. */
  changes(id: string, since: number, checksum: string): Promise<Changes>
  /** The present version. Like `type` and `changes`, it rejects if the given one had another text. */
  verify(id: string, version: number, checksum: string): Promise<Pick<Changes, 'version'>>
  /** Rejects with `revision-not-found` if the history lacks this version. */
  revision(id: string, version: number): Promise<Pick<Note, 'body'>>
}

interface Hooks {
  /** The server has returned a newer version of the note. */
  confirmed(note: Note): void
  /** Parts of a late change have become suggestions. */
  conflicted(merged: MergedNote): void
  /** The server has this note in place of the copy's version. */
  rewound(note: Note): void
}

/** More unsent edits than this are merged together, not sent one by one. */
const maxSingleEdits = 20

/** Knows which request a copy needs next, and what its response means. */
export class Sender {
  id: string | undefined
  /** What a new note is first sent with. A repetition must have the same content. */
  first: Draft['first']
  createKey: string
  /** The person has agreed that the unsent edits show withheld text to visitors. */
  showWithheld = false
  private refusal: Refusal | undefined
  /** The note was loaded again and no edit has been accepted since. */
  private reloaded = false
  /** The person has changes that the running request lacks. */
  private hasMore = false
  private isSendingFields = false
  /** The last request has made the title and the tags wait. */
  private fieldsWaited = false

  constructor(
    private readonly copy: Copy,
    private readonly backend: Backend,
    private readonly hooks: Hooks,
    { noteId, first, createKey = randomHex(16) }: Partial<Draft>,
  ) {
    this.id = noteId
    this.first = first
    this.createKey = createKey
  }

  /** Why nothing is sent. */
  get error(): ApiError | undefined {
    return this.refusal?.blocks ? this.refusal.error : undefined
  }

  /** The text goes first, then requests for news, then title and tags. These wait for one request at most. */
  next(): Task | undefined {
    const { copy } = this
    if (!this.id) return copy.unsent ? this.unlessBlocked('fields', this.create) : undefined
    if (copy.serverNote) return undefined
    if (copy.isDiverged) return this.unlessBlocked('news', this.compare)
    if (this.fieldsWaited && !this.refusal && !copy.fields.isSaved) return this.task('text', this.sendFields)
    if (!copy.text.isSaved) return this.nextForText()
    return this.nextForNews() ?? (copy.fields.isSaved ? undefined : this.unlessBlocked('fields', this.sendFields))
  }

  private nextForText(): Task | undefined {
    const { text, isOutdated, isUnverifiable } = this.copy
    if (isUnverifiable) return this.unlessBlocked('news', this.findBase)
    const isPlain = !isOutdated && !text.isLate && !this.refusal && text.unsentLengths.length <= maxSingleEdits
    if (isPlain) return this.task('text', this.sendText)
    return this.unlessBlocked(text.isMerging ? 'merge' : 'text', this.sendLate)
  }

  private nextForNews(): Task | undefined {
    const { sync, newer, latest, text, isOutdated } = this.copy
    if (isOutdated) return this.task('news', this.reload)
    if (latest > text.version && !newer) return this.task('news', this.catchUp)
    return sync.kind === 'unverified' ? this.task('news', this.verify) : undefined
  }

  private unlessBlocked(kind: Task['kind'], request: (this: Sender) => Promise<void>): Task | undefined {
    return this.error ? undefined : this.task(kind, request)
  }

  private task(kind: Task['kind'], request: (this: Sender) => Promise<void>): Task {
    const run = () => {
      const { text, fields } = this.copy
      this.isSendingFields = request === this.sendFields
      this.hasMore = this.isSendingFields && !text.isSaved
      this.fieldsWaited = !this.isSendingFields && !fields.isSaved
      return request.call(this)
    }
    return { kind, run }
  }

  /** The person has changed the note, so the server may accept it now. */
  edited(): void {
    this.hasMore = true
    if (this.refusal && !lacksRoom(this.refusal, this.copy.text.text.length)) this.unblock()
  }

  /** Lets the rejected content be sent again. */
  unblock(): void {
    if (this.refusal) this.refusal.blocks = false
  }

  /** The person has dropped all unsent changes. */
  discard(): void {
    this.refusal = this.first = undefined
    this.showWithheld = false
    this.createKey = randomHex(16)
  }

  rejected(error: ApiError): void {
    const { copy } = this
    if (error.code === 'text-differs') return copy.markDiverged()
    if (error.code === 'changes-gone' && !copy.isOutdated) return copy.markUnverifiable()
    const misfits = error.code === 'invalid-since' || (error.code === 'change-invalid' && !this.reloaded)
    if (!copy.isOutdated && misfits) return copy.markOutdated()

    const present = copy.text.text.length
    const length = copy.text.unsentLengths.reduce((a, b) => Math.max(a, b), present)
    const isRevised = !this.refusal && (this.hasMore || present < length)
    this.refusal = { error, length, ofText: !this.isSendingFields, blocks: true }
    this.first = undefined
    if (isRevised && isAboutContent(this.refusal)) this.edited()
  }

  /** Fixes what the unsent changes are sent as, because another tab may send the same. */
  seal(): void {
    if (!this.id && !this.error) this.prepareCreation()
    this.copy.text.seal()
  }

  /**
   * A new note is created with its first edit, and with an id that follows from its key. So each
   * tab that has the draft creates the same note.
   */
  private prepareCreation(): NonNullable<Draft['first']> {
    const { text, fields } = this.copy
    if (this.refusal) {
      text.regroup()
      this.createKey = randomHex(16) // the id must not be used for another text
      this.refusal = undefined
    }
    if (this.first) return this.first
    const edit = text.request()
    const body = edit ? stringOf(ChangeSet.fromJSON(edit.change).apply(text.saved)) : ''
    this.first = { ...plain({ ...fields.mine, body }), id: uuidOf(this.createKey) }
    return this.first
  }

  private async create(): Promise<void> {
    const { copy } = this
    const first = this.prepareCreation()
    if (!copy.unsent) return this.discard()
    copy.fields.request(first)
    const note = await this.backend.create(first, first.id ? undefined : this.createKey).catch((err: unknown) => {
      copy.fields.failed()
      throw err
    })
    this.id = note.id
    this.first = undefined
    copy.fields.answered(note)
    copy.text.created(first.body !== '')
    if (note.version > 1 || !copy.isBasedOn(note)) {
      // An earlier request has created it. It may have any of the later edits, too.
      if (copy.text.isSaved) copy.restart(note)
      else copy.markOutdated()
    }
    this.hooks.confirmed(note)
  }

  private async sendText(): Promise<void> {
    const { copy } = this
    const { text, sync } = copy
    const edit = text.request()!
    this.hasMore = text.continuesAfter(edit.key)
    const typedAt = typedAtOf(edit, text.saved, text.origin.typedAt)
    try {
      const origin = { ...text.origin, typedAt, showWithheld: this.showWithheld }
      const { versions } = await this.backend.type(this.id!, edit, origin)
      copy.markVerified(sync)
      copy.confirm(versions)
      this.showWithheld &&= !copy.text.isSaved
    } catch (err) {
      if (!(err instanceof ApiError) || err.code !== 'edit-late') throw err
      if (copy.text === text && !text.isSaved && !copy.isDiverged) await this.merge()
      return
    }
    if (copy.isCurrent) text.setLate(false)
    this.reloaded = false
  }

  /** Sends late, many or rejected edits. If nobody else has edited the text, they are sent like any others. */
  private async sendLate(): Promise<void> {
    const { copy, refusal } = this
    const { text } = copy
    const versions = copy.isOutdated ? undefined : (await this.loadChanges()).versions
    if (copy.text !== text || copy.isDiverged) return
    // The server may have stored an edit before it rejected its repetition. A new key would hide that.
    if (refusal?.ofText && (versions || isAboutContent(refusal))) text.regroup(versions)
    this.refusal = undefined
    if (text.isSaved) return
    if (!copy.isCurrent || text.unsentLengths.length > maxSingleEdits) return this.merge()
    text.setLate(false)
    await this.sendText()
  }

  private async merge(): Promise<void> {
    const { copy } = this
    const { text } = copy
    const late = text.lateChange()
    const { key } = late.edits.at(-1)!
    this.hasMore &&= text.continuesAfter(key)
    const merged = await this.backend.merge(this.id!, late, text.origin.typedAt, this.showWithheld)
    const { note } = merged
    this.reloaded = true
    copy.fields.learn(note)
    copy.announce(note.version)
    // What was typed meanwhile is late, too.
    if (text.continuesAfter(key)) text.join(key)
    else if (copy.text === text) copy.restart(note, merged.other?.id)
    this.showWithheld &&= !copy.text.isSaved
    this.hooks.confirmed(note)
    if (merged.conflicts.length) this.hooks.conflicted(merged)
  }

  private async catchUp(): Promise<void> {
    const { latest } = this.copy
    const { version } = await this.loadChanges()
    if (version < latest) this.copy.markDiverged() // the server has lost a version that it had announced
  }

  private async loadChanges(): Promise<Changes> {
    const { version, checksum } = this.copy.text
    const changes = await this.backend.changes(this.id!, version, checksum)
    this.copy.catchUp(changes.versions)
    return changes
  }

  private async verify(): Promise<void> {
    const { copy } = this
    const { sync } = copy
    const present = await this.presentVersion()
    const { newer, text } = copy
    copy.markVerified(sync)
    copy.announce(present)
    if (newer && text.isSaved && newer.version > text.version && newer.version <= present) copy.restart(newer)
  }

  /** Rejects if the copy's text is not the server's. If the server cannot tell, the text counts as verified. */
  private async presentVersion(): Promise<number> {
    const { version, checksum } = this.copy.text
    try {
      return (await this.backend.verify(this.id!, version, checksum)).version
    } catch (err) {
      if (!(err instanceof ApiError) || err.temporary || err.status === 401 || err.code === 'text-differs') throw err
      return this.copy.latest
    }
  }

  /** Loads the note of a diverged copy. The person must decide only if the texts differ. */
  private async compare(): Promise<void> {
    const { copy } = this
    const note = await this.backend.read(this.id!)
    if (copy.isBasedOn(note)) copy.rewind(note, copy.text.unsent)
    else if (textOf(note.body).eq(copy.text.text)) copy.rewind(note)
    else copy.markDiverged(note)
    this.hooks.rewound(note)
  }

  /** Looks for the base of the unsent edits in the note and its history. Without it, the person must decide. */
  private async findBase(): Promise<void> {
    const { copy } = this
    const { text } = copy
    const revision = await this.backend.revision(this.id!, text.version).catch((err: unknown) => {
      if (!(err instanceof ApiError) || err.code !== 'revision-not-found') throw err
    })
    const note = revision && copy.isBasedOn(revision) ? undefined : await this.backend.read(this.id!)
    if (copy.text !== text) return
    if (!note || copy.isBasedOn(note) || textOf(note.body).eq(text.text)) copy.markOutdated()
    else copy.markUnverifiable(note)
  }

  private async sendFields(): Promise<void> {
    const { copy } = this
    const { fields } = copy
    const previous = { ...fields.base, version: fields.version }
    this.refusal = undefined
    try {
      const note = await this.backend.change(this.id!, previous, fields.request())
      fields.answered(note)
      if (copy.text.isSaved && copy.isBasedOn(note)) copy.take({ version: note.version, edits: [] })
      else copy.announce(note.version)
      this.hooks.confirmed(note)
    } catch (err) {
      fields.failed()
      if (!(err instanceof ApiError) || err.status !== 412 || !err.current) throw err
      // Somebody has changed the title or the tags meanwhile. The next attempt follows at once.
      if (err.current.version > previous.version) fields.learn(err.current)
      else fields.rewind(err.current)
      copy.announce(err.current.version)
    }
  }

  /** Loads the note because the server cannot say what has changed since the copy's version. */
  private async reload(): Promise<void> {
    const note = await this.backend.read(this.id!)
    this.reloaded = true
    this.copy.fields.learn(note)
    if (this.copy.text.isSaved) this.copy.restart(note)
    this.hooks.confirmed(note)
  }
}
