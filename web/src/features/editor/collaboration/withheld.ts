// What public links leave out of a note stays left out, unless the person agrees.
import { type ChangeDesc, type EditorState, Facet, type Text, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { mayWithhold, type Range, withheldIn } from '@/lib/markdown/withheld'

/** Returns the beginning of the note that the editor does not have. */
export const textAbove = Facet.define<() => string, () => string>({ combine: ([first]) => first ?? (() => '') })

/** The withheld parts of a text of this editor. */
export function withheldParts(state: EditorState, doc: Text = state.doc): Range[] {
  const above = state.facet(textAbove)()
  if (!above && !mayWithhold(doc.sliceString(0, 200))) return []
  const inEditor = (at: number) => Math.max(0, at - above.length)
  return withheldIn(above + doc.toString())
    .map(({ from, to }) => ({ from: inEditor(from), to: inEditor(to) }))
    .filter(({ to }) => to > 0)
}

/** The withheld words that a transaction would show to visitors. */
export function publishedBy({ startState, changes, newDoc }: Transaction): string {
  const kept = withheldParts(startState).flatMap((part) => keptOf(part, changes))
  if (!kept.length) return ''
  const after = withheldParts(startState, newDoc)
  const starts = [0, ...after.map(({ to }) => to)]
  const shown = starts.map((from, index) => ({ from, to: after[index]?.from ?? newDoc.length }))
  const common = (a: Range, b: Range) => newDoc.sliceString(Math.max(a.from, b.from), Math.min(a.to, b.to))
  const text = kept.flatMap((part) => shown.map((range) => common(part, range))).join('')
  return /[\p{L}\p{N}]/u.test(text) ? text.replace(/^-+$/gm, '').trim() : ''
}

/** Where the unchanged pieces of a range are after a change. */
function keptOf({ from, to }: Range, changes: ChangeDesc): Range[] {
  const pieces: Range[] = []
  changes.iterGaps((before, after, length) => {
    const [start, end] = [Math.max(from, before), Math.min(to, before + length)]
    if (start < end) pieces.push({ from: start - before + after, to: end - before + after })
  })
  return pieces
}

/** Holds back this person's edits, also undo, that would publish withheld words. */
export class WithheldGuard {
  private held: Transaction | undefined
  private isAgreed = false

  constructor(
    private readonly mayBePublic: () => boolean,
    private readonly ask: (words: string) => void,
  ) {}

  readonly allows = (tr: Transaction): boolean => {
    const words = tr.docChanged && !tr.annotation(Transaction.remote) && publishedBy(tr)
    if (!words || !this.mayBePublic()) return true
    if (this.isAgreed) {
      this.isAgreed = false
      return true
    }
    this.held = tr
    this.ask(words)
    return false
  }

  /** Makes the edit. If a colleague has changed the text meanwhile, the person repeats it. */
  agree(view: EditorView): void {
    this.isAgreed = true
    if (this.held?.startState.doc !== view.state.doc) return
    view.dispatch({ changes: this.held.changes, selection: this.held.newSelection, filter: false, userEvent: 'input' })
  }
}
