import type { Changes, LateChange, MergedNote, NewEdit, Note, NoteChange } from '@/api/gen/note'
import type { Origin } from '@/api/notes'
import { ApiError } from '@/api/problem'
import { randomHex } from '@/api/random'
import type { Content } from '@/lib/merging/merge'
import { textOf } from '@/lib/merging/text'
import type { Draft } from '../offline/drafts'
import type { Copy } from './copy'
import { plain } from './draft'
import type { Task } from './requests'

/** The part of the notes API that a session uses. */
export interface Backend {
  create(content: Content, key: string): Promise<Note>
  read(id: string): Promise<Note>
  /** Changes title and tags. */
  change(id: string, version: number, change: NoteChange): Promise<Note>
  /** Changes the text. Rejects with `edit-late` if the edit must be merged by sentences. */
  type(id: string, edit: NewEdit, origin: Origin): Promise<Changes>
  /** Merges late edits by sentences. */
  merge(id: string, late: LateChange, typedAt: number): Promise<MergedNote>
  /** The versions after this one. */
  changes(id: string, since: number, checksum: string): Promise<Changes>
  /** The present version. Like `type` and `changes`, it rejects if the given one had another text. */
  verify(id: string, version: number, checksum: string): Promise<Pick<Changes, 'version'>>
}

interface Hooks {
  /** Writes the draft to the device. */
  keep(): Promise<void>
  /** The server has returned a newer version of the note. */
  confirmed(note: Note): void
  /** Parts of a late change have become suggestions. */
  conflicted(merged: MergedNote): void
  /** The server has this note in place of the copy's version. */
  rewound(note: Note): void
}

/** Knows which request a copy needs next, and what its answer means. */
export class Sender {
  id: string | undefined
  /** Why the server rejected the text. */
  refusal: ApiError | undefined
  /** What a new note was first sent with. A repetition must have the same content and key. */
  first: Content | undefined
  createKey: string
  /** The note was loaded again and no edit has been accepted since. */
  private reloaded = false
  /** The length of the text that was rejected. */
  private refused = 0

  constructor(
    private readonly copy: Copy,
    private readonly backend: Backend,
    private readonly hooks: Hooks,
    draft?: Draft,
  ) {
    this.id = draft?.noteId
    this.first = draft?.first
    this.createKey = draft?.createKey ?? randomHex(16)
  }

  next(): Task | undefined {
    const { unsent, outdated, latest, text } = this.copy
    const mayWrite = !this.refusal && unsent
    if (!this.id) return mayWrite ? { kind: 'fields', run: () => this.create() } : undefined
    if (this.copy.diverged) {
      return this.copy.serverNote || this.refusal ? undefined : { kind: 'news', run: () => this.compare() }
    }
    if (outdated && text.isSaved) return { kind: 'news', run: () => this.reload() }
    if (outdated || text.isLate || (this.copy.rejected && !text.isSaved)) {
      return mayWrite ? { kind: text.isMerging ? 'merge' : 'text', run: () => this.sendLate() } : undefined
    }
    if (mayWrite && !text.isSaved) return { kind: 'text', run: () => this.sendText() }
    if (this.copy.newer) return { kind: 'news', run: () => this.verify() }
    if (latest > text.version) return { kind: 'news', run: () => this.catchUp() }
    if (this.copy.unverified) return { kind: 'news', run: () => this.verify() }
    return mayWrite ? { kind: 'fields', run: () => this.sendFields() } : undefined
  }

  rejected(err: ApiError): void {
    if (err.code === 'text-differs') {
      this.copy.diverged = true
      return
    }
    if (!this.copy.outdated && (['changes-gone', 'invalid-since'].includes(err.code) || (err.code === 'change-invalid' && !this.reloaded))) {
      this.copy.outdated = true
      return
    }
    this.refusal = err
    this.refused = this.copy.text.text.length
    this.copy.rejected = !this.copy.text.isSaved
    // The same idempotency key must not be used for different text.
    this.first = undefined
    if (!this.id) this.createKey = randomHex(16)
  }

  /** Whether the last rejection holds for the present text, too. Shorter text may be accepted. */
  get hasNoRoom(): boolean {
    if (!this.refusal) return false
    if (['storage-limit-reached', 'body-too-long', 'http-413'].includes(this.refusal.code)) return this.copy.text.text.length >= this.refused
    return this.refusal.full
  }

  private async create(): Promise<void> {
    if (!this.first) {
      this.copy.text.regroup()
      this.copy.text.request()
      this.first = plain(this.copy.mine)
    }
    const { first } = this
    this.copy.fields.request(first)
    try {
      await this.hooks.keep()
      const note = await this.backend.create(first, this.createKey)
      this.id = note.id
      this.first = undefined
      this.copy.fields.answered(note)
      this.copy.text.created(note.version, first.body !== '')
      this.copy.outdated = !textOf(note.body).eq(this.copy.text.saved) // it was created earlier, and has changed since
      this.hooks.confirmed(note)
    } catch (err) {
      this.copy.fields.failed()
      throw err
    }
  }

  private async sendText(): Promise<void> {
    const { copy } = this
    const { text } = copy
    const edit = text.request()!
    copy.unverified = false // this request verifies the text
    try {
      const { versions } = await this.backend.type(this.id!, edit, text.origin)
      copy.confirm(versions)
    } catch (err) {
      if (!(err instanceof ApiError) || err.code !== 'edit-late') throw err
      if (copy.text === text && !text.isSaved && !copy.diverged) await this.merge()
      return
    }
    if (copy.isCurrent) text.setLate(false)
    copy.disconnectedAt &&= Date.now()
    this.reloaded = false
  }

  /** Sends old or rejected edits. If nobody else has edited the text meanwhile, they are sent like any others. */
  private async sendLate(): Promise<void> {
    const { copy } = this
    const { text } = copy
    const versions = copy.outdated ? [] : this.learn(await this.changes())
    if (copy.text !== text || copy.diverged) return
    // The server may have stored an edit before it rejected its repetition.
    const keys = new Set(text.unsent.map(({ key }) => key))
    if (copy.rejected && !versions.some(({ edits }) => edits.some(({ key }) => keys.has(key)))) text.regroup()
    copy.rejected = false
    if (text.isSaved) return
    if (!copy.isCurrent) return this.merge()
    text.setLate(false)
    await this.sendText()
  }

  private async merge(): Promise<void> {
    const { copy } = this
    const { text } = copy
    const late = text.lateChange()
    const merged = await this.backend.merge(this.id!, late, text.origin.typedAt)
    const { note } = merged
    this.reloaded = true
    copy.fields.learn(note)
    copy.heard(note.version)
    // What was typed meanwhile is late, too.
    const { key } = late.edits.at(-1)!
    if (text.continuesAfter(key)) text.join(key)
    else if (copy.text === text) copy.restart(note, merged.other?.id)
    this.hooks.confirmed(note)
    if (merged.conflicts.length) this.hooks.conflicted(merged)
  }

  private async catchUp(): Promise<void> {
    const { latest } = this.copy
    const changes = await this.changes()
    this.learn(changes)
    if (changes.version < latest) this.copy.diverged = true // the server has lost a version that it had announced
  }

  private changes(): Promise<Changes> {
    const { version, checksum } = this.copy.text
    return this.backend.changes(this.id!, version, checksum)
  }

  private async verify(): Promise<void> {
    const { copy } = this
    copy.unverified = false // a new reason may arise during the request
    const present = await this.presentVersion().catch((err: unknown) => {
      copy.unverified = true
      throw err
    })
    const { newer, text } = copy
    copy.newer = undefined
    copy.heard(present)
    if (!newer || copy.diverged || !text.isSaved) return
    if (newer.version > text.version && newer.version <= present) copy.restart(newer)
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
    else copy.serverNote = note
    this.hooks.rewound(note)
  }

  private async sendFields(): Promise<void> {
    const version = this.copy.fields.version
    const change = this.copy.fields.request()
    try {
      const note = await this.backend.change(this.id!, version, change)
      this.copy.fields.answered(note)
      this.copy.take({ version: note.version, edits: [] })
      this.hooks.confirmed(note)
    } catch (err) {
      this.copy.fields.failed()
      if (!(err instanceof ApiError) || err.status !== 412 || !err.current) throw err
      // Somebody has typed or changed the title meanwhile. The next attempt follows at once.
      this.copy.fields.learn(err.current)
      this.copy.heard(err.current.version)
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

  private learn({ versions }: Changes): Changes['versions'] {
    versions.forEach((version) => this.copy.take(version))
    this.copy.disconnectedAt &&= Date.now()
    return versions
  }
}
