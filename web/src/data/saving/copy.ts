import type { ChangeSet } from '@codemirror/state'
import type { Note, TextVersion } from '@/api/gen/note'
import { TextClient, type UnsentEdit } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'
import { changeBetween, stringOf, textOf } from '@/lib/merging/text'
import type { FieldEdits } from './fields'

/** How many versions wait in memory. Later ones are fetched. */
const maxHeld = 100

/** How a copy relates to the server's history. Each kind takes precedence over those before it. */
export type Sync =
  | { kind: 'current' }
  /**
   * There is reason to ask whether the server had this copy's text at its version. If it had, a
   * `newer` note replaces the text.
   */
  | { kind: 'unverified'; newer?: Note }
  /** The server does not keep the edits since this copy's version, or they do not fit. */
  | { kind: 'outdated' }
  /**
   * The copy is outdated, and the server cannot say whether it had its text. Unsent edits are merged only
   * after the history or the person has confirmed their base. `serverNote` is set while the person decides.
   */
  | { kind: 'unverifiable'; serverNote?: Note }
  /**
   * The server's data was recovered to an earlier time, and it has `serverNote` in place of this
   * copy's version. No edit is sent or taken, because both would be applied to another text.
   */
  | { kind: 'diverged'; serverNote?: Note }

/**
 * One person's copy of a note: the text, the title and the tags, with what they have changed. It takes up the
 * server's versions. While it has unsent edits, those of others wait for the server's response, because only the
 * server can tell whether the two may be merged by characters.
 */
export class Copy {
  private status: Sync = { kind: 'current' }
  /** The newest version of the note that the server has announced. */
  private announced = 0
  /** The highest version that a recovery has lost. Its events, and those before, may still arrive. */
  private lostUpTo = 0
  /** Live events do not arrive. */
  private isDisconnected = false
  /** The versions that wait for the response to an edit. */
  private held: TextVersion[] = []
  /** The text has changed other than by typing. `by` is the id of the person who did it. */
  onEdit: (change: ChangeSet, by: string) => void = () => undefined

  constructor(
    public text: TextClient,
    readonly fields: FieldEdits,
  ) {}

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

  get unsent(): boolean {
    return this.isDiverged || !this.text.isSaved || !this.fields.isSaved
  }

  get sync(): Sync {
    return this.status
  }

  get isOutdated(): boolean {
    return this.status.kind === 'outdated' || this.isUnverifiable
  }

  get isUnverifiable(): boolean {
    return this.status.kind === 'unverifiable'
  }

  get isDiverged(): boolean {
    return this.status.kind === 'diverged'
  }

  get serverNote(): Note | undefined {
    if (this.status.kind === 'unverifiable' && !this.text.isSaved) return this.status.serverNote
    return this.status.kind === 'diverged' ? this.status.serverNote : undefined
  }

  get newer(): Note | undefined {
    return this.status.kind === 'unverified' ? this.status.newer : undefined
  }

  markUnverified(newer = this.newer): void {
    if (!this.isOutdated && !this.isDiverged) this.status = { kind: 'unverified', newer }
  }

  /** `before` is `sync` at the start of the request. A reason that has arisen since then remains. */
  markVerified(before: Sync): void {
    if (this.status === before && before.kind === 'unverified') this.status = { kind: 'current' }
  }

  markOutdated(): void {
    if (!this.isDiverged) this.status = { kind: 'outdated' }
  }

  markUnverifiable(serverNote?: Note): void {
    if (!this.isDiverged) this.status = { kind: 'unverifiable', serverNote }
  }

  markDiverged(serverNote = this.serverNote): void {
    this.status = { kind: 'diverged', serverNote }
  }

  get latest(): number {
    return this.announced
  }

  /** The server has this version. */
  announce(version: number): void {
    this.announced = Math.max(this.announced, version)
  }

  /** Whether an event with this version may be from before a recovery. */
  mayBeLost(version: number): boolean {
    return version <= this.lostUpTo
  }

  /** Whether live events arrive. */
  setConnected(connected: boolean, wasInterrupted: boolean): void {
    if (connected && wasInterrupted && this.isDisconnected) this.markUnverified()
    this.isDisconnected = !connected
  }

  /** Takes the response to an edit that the server has saved. */
  confirm(versions: TextVersion[]): void {
    this.catchUp(versions, !this.text.isLate)
    for (const version of this.held.splice(0)) {
      if (version.version > this.text.version) this.take(version)
    }
  }

  /** Takes all versions that the server has after this copy's. */
  catchUp(versions: TextVersion[], mayMap = false): void {
    for (const version of versions) this.take(version, mayMap)
  }

  /** Whether the unsent edits have missed none of the announced versions. */
  get isCurrent(): boolean {
    return !this.isOutdated && this.announced <= this.text.version && !this.text.hasMissed
  }

  /** `mayMap`: unsent edits may be mapped over those of others. */
  take(version: TextVersion, mayMap = false): void {
    this.announce(version.version)
    this.compare(version)
    if (this.isDiverged || this.isOutdated) return // the whole note comes from the server
    if (!mayMap && !this.text.isSaved && !this.text.isOwn(version)) {
      if (this.held.length < maxHeld) this.held.push(version)
      return
    }
    // A version of typed edits leaves title and tags as they are.
    if (version.edits.length && version.edits.every(({ key }) => key)) this.fields.learn({ version: version.version })
    try {
      for (const { change, by } of this.text.receive(version) ?? []) this.onEdit(change, by)
    } catch (err) {
      if (!(err instanceof RangeError)) throw err
      this.markOutdated() // the server's text is another one, perhaps restored from a backup
    }
  }

  /** Notices a version that does not belong to this copy's history. */
  private compare(version: TextVersion): void {
    const { text } = this
    const checksum = version.edits[0]?.baseChecksum
    if (!checksum || this.isOutdated) return
    if (version.version === text.version + 1 && checksum !== text.checksum) this.markDiverged()
    if (version.version <= text.version && !text.hasTaken(version)) this.markUnverified()
  }

  /** Whether a note has the text that this copy's unsent edits start from. */
  isBasedOn({ body }: Pick<Note, 'body'>): boolean {
    return body === stringOf(this.text.saved) || textOf(body).eq(this.text.saved)
  }

  /** Ends a divergence: continues from the server's note, with these edits of its text. */
  rewind(note: Note, edits: UnsentEdit[] = []): void {
    this.status = { kind: 'unverified' } // the response says whether versions were missed meanwhile
    this.lostUpTo = Math.max(this.lostUpTo, this.announced, this.text.version)
    this.announced = note.version
    this.fields.rewind(note)
    this.replace(new TextClient(note.version, textOf(note.body), edits), note.updatedBy.id)
  }

  /** Makes the note the person's text. */
  restart(note: Note, by = note.updatedBy.id): void {
    if (this.isOutdated) this.status = { kind: 'current' }
    this.replace(new TextClient(note.version, textOf(note.body)), by)
  }

  /** Drops all unsent changes. */
  discard(by: string): void {
    this.fields.discard()
    if (this.serverNote) return this.rewind(this.serverNote)
    if (this.isDiverged) this.status = { kind: 'current' }
    this.replace(new TextClient(this.text.version, this.text.saved), by)
  }

  private replace(text: TextClient, by: string): void {
    const before = this.text.text
    this.text = text
    this.held = []
    if (!before.eq(text.text)) this.onEdit(changeBetween(before, text.text), by)
  }
}
