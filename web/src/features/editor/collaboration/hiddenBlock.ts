import { ChangeSet, type ChangeSpec, EditorState, Prec, type Text, Transaction } from '@codemirror/state'
import { blockIn, fourthDash } from '@/lib/markdown/frontMatter'

/**
 * Translates between a note's text and the editor's. In Write, the editor does not have the block of
 * properties at all, so no gesture can join or delete it.
 */
export class HiddenBlock {
  /** The length of what the editor lacks. */
  private length: number

  constructor(
    private note: Text,
    private hides: boolean,
  ) {
    this.length = this.measure()
  }

  get text(): Text {
    return this.length ? this.note.slice(this.length) : this.note
  }

  /** What the editor lacks, with the line break that typing adds. */
  readonly above = (): string => this.note.sliceString(0, this.length).replace(/(?<=[^\n])$/, '\n')

  positionInNote = (position: number): number => position + this.length
  positionInEditor = (position: number): number => Math.max(0, position - this.length)

  /** Lines count from 0. */
  lineInEditor = (line: number): number => Math.max(0, line - this.note.lineAt(this.length).number + 1)

  /** Keeps what the person types from becoming a block, in the same step of undo. It is the last filter to run. */
  readonly filter = Prec.highest(
    EditorState.transactionFilter.of((tr) => {
      const isTyped = tr.docChanged && !tr.annotation(Transaction.remote)
      const changes = isTyped && this.repairOf(tr.newDoc)
      return changes ? [tr, { changes, sequential: true }] : tr
    }),
  )

  /**
   * Returns the note's change for one of the editor. Undo and concurrent edits get past `filter`, so the change may
   * include a `repair`, which the editor must make, too.
   */
  typed(change: ChangeSet): { change: ChangeSet; repair?: ChangeSet } {
    const { length, note } = this
    const lacksBreak = length > 0 && note.sliceString(length - 1, length) !== '\n'
    const parts: ChangeSpec[] = lacksBreak ? [{ from: length, insert: '\n' }] : []
    change.iterChanges((from, to, _from, _to, insert) => parts.push({ from: from + length, to: to + length, insert }))
    const moved = length ? ChangeSet.of(parts, note.length) : change
    this.note = moved.apply(note)
    if (lacksBreak) this.length++
    const repair = this.repairOf(this.note)
    if (!repair) return { change: moved }
    this.note = repair.apply(this.note)
    return { change: moved.compose(repair), repair }
  }

  /** Returns the editor's change for one of the note. It is empty if only properties have changed. */
  edited(change: ChangeSet): ChangeSet {
    const { length, note } = this
    this.note = change.apply(note)
    this.length = this.measure()
    if (!length && !this.length) return change
    const show = ChangeSet.of({ from: 0, insert: note.slice(0, length) }, note.length - length)
    return show.compose(change).compose(ChangeSet.of({ from: 0, to: this.length }, this.note.length))
  }

  /** Returns the editor's change for a switch between Write and Markdown. */
  setHides(hides: boolean): ChangeSet {
    this.hides = hides
    return this.edited(ChangeSet.empty(this.note.length))
  }

  /** If typing has made a text begin with a block, its first rule gets a fourth dash. */
  private repairOf(typed: Text): ChangeSet | undefined {
    const isNewBlock = this.hides && !this.length && blockIn(typed).text
    return isNewBlock ? ChangeSet.of({ from: 0, insert: fourthDash }, typed.length) : undefined
  }

  private measure(): number {
    return this.hides ? blockIn(this.note).text.length : 0
  }
}
