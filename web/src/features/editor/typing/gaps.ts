// The cursor passes the gap between two blocks.
import { EditorSelection, EditorState, type Extension } from '@codemirror/state'
import { type Command, keymap } from '@codemirror/view'
import { placeAt } from '../marks/cursor'
import { isGap } from '../marks/gaps'
import { prefixAt } from '../marks/read'

/** Between two blocks without text, such as a table and code, Enter cannot begin a paragraph. So the cursor stops. */
function isPassed(state: EditorState, at: number): boolean {
  const line = state.doc.lineAt(at)
  return isGap(state, line) && [line.from - 1, line.to + 1].some((side) => prefixAt(state, side).block === 'text')
}

function beyondGaps(state: EditorState, at: number, direction: 1 | -1): number {
  if (!isPassed(state, at)) return at
  const { from, to } = state.doc.lineAt(at)
  const next = placeAt(state, direction > 0 ? to + 1 : from - 1, direction)
  return Math.sign(next - at) === direction ? beyondGaps(state, next, direction) : at
}

/** A click in a gap means the end of the block above. */
const filter = EditorState.transactionFilter.of((tr) => {
  const { startState: state, selection } = tr
  if (!selection || tr.docChanged || !tr.isUserEvent('select') || tr.isUserEvent('select.search')) return tr
  const { anchor, head, empty, goalColumn } = selection.main
  const isForward = !tr.isUserEvent('select.pointer') && head > state.selection.main.head
  const place = beyondGaps(state, head, isForward ? 1 : -1)
  if (place === head) return tr
  const range = EditorSelection.range(empty ? place : anchor, place, goalColumn)
  return [tr, { selection: EditorSelection.create([range]) }]
})

/** ↑ and ↓ keep their column across a gap. */
const cross =
  (down: boolean, extend = false): Command =>
  (view) => {
    const { state } = view
    const { main } = state.selection
    const beside = state.doc.lineAt(main.head)[down ? 'to' : 'from'] + (down ? 1 : -1)
    if ((!main.empty && !extend) || beside < 0 || beside > state.doc.length || !isPassed(state, beside)) return false
    const inGap = view.moveVertically(main, down)
    if (!isPassed(state, inGap.head)) return false
    const next = view.moveVertically(inGap, down)
    const range = extend ? EditorSelection.range(main.anchor, next.head, next.goalColumn) : next
    view.dispatch({ selection: EditorSelection.create([range]), scrollIntoView: true, userEvent: 'select' })
    return true
  }

export const passGaps: Extension = [
  filter,
  keymap.of([
    { key: 'ArrowUp', run: cross(false), shift: cross(false, true) },
    { key: 'ArrowDown', run: cross(true), shift: cross(true, true) },
  ]),
]
