import { ChangeSet, type Text } from '@codemirror/state'
import type { MergedNote, Note, TextVersion } from '@/api/gen/note'
import type { ApiError } from '@/api/problem'
import { randomHex } from '@/api/random'
import { TextClient } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'
import { stringOf, textOf } from '@/lib/merging/text'
import type { Anchor } from '@/lib/merging/words'
import type { Draft, DraftStore } from '../offline/drafts'
import { Copy } from './copy'
import { copyIn, draftOf, empty } from './draft'
import { FieldEdits, type FieldNews, type Fields } from './fields'
import { Pace } from './pace'
import { Requests } from './requests'
import { type Backend, Sender } from './sender'
import { DraftWriter } from './writer'

/** The save state: Saved, Saving…, On this device, not sent yet, Not accepted: copy it. */
export type SaveState = 'saved' | 'saving' | 'local' | 'refused'

export interface SessionListener {
  /** Any property of the session has changed. */
  changed?(): void
  /** The text has changed other than by `type`. `by` is the id of the person who did it. */
  edited?(change: ChangeSet, by: string): void
  /** The server has returned a newer version of the note. */
  confirmed?(note: Note): void
  /** Parts of a late change have become suggestions. */
  conflicted?(merged: MergedNote): void
  /** The server's data was recovered to an earlier time. This note replaces even a higher version. */
  rewound?(note: Note): void
}

export interface SessionOptions {
  userId: string
  tab: string
  /** No other tab opens a draft while this one is open. That takes Web Locks. */
  exclusive: boolean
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

/**
 * One person's edits to one note. Stores them on the device until the server confirms them, sends
 * them, and takes up other people's edits. No text is dropped: the server merges late edits by
 * sentences, and makes suggestions of those that meet others; if it rejects text, that stays as a draft.
 */
export class EditSession {
  private lost = false
  private readonly sender: Sender
  private readonly pace: Pace
  private readonly requests: Requests
  private readonly writer: DraftWriter
  private readonly listeners = new Set<SessionListener>()

  private constructor(
    readonly key: string,
    private readonly options: SessionOptions,
    private readonly copy: Copy,
    draft?: Draft,
    noteId = draft?.noteId,
  ) {
    copy.onEdit = (change, by) => this.emit((l) => l.edited?.(change, by))
    const hooks = {
      confirmed: (note: Note) => this.emit((l) => l.confirmed?.(note)),
      conflicted: (merged: MergedNote) => this.emit((l) => l.conflicted?.(merged)),
      rewound: (note: Note) => this.emit((l) => l.rewound?.(note)),
    }
    this.sender = new Sender(copy, options.backend, hooks, { ...draft, noteId })
    this.writer = new DraftWriter(options.drafts, {
      exclusive: options.exclusive,
      adopted: draft,
      draft: () => (this.unsent ? this.draft() : undefined),
      changed: () => this.notify(),
    })
    this.pace = new Pace(options.now, options.random)
    this.requests = new Requests(this.pace, {
      next: () => (this.lost ? undefined : this.sender.next()),
      rejected: (err) => this.sender.rejected(err),
      changed: () => {
        this.noticeOffline()
        this.writer.soon()
        this.notify()
      },
    })
  }

  /** A session for a note from the server. */
  static of(note: Note, options: SessionOptions): EditSession {
    const text = new TextClient(note.version, textOf(note.body))
    const copy = new Copy(text, new FieldEdits(note, note.version))
    return new EditSession(randomHex(8), options, copy, undefined, note.id)
  }

  /** A session for a new note. Without content, nothing is sent before the first edit. */
  static fresh(options: SessionOptions, content: Content = empty): EditSession {
    const session = new EditSession(randomHex(8), options, new Copy(new TextClient(0, textOf('')), new FieldEdits(empty, 0)))
    session.edit(content)
    if (content.body) session.type(ChangeSet.of({ from: 0, insert: content.body }, 0))
    return session
  }

  /** A session for a draft that another tab has left. That tab may have sent any part of it. */
  static adopt(draft: Draft, options: SessionOptions, key = draft.key): EditSession {
    const session = new EditSession(key, options, copyIn(draft), draft)
    session.sender.seal()
    void session.writer.write()
    session.requests.later()
    return session
  }

  listen(listener: SessionListener): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Undefined until the server has a new note. */
  get id(): string | undefined {
    return this.sender.id
  }

  /** How many requests have succeeded. */
  get accepted(): number {
    return this.requests.accepted
  }

  /** Why the server rejected the text. The next edit tries again, unless the workspace is full. */
  get refusal(): ApiError | undefined {
    return this.sender.error
  }

  /**
   * The server's note if the person's text is based on a version that it has lost or cannot verify. `discard`
   * continues with it.
   */
  get serverNote(): Note | undefined {
    return this.copy.serverNote
  }

  /** Whether the person may choose `merge`: the server cannot verify the base, but has not found it wrong. */
  get canMerge(): boolean {
    return this.copy.isUnverifiable
  }

  /** The person's title, tags and text. */
  get mine(): Content {
    return this.copy.mine
  }

  /** The note as the server has it in `version`; undefined while its title or tags are unknown. */
  get saved(): Content | undefined {
    if (this.copy.isDiverged) return undefined
    return this.copy.fields.version === this.version ? { ...this.copy.fields.base, body: stringOf(this.copy.text.saved) } : undefined
  }

  /** The person's text for the editor. */
  get doc(): Text {
    return this.copy.text.text
  }

  /** The version of the note that the text is based on; 0 for a new note. */
  get version(): number {
    return this.copy.text.version
  }

  /** Whether the server has the person's text; title and tags do not count. */
  get isTextSaved(): boolean {
    return this.copy.text.isSaved
  }

  /** Where a position in a version of the note is in `doc`; undefined if it is not known. */
  locate(version: number, position: number): number | undefined {
    return this.copy.text.locate(version, position)
  }

  /** Where words of a version are in the server's text of `version`; undefined if it is not known. */
  follow(words: Anchor, version: number): Anchor | undefined {
    return this.copy.text.follow(words, version)
  }

  /** Where words of the server's text of `version` are in `doc`. */
  place(words: Anchor): Anchor {
    return this.copy.text.place(words)
  }

  /** Whether there is text that the server does not have. */
  get unsent(): boolean {
    return this.copy.unsent
  }

  get state(): SaveState {
    if (this.refusal || this.serverNote || (this.lost && this.unsent)) return 'refused'
    if (!this.unsent) return 'saved'
    return this.requests.failure || this.requests.ended ? 'local' : 'saving'
  }

  /** The browser cannot store drafts. */
  get deviceFails(): boolean {
    return this.writer.fails
  }

  /** Whether the device has the draft of a closed session. */
  get isStored(): boolean {
    return this.writer.isDone
  }

  /** The person changed the title or the tags. */
  edit({ title = this.copy.fields.mine.title, tags = this.copy.fields.mine.tags }: Partial<Fields>): void {
    if (this.copy.fields.edit({ title, tags })) this.edited()
  }

  /** The person changed the text. The change starts from `doc`. */
  type(change: ChangeSet): void {
    this.copy.text.type(change)
    this.noticeOffline()
    this.edited()
  }

  /**
   * The person changed the text outside of the editor, without the server. It is a late change, so that the
   * server does not mix its letters with those of others.
   */
  amend(change: ChangeSet): void {
    this.type(change)
    if (this.id) this.copy.text.setLate(true)
    this.emit((l) => l.edited?.(change, this.options.userId))
  }

  private edited(): void {
    if (!this.lost) this.sender.edited()
    this.pace.edited()
    this.writer.soon()
    this.requests.later()
    this.notify()
  }

  /** Without a network, edits are late at once. */
  private noticeOffline(): void {
    if (globalThis.navigator?.onLine === false) this.copy.text.setLate(true)
  }

  /** Whether live events arrive. After an interruption, the text is verified: the server may have been recovered. */
  setConnected(connected: boolean, wasInterrupted = true): void {
    this.copy.setConnected(connected, wasInterrupted)
    this.requests.later()
  }

  /** Asks the server whether it still has the version that the text is based on. */
  verify(): void {
    if (!this.id) return
    this.copy.markUnverified()
    this.requests.later()
  }

  /** Whether somebody else has the note open. Then each keystroke is sent at once. */
  setCollaborators(present: boolean): void {
    this.pace.hasCollaborators = present
    this.requests.later()
  }

  /**
   * Takes a version of the note from a live event. Returns whether the session has all versions up
   * to this one; if not, it asks the server.
   */
  hear({ version, title, tags, edits }: News): boolean {
    if (this.copy.mayBeLost(version)) {
      if (version > this.version) this.verify()
      return this.version >= version
    }
    if (!this.copy.isDiverged) this.copy.fields.learn({ version, title, tags })
    if (edits) this.copy.take({ version, edits })
    this.announce(version)
    return this.version >= version
  }

  /** Takes a version of the note that came from the server. A text is verified before it is replaced. */
  remote(note: Note): void {
    const { copy } = this
    if (!this.id || copy.isDiverged) return
    if (note.version < copy.text.oldest || (note.version === this.version && !copy.isBasedOn(note))) this.verify()
    if (note.version <= Math.min(this.version, copy.fields.version)) return
    copy.fields.learn(note)
    if (note.version > this.version && copy.text.isSaved) copy.markUnverified(note)
    this.announce(note.version)
  }

  private announce(version: number): void {
    this.copy.announce(version)
    this.writer.soon()
    this.requests.later()
    this.notify()
  }

  /**
   * Sends unsent changes now. Resolves when the server has responded or cannot be reached; never
   * rejects.
   */
  async flush(): Promise<void> {
    await this.requests.flush()
    await this.writer.write()
  }

  /** Writes unsent changes to the device and sends them now, because the page may close. */
  keep(): void {
    void this.writer.write()
    if (!this.requests.failure) this.requests.now()
  }

  /** Retries now: the network is back, or the person signed in again. */
  retry(): void {
    this.requests.retry()
  }

  /** Sends rejected text once more: the person says that there is room now. */
  retryNow(): void {
    this.sender.unblock()
    this.requests.retry()
    this.notify()
  }

  /** The person agrees that the unsent changes show withheld text to visitors. */
  showWithheld(): void {
    this.sender.showWithheld = true
    this.retryNow()
  }

  /** Sends the unsent changes as a late change, although the server cannot verify their base. */
  merge(): void {
    if (!this.canMerge) return
    this.copy.markOutdated()
    this.requests.later()
    this.notify()
  }

  /** The person can no longer see the note. Unsent changes stay as a draft. */
  lose(): void {
    this.lost = true
    this.requests.later()
    this.writer.soon()
    this.notify()
  }

  /** The person can see the note again. */
  restoreAccess(): void {
    if (!this.lost) return
    this.lost = false
    this.sender.unblock()
    this.requests.later()
    this.notify()
  }

  get isLost(): boolean {
    return this.lost
  }

  /** Deletes the draft: the text was saved elsewhere, or the person wants to delete it. */
  async discard(): Promise<void> {
    this.requests.failure = undefined
    this.sender.discard()
    this.copy.discard(this.options.userId)
    this.requests.later()
    this.notify()
    await this.writer.write()
  }

  /** Stops sending until `retry`, and drops the listeners. Unsent changes stay on the device. */
  close(): void {
    this.requests.stop()
    void this.writer.write()
    this.listeners.clear()
  }

  private draft(): Omit<Draft, 'key'> {
    const { userId, tab, exclusive, now = Date.now } = this.options
    if (!exclusive) this.sender.seal()
    const { id, first, createKey } = this.sender
    return { ...draftOf(this.copy, id), session: this.key, userId, first, createKey, tab, savedAt: now() }
  }

  private notify(): void {
    this.emit((l) => l.changed?.())
  }

  private emit(call: (listener: SessionListener) => void): void {
    for (const listener of [...this.listeners]) call(listener)
  }
}
