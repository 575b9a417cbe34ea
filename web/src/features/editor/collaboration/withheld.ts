// What public links leave out of a note stays left out, unless the person agrees.
import { type ChangeDesc, type EditorState, type Text, Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { findViews } from '@/lib/markdown/view'
import type { Range } from '@/lib/markdown/withheld'
import { isWithheld, isWithheldWith, withheldParts } from '../marks/withheld'

const viewsOfText = new WeakMap<Text, Range[]>()

/** The withheld sections of a text, and then the settings of its views. */
function hiddenParts(state: EditorState, doc = state.doc): Range[] {
  if (!viewsOfText.has(doc)) viewsOfText.set(doc, findViews(doc.toString()))
  const sections = withheldParts(state, doc)
  const views = viewsOfText.get(doc)!.filter(({ from }) => from >= (sections.at(-1)?.to ?? 0))
  return [...sections, ...views.map(({ from, to }) => ({ from: doc.lineAt(from).to, to }))]
}

/** The withheld words that a transaction would show to visitors. */
export function publishedBy({ startState, changes, newDoc }: Transaction): string {
  const kept = hiddenParts(startState).flatMap((part) => keptOf(part, changes))
  if (!kept.length) return ''
  const after = hiddenParts(startState, newDoc)
  const starts = [0, ...after.map(({ to }) => to)]
  const shown = starts.map((from, index) => ({ from, to: after[index]?.from ?? newDoc.length }))
  const common = (a: Range, b: Range) => newDoc.sliceString(Math.max(a.from, b.from), Math.min(a.to, b.to))
  const text = kept.flatMap((part) => shown.map((range) => common(part, range))).join('')
  return /[\p{L}\p{N}]/u.test(text) ? text.replace(/^[-`~]+$/gm, '').trim() : ''
}

/** Whether it is Enter in an empty line, and ends a section that has no closing line. Visitors see what follows. */
function endsSection(tr: Transaction): boolean {
  const { startState: state } = tr
  const at = state.selection.main.head
  if (!tr.isUserEvent('input.newline') || state.doc.lineAt(at).text.trim()) return false
  return isWithheldWith(state, at, 'x') && !isWithheldWith(tr.state, tr.newSelection.main.head, 'x')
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

interface GuardOptions {
  mayBePublic(): boolean
  /** The cursor is in a withheld section, whose end by a second Enter only the page can notice. */
  prepare(): void
  /** Without words, it is about those that the person will type. */
  ask(words: string): void
}

/** Holds back this person's edits, also undo, that would publish withheld words. */
export class WithheldGuard {
  private held: Transaction | undefined
  private agreedWords: string | undefined

  constructor(private readonly options: GuardOptions) {}

  readonly allows = (tr: Transaction): boolean => {
    if (tr.annotation(Transaction.remote)) return true
    const { startState: state } = tr
    const head = (tr.docChanged ? state.selection : tr.newSelection).main.from
    if (isWithheld(state, head)) this.options.prepare()
    if (!tr.docChanged || !this.options.mayBePublic()) return true
    const words = publishedBy(tr)
    if (!words && !endsSection(tr)) return true
    const isAgreed = words === this.agreedWords
    this.agreedWords = undefined
    if (isAgreed) return true
    this.held = tr
    this.options.ask(words)
    return false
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
