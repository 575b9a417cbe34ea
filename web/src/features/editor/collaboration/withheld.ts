// What public links leave out of a note stays left out, unless the person agrees.
import { type ChangeSet, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { endsSection, hiddenParts, publishedBy } from './published'

/** The text that a transaction inserts before the cursor. */
function typedBy({ startState, changes, newDoc, newSelection }: Transaction): string {
  return newDoc.sliceString(changes.mapPos(startState.selection.main.from, -1), newSelection.main.head)
}

interface GuardOptions {
  view(): EditorView | undefined
  /** It is also called when the cursor comes to withheld text, so that the answer is usually there at once. */
  isPublic(): boolean | Promise<boolean>
  /** Without words, it is about those that the person will type. */
  ask(words: string): void
}

/** An edit that waits for the answer whether the note is public. */
interface Waiting {
  tr: Transaction
  /** The edit after those that colleagues have made meanwhile. */
  changes: ChangeSet
  cursor: number
  /** What the person has typed meanwhile. */
  typed: string
}

/** Holds back this person's edits, also undo, that would publish withheld words. */
export class WithheldGuard {
  private held: Transaction | undefined
  private agreedWords: string | undefined
  private waiting: Waiting | undefined
  private isReleasing = false

  constructor(private readonly options: GuardOptions) {}

  readonly allows = (tr: Transaction): boolean => {
    if (this.isReleasing) return true
    if (this.waiting && tr.docChanged) return this.follow(this.waiting, tr)
    if (tr.annotation(Transaction.remote)) return true
    const words = tr.docChanged ? publishedBy(tr) : ''
    if (words || endsSection(tr)) return this.mayPublish(tr, words)
    const head = tr.newSelection.main.from
    const isMoved = tr.docChanged || tr.selection
    if (isMoved && hiddenParts(tr.startState).some(({ from, to }) => from <= head && head <= to)) {
      void this.options.isPublic()
    }
    return true
  }

  private mayPublish(tr: Transaction, words: string): boolean {
    const isAgreed = words === this.agreedWords
    this.agreedWords = undefined
    const isPublic = !isAgreed && this.options.isPublic()
    if (isPublic === false) return true
    this.held = tr
    if (isPublic === true) {
      this.options.ask(words)
      return false
    }
    const waiting = (this.waiting = { tr, changes: tr.changes, cursor: tr.newSelection.main.head, typed: '' })
    void isPublic.then((isShown) => {
      this.waiting = undefined
      if (isShown) this.options.ask(words)
      else this.release(waiting)
    })
    return false
  }

  private follow(waiting: Waiting, tr: Transaction): boolean {
    if (!tr.annotation(Transaction.remote)) {
      waiting.typed += typedBy(tr)
      return false
    }
    waiting.cursor = tr.changes.map(waiting.changes, true).mapPos(waiting.cursor)
    waiting.changes = waiting.changes.map(tr.changes)
    return true
  }

  private release({ tr, changes, cursor, typed }: Waiting): void {
    const view = this.options.view()
    if (view?.state.doc.length !== changes.length) return // it has been closed
    this.isReleasing = true
    try {
      if (tr.startState === view.state) view.dispatch(tr)
      else view.dispatch({ changes, selection: { anchor: cursor }, filter: false, userEvent: 'input' })
      if (typed) view.dispatch(view.state.replaceSelection(typed), { userEvent: 'input.type' })
    } finally {
      this.isReleasing = false
    }
  }

  /** Makes the edit. Returns false if a colleague has changed the text meanwhile, and the person must repeat it. */
  agree(view: EditorView): boolean {
    const { held } = this
    this.agreedWords = held && publishedBy(held)
    if (held?.startState.doc !== view.state.doc) return false
    view.dispatch({ changes: held.changes, selection: held.newSelection, filter: false, userEvent: 'input' })
    return true
  }
}
