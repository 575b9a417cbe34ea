import type { ChangeSet } from '@codemirror/state'
import type { Note, TextVersion } from '@/api/gen/note'
import { TextClient } from '../merging/client'
import { type Content, mergeText } from '../merging/merge'
import { changeBetween, stringOf, textOf } from '../merging/text'
import { type Conflict, Proposal } from './conflict'
import type { FieldEdits } from './fields'

/**
 * One person's copy of a note: the text, the title and the tags, with what they have changed. It takes up the
 * server's versions. If their edits are not known, the texts are merged, and there is a conflict if a person
 * must decide.
 */
export class Copy {
  conflict: Conflict | undefined
  /** The newest version of the note that was heard of. */
  latest = 0
  /** The server does not keep the edits since this copy's version, or they do not fit. */
  outdated = false
  /** The server has rejected the edit under way. */
  rejected = false
  /** The text has changed other than by typing. `by` is the id of the person who did it. */
  edited: (change: ChangeSet, by: string) => void = () => undefined

  constructor(
    public text: TextClient,
    readonly fields: FieldEdits,
    public proposal = new Proposal(),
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
    return !this.text.isSaved || !this.fields.isSaved
  }

  heard(version: number): void {
    this.latest = Math.max(this.latest, version)
  }

  take(version: TextVersion): void {
    this.heard(version.version)
    if (this.outdated) return // the note is loaded again
    // A version of typed edits leaves title and tags as they are.
    if (version.edits.length && version.edits.every(({ key }) => key)) this.fields.learn({ version: version.version })
    try {
      for (const { change, by } of this.text.receive(version) ?? []) this.edited(change, by)
    } catch (err) {
      if (!(err instanceof RangeError)) throw err
      this.outdated = true // the server's text is another one, perhaps restored from a backup
    }
  }

  /** Merges this person's text with a version whose edits are not known. */
  merge(note: Note): void {
    const [base, mine, theirs] = [this.text.saved, this.text.text, textOf(note.body)].map(stringOf) as [string, string, string]
    const merged = mergeText(base, mine, theirs)
    if (merged.conflicts) this.compare({ ...this.fields.base, body: base }, note)
    else this.restart(note, merged.text)
  }

  compare(base: Content, theirs: Note): void {
    this.conflict = this.proposal.of(base, theirs, this.mine)
  }

  endConflict(): void {
    this.conflict = undefined
    this.proposal = new Proposal()
  }

  /** Makes the note the base and `body` the person's text. */
  restart(note: Note, body: string): void {
    const text = new TextClient(note.version, textOf(note.body))
    const wanted = textOf(body)
    if (!wanted.eq(text.text)) text.type(changeBetween(text.text, wanted))
    this.replace(text, note.updatedBy.id)
  }

  replace(text: TextClient, by: string): void {
    const before = this.text.text
    this.text = text
    this.rejected = false
    if (!before.eq(text.text)) this.edited(changeBetween(before, text.text), by)
  }
}
