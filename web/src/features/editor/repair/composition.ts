// Input methods and the keyboards of phones compose text. A repair would break the composition off, so
// it waits for the end.
import { type ChangeSet, type EditorState, StateField, type Transaction } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { marksOfPairs } from '../marks/cursor'
import { readMarks } from '../marks/read'
import { covers, isInside } from '../marks/span'
import { editsOf } from './edit'
import { repair } from './repair'
import { remember, setTyping, typing } from './typing'

interface Composition {
  start: EditorState
  changes: ChangeSet
}

/** What an input method has changed since its composition began. */
export const composition: StateField<Composition | undefined> = StateField.define<Composition | undefined>({
  create: () => undefined,
  update(value, tr) {
    if (tr.effects.some((effect) => effect.is(setTyping))) return undefined
    if (!tr.docChanged) return value
    if (!isComposing(tr)) return undefined
    return { start: value?.start ?? tr.startState, changes: value?.changes.compose(tr.changes) ?? tr.changes }
  },
})

/** The key that ends a composition may arrive before its repair. On Android, Backspace arrives as a key within it. */
export function isComposing(tr: Transaction): boolean {
  const composed = tr.startState.field(composition)
  if (!composed) return tr.isUserEvent('input.type.compose')
  if (!tr.isUserEvent('delete.backward')) return tr.isUserEvent('input.type')
  const { head } = tr.startState.selection.main
  return editsOf(composed.changes, 'type').some(({ from, insert }) => from < head && head <= from + insert.length)
}

/** Repairs a finished composition as one edit. */
export function finishComposition(view: EditorView): void {
  const composed = view.state.field(composition, false)
  if (!composed || view.composing) return
  const { start, changes } = composed
  const edits = editsOf(changes, 'type')
  const from = edits[0]?.from ?? 0
  const to = edits.at(-1)?.to ?? 0
  const insert = view.state.sliceDoc(from, edits.length ? changes.mapPos(to, 1) : 0)
  const result =
    from < to || insert ? repair(start, { from, to, insert, gesture: insert ? 'type' : 'delete' }) : undefined
  const hasLeft = !covers({ from, to: from + insert.length }, view.state.selection.main)
  const effects = result && !hasLeft ? remember(result, !!insert) : setTyping.of(result ? {} : start.field(typing))
  if (!result || result.changes.apply(start.doc).eq(view.state.doc)) return view.dispatch({ effects })
  view.dispatch({
    changes: changes.invert(start.doc).compose(result.changes),
    selection: hasLeft ? undefined : { anchor: result.cursor },
    effects,
    userEvent: 'input.type.compose',
    filter: false,
  })
}

/** Deletes selected marks and adds a line beside a wall first: drawing them again would end the composition. */
export function prepareComposition(view: EditorView): void {
  const { state } = view
  const { from, to, empty } = state.selection.main
  const { pairs, walls } = readMarks(state, from, to)
  const hasMarks =
    to > state.doc.lineAt(from).to || marksOfPairs(pairs).some((mark) => mark.from < to && mark.to > from)
  if (!empty && hasMarks) view.dispatch({ changes: { from, to }, userEvent: 'delete.selection' })
  const wall = empty ? walls.find(({ outer }) => isInside(outer, from)) : undefined
  if (wall?.name === 'Divider' && from <= wall.from) {
    const above = { changes: { from, insert: '\n' }, selection: { anchor: from } }
    view.dispatch(above, { userEvent: 'input.newline', filter: false })
  } else if (wall) view.dispatch(state.replaceSelection('\n'), { userEvent: 'input.newline' })
}
