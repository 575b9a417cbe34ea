// Finds what an edit would show to the visitors of a public note.
import type { ChangeDesc, EditorState, Text, Transaction } from '@codemirror/state'
import { findViews } from '@/lib/markdown/view'
import type { Range } from '@/lib/markdown/withheld'
import { isWithheldWith, withheldParts } from '../marks/withheld'

const viewsOfText = new WeakMap<Text, Range[]>()

/** The withheld sections of a text, and then the settings of its views. */
export function hiddenParts(state: EditorState, doc = state.doc): Range[] {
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
export function endsSection(tr: Transaction): boolean {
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
