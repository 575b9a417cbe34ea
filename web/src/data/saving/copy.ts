import type { ChangeSet } from '@codemirror/state'
import type { Note, TextVersion } from '@/api/gen/note'
import { TextClient, type UnsentEdit } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'
import { changeBetween, stringOf, textOf } from '@/lib/merging/text'
import type { FieldEdits } from './fields'

/** How many versions wait in memory. Later ones are fetched. */
const maxHeld = 100

/**
 * One person's copy of a note: the text, the title and the tags, with what they have changed. It takes up the
 * server's versions. While it has unsent edits, those of others wait for the server's response, because only the
 * server can tell whether the two may be merged by characters.
 */
export class Copy {
  /** The newest version of the note that was heard of. */
  latest = 0
  /** The server does not keep the edits since this copy's version, or they do not fit. */
  outdated = false
  /** There is reason to ask whether the server had this copy's text at its version. */
  unverified = false
  /** A later version, which replaces the text once that is verified. */
  newer: Note | undefined
  /**
   * The server does not have this copy's version: its data was recovered to an earlier time. No edit
   * is sent or taken, because both would be applied to another text.
   */
  diverged = false
  /** What the server has in place of a diverged copy. */
  serverNote: Note | undefined
  /** The highest version that a recovery has lost. Its events, and those before, may still arrive. */
  lostUpTo = 0
  /** The server has rejected the edit under way. */
  rejected = false
  /** Since when others' edits may not have arrived; undefined while they do. */
  disconnectedAt: number | undefined
  /** The text has changed other than by typing. `by` is the id of the person who did it. */
  edited: (change: ChangeSet, by: string) => void = () => undefined
  /** The versions that wait for the response to an edit. */
  private held: TextVersion[] = []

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
    return this.diverged || !this.text.isSaved || !this.fields.isSaved
  }

  heard(version: number): void {
    this.latest = Math.max(this.latest, version)
  }

  /** Takes the response to an edit that the server has saved. */
  confirm(versions: TextVersion[]): void {
    const mayMap = !this.text.isLate
    for (const version of versions) this.take(version, mayMap)
    for (const version of this.held.splice(0)) {
      if (version.version > this.text.version) this.take(version)
    }
  }

  /** Whether the unsent edits have missed nothing, as far as this copy has heard. */
  get isCurrent(): boolean {
    return !this.outdated && this.latest <= this.text.version && !this.text.hasMissed
  }

  /** `mayMap`: unsent edits may be mapped over those of others. */
  take(version: TextVersion, mayMap = false): void {
    this.heard(version.version)
    this.compare(version)
    if (this.diverged) return
    if (this.outdated) return // the whole note comes from the server
    if (!mayMap && !this.text.isSaved && !this.text.isOwn(version)) {
      if (this.held.length < maxHeld) this.held.push(version)
      return
    }
    // A version of typed edits leaves title and tags as they are.
    if (version.edits.length && version.edits.every(({ key }) => key)) this.fields.learn({ version: version.version })
    try {
      for (const { change, by } of this.text.receive(version) ?? []) this.edited(change, by)
    } catch (err) {
      if (!(err instanceof RangeError)) throw err
      this.outdated = true // the server's text is another one, perhaps restored from a backup
    }
  }

  /** Notices a version that does not belong to this copy's history. */
  private compare(version: TextVersion): void {
    const { text } = this
    const checksum = version.edits[0]?.baseChecksum
    if (!checksum || this.outdated) return
    if (version.version === text.version + 1 && checksum !== text.checksum) this.diverged = true
    if (version.version <= text.version && !text.hasTaken(version)) this.unverified = true
  }

  /** Whether a note has the text that this copy's unsent edits start from. */
  isBasedOn({ body }: Note): boolean {
    return body === stringOf(this.text.saved) || textOf(body).eq(this.text.saved)
  }

  /** Ends a divergence: continues from the server's note, with these edits of its text. */
  rewind(note: Note, edits: UnsentEdit[] = []): void {
    this.diverged = this.outdated = false
    this.serverNote = this.newer = undefined
    this.lostUpTo = Math.max(this.lostUpTo, this.latest, this.text.version)
    this.latest = note.version
    this.unverified = true // the response says whether versions were missed meanwhile
    this.fields.rewind(note)
    this.replace(new TextClient(note.version, textOf(note.body), edits), note.updatedBy.id)
  }

  /** Makes the note the person's text. */
  restart(note: Note, by = note.updatedBy.id): void {
    this.outdated = false
    this.replace(new TextClient(note.version, textOf(note.body)), by)
  }

  replace(text: TextClient, by: string): void {
    const before = this.text.text
    this.text = text
    this.held = []
    this.rejected = false
    if (!before.eq(text.text)) this.edited(changeBetween(before, text.text), by)
  }
}
