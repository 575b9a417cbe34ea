import type { ChangeSpec, EditorState, Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { addressesIn } from '@/lib/markdown/text'
import { nodeAround } from '../marks/blocks'
import { readMarks } from '../marks/read'
import type { Span } from '../marks/span'
import { VisibleText } from '../marks/visible'
import { andThen, change, type Edit, type Repair, writesMarkdown } from './edit'
import { typing } from './typing'

const www = /(?<=^|[\s(*\p{Pi}"„])www(?:\.[\p{L}\d-]+){2,}(?:\/[\p{L}\w./?=&#%~-]*[\p{L}\d/]|\/)?/u
const withoutScheme = new RegExp(String.raw`${www.source}(?=[.,;:!?)*\p{Pi}\p{Pf}"]*(?:\s|$))`, 'giu')

/** Links the addresses that a reader would cut or miss, in the words that touch a range. */
export function addressLinks(state: EditorState, range: Span): ChangeSpec[] {
  const [first, last] = [state.doc.lineAt(range.from), state.doc.lineAt(range.to)]
  const visible = new VisibleText(state, {
    from: first.from + first.text.slice(0, range.from - first.from).lastIndexOf(' ') + 1,
    to: range.to + state.sliceDoc(range.to, last.to).search(/ |$/),
  })
  const found = [...addressesIn(visible.text), ...visible.text.matchAll(withoutScheme)]
  return found.flatMap(({ 0: address, index }): ChangeSpec[] => {
    const { from, to } = visible.sourceOf(index, index + address.length)
    const hasMarks = state.sliceDoc(from, to).replaceAll('\\', '') !== address
    const isLinked = (nodeAround(state, from, /^URL$/, 1)?.to ?? 0) >= to
    if (hasMarks || isLinked || nodeAround(state, from, /Code|Link|Image|Formula/, 1)) return []
    if (/^http/i.test(address)) return [{ from, to, insert: `<${address}>` }]
    return [
      { from, insert: '[' },
      { from: to, insert: `](https://${address})` },
    ]
  })
}

/** A space or Enter behind an address makes it a link. */
export function linkAddress(state: EditorState, { from, insert, gesture }: Edit): Repair | undefined {
  const endsWord = (gesture === 'type' && insert === ' ') || gesture === 'newline'
  if (!endsWord || !state.field(typing).justTyped || /[^\s*]/.test(state.sliceDoc(from, from + 1))) return undefined
  const links = addressLinks(state, { from, to: from })
  return links.length ? change(state, links, from) : undefined
}

/** So does leaving the address: by moving the cursor, or the focus within the page. */
export const linkOnLeaving: Extension = [
  EditorView.updateListener.of(({ view, startState, state, docChanged }) => {
    if (!docChanged && state.selection.main.head !== startState.selection.main.head) linkAtCursor(view, startState)
  }),
  EditorView.domEventObservers({ blur: (_, view) => void (document.hasFocus() && linkAtCursor(view)) }),
]

/** Links the address that was just typed before the cursor, if there is one. */
export function linkAtCursor(view: EditorView, state = view.state): void {
  const { head } = state.selection.main
  const link = linkAddress(state, { from: head, to: head, insert: '', gesture: 'newline' })
  if (link) view.dispatch({ changes: link.changes, userEvent: 'input.format', annotations: writesMarkdown })
}

/** An edit of such an address ends its link, which would still lead to the old one. */
export function unlinkAddress(state: EditorState, { from }: Edit, repair: Repair): Repair {
  if (!state.doc.lineAt(from).text.includes('](https://www.')) return repair
  const link = readMarks(state, from).pairs.find(({ open, close }) => open.from <= from && from < close.to)
  const words = link ? state.sliceDoc(link.open.to, link.close.from) : ''
  const closing = `](https://${words})`
  if (!link || state.sliceDoc(link.close.from, link.close.to) !== closing) return repair
  return andThen(state, repair, (next, cursor) => {
    const start = repair.changes.mapPos(link.open.from, 1)
    const edited = readMarks(next, start).pairs.find(({ open }) => open.from === start)
    if (!edited || next.sliceDoc(edited.close.from, edited.close.to) !== closing) return undefined
    const isSame = next.sliceDoc(edited.open.to, edited.close.from) === words
    return isSame ? undefined : change(next, [edited.open, edited.close], cursor)
  })
}
