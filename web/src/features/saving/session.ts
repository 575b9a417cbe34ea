import { ChangeSet, type Text } from '@codemirror/state'
import type { Changes, NewEdit, Note, NoteChange, TextRange, TextVersion } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { randomHex } from '@/api/random'
import { TextClient, type Words } from '../merging/client'
import { changeBetween, stringOf, textOf } from '../merging/text'
import { Proposal, type Conflict } from './conflict'
import type { Draft, DraftStore } from '../offline/drafts'
import { FieldEdits, type FieldNews, type Fields } from './fields'
import { DraftKeeper } from './keeper'
import { mergeText, type Content } from '../merging/merge'
import { Pace } from './pace'
import { Requests, type Task } from './requests'

/** The save state: Saved, Saving…, On this device, not sent yet, Not accepted: copy it. */
export type SaveState = 'saved' | 'saving' | 'local' | 'refused'

/** The part of the notes API that a session uses. */
export interface Backend {
  create(content: Content, key: string): Promise<Note>
  read(id: string): Promise<Note>
  /** Changes title and tags. */
  change(id: string, version: number, change: NoteChange): Promise<Note>
  /** Changes the text. */
  type(id: string, edit: NewEdit): Promise<Changes>
  /** The versions after this one. */
  changes(id: string, since: number): Promise<Changes>
}

export interface SessionListener {
  /** Any property of the session has changed. */
  changed?(): void
  /** The text has changed other than by `type`. `by` is the id of the person who did it. */
  edited?(change: ChangeSet, by: string): void
  /** The server has returned a newer version of the note. */
  confirmed?(note: Note): void
}

export interface SessionOptions {
  userId: string
  tab: string
  backend: Backend
  drafts: DraftStore
  now?: () => number
  random?: () => number
}

/** A new version of the note from a live event. */
export interface News extends FieldNews {
  /** Missing if the text changed and the event does not say how. */
  edits?: TextVersion['edits']
}

const empty: Content = { title: '', body: '', tags: [] }

/** A copy without Vue's proxies, which IndexedDB cannot store. */
const plain = ({ title, body, tags }: Content): Content => ({ title, body, tags: [...tags] })

/**
 * One person's edits to one note. Stores them on the device until the server confirms them, sends
 * them, and takes up other people's edits. No text is dropped: if the server no longer keeps the
 * edits since this session's version, the texts are merged, and there is a Conflict if a person
 * must decide; if the server rejects text, it stays as a draft.
 */
export class EditSession {
  id: string | undefined
  conflict: Conflict | undefined
  /** Why the server rejected the text. The next edit tries again, unless the workspace is full. */
  refusal: ApiError | undefined

  private first: Content | undefined
  private proposal: Proposal
  private createKey: string
  /** The newest version of the note that this session has heard of. */
  private latest = 0
  /** The server does not keep the edits since this session's version, or they do not fit. */
  private gone = false
  /** The note was loaded again and no edit has been accepted since. */
  private reloaded = false
  /** The server has rejected the edit under way. */
  private rejectedText = false
  /** The length of the text that was rejected because it is too long. */
  private refused = 0
  private lost = false
  private readonly pace: Pace
  private readonly requests: Requests
  private readonly keeper: DraftKeeper
  private readonly listeners = new Set<SessionListener>()

  private constructor(
    readonly key: string,
    private readonly options: SessionOptions,
    private text: TextClient,
    private readonly fields: FieldEdits,
    draft?: Draft,
  ) {
    this.id = draft?.noteId
    this.first = draft?.first
    this.proposal = new Proposal(draft?.wanted)
    this.createKey = draft?.createKey ?? randomHex(16)
    this.keeper = new DraftKeeper(options.drafts, key, () => (this.unsent ? this.draft() : undefined), () => this.tell(), draft !== undefined)
    this.pace = new Pace(options.now, options.random)
    this.requests = new Requests(this.pace, {
      next: () => this.next(),
      rejected: (err) => this.rejected(err),
      changed: () => {
        this.keeper.soon()
        this.tell()
      },
    })
  }

  /** A session for a note from the server. */
  static of(note: Note, options: SessionOptions): EditSession {
    const text = new TextClient(note.version, textOf(note.body))
    const session = new EditSession(randomHex(8), options, text, new FieldEdits(note, note.version))
    session.id = note.id
    return session
  }

  /** A session for a new note. Without content, nothing is sent before the first edit. */
  static fresh(options: SessionOptions, content: Content = empty): EditSession {
    const session = new EditSession(randomHex(8), options, new TextClient(0, textOf('')), new FieldEdits(empty, 0))
    session.edit(content)
    if (content.body) session.type(ChangeSet.of({ from: 0, insert: content.body }, 0))
    return session
  }

  /** A session for a draft from an earlier tab. */
  static adopt(draft: Draft, options: SessionOptions): EditSession {
    const { base = { ...empty, version: 0 }, mine, edits, first, fieldsVersion } = draft
    const text = new TextClient(base.version, textOf(base.body), edits)
    if (!edits) {
      // Written by a version of this app that sent whole texts.
      if (first) text.type(changeBetween(text.text, textOf(first.body)))
      text.request()
      text.type(changeBetween(text.text, textOf(mine.body)))
    }
    const session = new EditSession(draft.key, options, text, new FieldEdits(base, fieldsVersion ?? base.version, mine), draft)
    void session.keeper.write() // now it belongs to this tab
    session.requests.later()
    return session
  }

  listen(listener: SessionListener): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** The person's title, tags and text. The text becomes a string only when it is read. */
  get mine(): Content {
    const { title, tags } = this.fields.mine
    const { text } = this.text
    return {
      title,
      tags,
      get body() {
        return stringOf(text)
      },
    }
  }

  /** The note as the server has it in `version`; undefined while its title or tags are unknown. */
  get saved(): Content | undefined {
    return this.fields.version === this.version ? { ...this.fields.base, body: stringOf(this.text.saved) } : undefined
  }

  /** The person's text for the editor. */
  get doc(): Text {
    return this.text.text
  }

  /** The version of the note that the text is based on; 0 for a new note. */
  get version(): number {
    return this.text.version
  }

  /** Whether the server has the person's text; title and tags do not count. */
  get isTextSaved(): boolean {
    return this.text.isSaved
  }

  /** Where a position in a version of the note is in `doc`; undefined if it is not known. */
  locate(version: number, position: number): number | undefined {
    return this.text.locate(version, position)
  }

  /** Where words of a version are in the server's text of `version`; undefined if it is not known. */
  follow(words: TextRange & Words): (TextRange & Words) | undefined {
    return this.text.follow(words)
  }

  /** Where words of the server's text of `version` are in `doc`. */
  place(words: Words): Words {
    return this.text.place(words)
  }

  /** Whether there is text that the server does not have. */
  get unsent(): boolean {
    return !this.text.isSaved || !this.fields.isSaved
  }

  get state(): SaveState {
    if (this.refusal || (this.lost && this.unsent)) return 'refused'
    if (!this.unsent) return 'saved'
    return this.requests.failure || this.conflict || this.requests.ended ? 'local' : 'saving'
  }

  /** The browser cannot store drafts. */
  get deviceFails(): boolean {
    return this.keeper.fails
  }

  /** The person changed the title or the tags. */
  edit({ title = this.fields.mine.title, tags = this.fields.mine.tags }: Partial<Fields>): void {
    if (!this.fields.edit({ title, tags })) return
    if (!this.lost && !this.refusal?.full) this.refusal = undefined
    this.edited()
  }

  /** The person changed the text. The change starts from `doc`. */
  type(change: ChangeSet): void {
    this.text.type(change)
    if (!this.lost && !this.noRoom()) this.refusal = undefined
    this.edited()
  }

  private edited(): void {
    this.pace.edited()
    if (this.conflict) this.compare(this.conflict.base, this.conflict.theirs)
    this.keeper.soon()
    this.requests.later()
    this.tell()
  }

  /** Whether the last rejection holds for this text, too. Shorter text may be accepted. */
  private noRoom(): boolean {
    if (!this.refusal) return false
    if (['storage-limit-reached', 'body-too-long', 'http-413'].includes(this.refusal.code)) return this.doc.length >= this.refused
    return this.refusal.full
  }

  /** Whether somebody else has the note open. Then each letter is sent at once. */
  setCompany(company: boolean): void {
    this.pace.company = company
    this.requests.later()
  }

  /**
   * Takes a version of the note from a live event. Returns whether the session has all versions up
   * to this one; if not, it asks the server.
   */
  hear({ version, title, tags, edits }: News): boolean {
    this.fields.learn({ version, title, tags })
    if (edits) this.take({ version, edits })
    this.heard(version)
    return this.version >= version
  }

  /** Takes a version of the note that came from the server. Ignores older versions. */
  remote(note: Note): void {
    if (!this.id || note.version <= Math.min(this.version, this.fields.version)) return
    this.fields.learn(note)
    if (note.version > this.version) {
      if (this.conflict) this.compare(this.conflict.base, note)
      else if (this.text.isSaved && !this.requests.isRunning) this.restart(note, note.body)
    }
    this.heard(note.version)
  }

  private heard(version: number): void {
    this.latest = Math.max(this.latest, version)
    this.keeper.soon()
    this.requests.later()
    this.tell()
  }

  /**
   * Sends unsent changes now. Resolves when the server has responded or cannot be reached; never
   * rejects.
   */
  async flush(): Promise<void> {
    await this.requests.flush()
    await this.keeper.write()
  }

  /** Writes unsent changes to the device and sends them now, because the page may close. */
  keep(): void {
    void this.keeper.write()
    if (!this.requests.failure) this.requests.now()
  }

  /** Retries now: the network is back, or the person signed in again. */
  retry(): void {
    this.requests.retry()
  }

  /** Sends rejected text once more: the person says that there is room now. */
  insist(): void {
    this.refusal = undefined
    this.requests.retry()
    this.tell()
  }

  /** Stores the person's changes to the proposal, before they decide. */
  want(content: Content): void {
    if (!this.conflict) return
    this.proposal.wanted = content
    this.conflict = { ...this.conflict, proposal: content, edited: true }
    this.keeper.soon()
    this.tell()
  }

  /** Ends the conflict with this content. The other version stays in the note's history. */
  resolve(content: Content): void {
    if (!this.conflict) return
    const { theirs } = this.conflict
    this.endConflict()
    this.fields.edit({ title: content.title, tags: content.tags })
    this.restart(theirs, content.body)
    this.heard(theirs.version)
  }

  /** The person can no longer see the note. Unsent changes stay as a draft. */
  lose(): void {
    this.lost = true
    this.requests.later()
    this.keeper.soon()
    this.tell()
  }

  /** The person can see the note again. */
  regain(): void {
    if (!this.lost) return
    this.lost = false
    this.refusal = undefined
    this.requests.later()
    this.tell()
  }

  get isLost(): boolean {
    return this.lost
  }

  /** Deletes the draft: the text was saved elsewhere, or the person wants to delete it. */
  async discard(): Promise<void> {
    this.endConflict()
    this.refusal = this.requests.failure = undefined
    this.fields.discard()
    this.replace(new TextClient(this.text.version, this.text.saved), this.options.userId)
    this.requests.later()
    this.tell()
    await this.keeper.write()
  }

  /** Stops all timers. Unsent changes stay on the device for the next session. */
  close(): void {
    this.requests.stop()
    void this.keeper.write()
    this.listeners.clear()
  }

  private next(): Task | undefined {
    if (this.conflict || this.lost) return undefined
    const mayWrite = !this.refusal && this.unsent
    if (!this.id) return mayWrite ? { kind: 'fields', run: () => this.create() } : undefined
    if (this.gone) return { kind: 'news', run: () => this.reload() }
    if (mayWrite && !this.text.isSaved) return { kind: 'text', run: () => this.sendText() }
    if (this.latest > this.version) return { kind: 'news', run: () => this.catchUp() }
    return mayWrite ? { kind: 'fields', run: () => this.sendFields() } : undefined
  }

  private async create(): Promise<void> {
    if (!this.first) {
      this.text.regroup()
      this.text.request()
      this.first = plain(this.mine)
    }
    const { first } = this
    this.fields.request(first)
    try {
      await this.keeper.write()
      const note = await this.options.backend.create(first, this.createKey)
      this.id = note.id
      this.first = undefined
      this.fields.answered(note)
      this.text.created(note.version, first.body !== '')
      if (!textOf(note.body).eq(this.text.saved)) this.merge(note)
      this.emit((l) => l.confirmed?.(note))
    } catch (err) {
      this.fields.failed()
      throw err
    }
  }

  private async sendText(): Promise<void> {
    const { backend } = this.options
    if (this.rejectedText) {
      // The server may have stored the edit before it rejected its repetition.
      this.learn(await backend.changes(this.id!, this.version))
      this.text.regroup()
      this.rejectedText = false
    }
    const edit = this.text.request()
    if (!edit) return
    this.learn(await backend.type(this.id!, edit))
    this.reloaded = false
  }

  private async catchUp(): Promise<void> {
    this.learn(await this.options.backend.changes(this.id!, this.version))
  }

  private async sendFields(): Promise<void> {
    const version = this.fields.version
    const change = this.fields.request()
    try {
      const note = await this.options.backend.change(this.id!, version, change)
      this.fields.answered(note)
      this.take({ version: note.version, edits: [] })
      this.emit((l) => l.confirmed?.(note))
    } catch (err) {
      this.fields.failed()
      if (!(err instanceof ApiError) || err.status !== 412 || !err.current) throw err
      // Somebody has typed or changed the title meanwhile. The next attempt follows at once.
      this.fields.learn(err.current)
      this.latest = Math.max(this.latest, err.current.version)
    }
  }

  /** Loads the note because the server cannot say what has changed since this session's version. */
  private async reload(): Promise<void> {
    const note = await this.options.backend.read(this.id!)
    this.gone = false
    this.reloaded = true
    this.fields.learn(note)
    this.merge(note)
    this.emit((l) => l.confirmed?.(note))
  }

  private learn({ versions }: Changes): void {
    versions.forEach((version) => this.take(version))
  }

  private take(version: TextVersion): void {
    this.latest = Math.max(this.latest, version.version)
    if (this.gone) return // the note is loaded again
    // A version of typed edits leaves title and tags as they are.
    if (version.edits.length && version.edits.every(({ key }) => key)) this.fields.learn({ version: version.version })
    try {
      for (const { change, by } of this.text.receive(version) ?? []) this.emit((l) => l.edited?.(change, by))
    } catch (err) {
      if (!(err instanceof RangeError)) throw err
      this.gone = true // the server's text is another one, perhaps restored from a backup
    }
  }

  private rejected(err: ApiError): void {
    if (err.code === 'changes-gone' || (err.code === 'change-invalid' && !this.reloaded)) {
      this.gone = true
      return
    }
    this.refusal = err
    this.refused = this.doc.length
    this.rejectedText = !this.text.isSaved
    this.forgetFirst()
  }

  /** After a rejection, the same idempotency key must not be used for different text. */
  private forgetFirst(): void {
    this.first = undefined
    if (!this.id) this.createKey = randomHex(16)
  }

  /** Merges this person's text with a version whose edits are not known. */
  private merge(note: Note): void {
    const [base, mine, theirs] = [this.text.saved, this.doc, textOf(note.body)].map(stringOf) as [string, string, string]
    const merged = mergeText(base, mine, theirs)
    if (merged.conflicts) this.compare({ ...this.fields.base, body: base }, note)
    else this.restart(note, merged.text)
  }

  private compare(base: Content, theirs: Note): void {
    this.conflict = this.proposal.of(base, theirs, this.mine)
  }

  private endConflict(): void {
    this.conflict = undefined
    this.proposal = new Proposal()
  }

  /** Makes the note the base and `body` the person's text. */
  private restart(note: Note, body: string): void {
    const text = new TextClient(note.version, textOf(note.body))
    const wanted = textOf(body)
    if (!wanted.eq(text.text)) text.type(changeBetween(text.text, wanted))
    this.replace(text, note.updatedBy.id)
  }

  private replace(text: TextClient, by: string): void {
    const before = this.doc
    this.text = text
    this.rejectedText = false
    if (!before.eq(this.doc)) this.emit((l) => l.edited?.(changeBetween(before, this.doc), by))
  }

  private draft(): Draft {
    const { key, id, text, fields, first, createKey } = this
    const { userId, tab, now = Date.now } = this.options
    const { wanted } = this.proposal
    return {
      key,
      userId,
      noteId: id,
      base: id ? { ...plain({ ...fields.base, body: stringOf(text.saved) }), version: text.version } : undefined,
      fieldsVersion: fields.version,
      mine: plain(this.mine),
      edits: text.unsent,
      first,
      wanted: wanted && plain(wanted),
      createKey,
      tab,
      savedAt: now(),
    }
  }

  private tell(): void {
    this.emit((l) => l.changed?.())
  }

  private emit(call: (listener: SessionListener) => void): void {
    for (const listener of [...this.listeners]) call(listener)
  }
}
