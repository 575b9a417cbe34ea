// The one filter of Write. It repairs what this person types, deletes, drops or pastes, and never
// touches undo, commands or the edits of others.
import {
  type ChangeSet,
  EditorSelection,
  EditorState,
  type Extension,
  StateEffect,
  StateField,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { andThen, type Edit, type Repair } from './edit'
import { repair } from './repair'
import { setTyping, typing } from './typing'

const gestures: Record<string, Edit['gesture']> = {
  'input.type': 'type',
  'input.newline': 'newline',
  'input.paste': 'paste',
  'input.drop': 'paste',
  'move.drop': 'paste',
  'input.complete': 'complete',
  delete: 'delete',
}

function editsOf(changes: ChangeSet, gesture: Edit['gesture']): Edit[] {
  const edits: Edit[] = []
  changes.iterChanges((from, to, _from, _to, text) => {
    edits.push({ from, to, insert: text.toString(), gesture: text.length ? gesture : 'delete' })
  })
  return edits
}

function filter(tr: Transaction): Transaction | readonly TransactionSpec[] | TransactionSpec {
  const state = tr.startState
  const gesture = Object.entries(gestures).find(([event]) => tr.isUserEvent(event))?.[1]
  if (!tr.docChanged || !gesture || isComposing(tr)) return tr
  const edits = editsOf(tr.changes, gesture)
  const [edit, other] = edits as [Edit, Edit?]
  if (other && !tr.isUserEvent('move.drop')) return tr
  if (gesture === 'complete' && replacesLine(state, edit)) return tr

  const result = other ? move(state, edits) : repair(state, edit)
  const effect = setTyping.of({ stored: result.stored, justTyped: edit.gesture === 'type' && edit.insert.length === 1 })
  const isAsGiven = JSON.stringify(result.changes) === JSON.stringify(tr.changes)
  if (isAsGiven && edit.gesture !== 'delete') return [tr, { effects: effect }]
  return {
    changes: result.changes,
    selection: EditorSelection.cursor(result.cursor, -1),
    effects: [...StateEffect.mapEffects(tr.effects, tr.changes.invertedDesc.composeDesc(result.changes)), effect],
    userEvent: tr.annotation(Transaction.userEvent),
    scrollIntoView: true,
  }
}

/** The menu of blocks writes whole lines, with their marks. */
function replacesLine({ doc }: EditorState, { from, to, insert }: Edit): boolean {
  const line = doc.lineAt(from)
  return insert.includes('\n') || (from === line.from && to === line.to)
}

/** Text that is dragged is cut, and then pasted. */
function move(state: EditorState, edits: Edit[]): Repair {
  const drop = edits.find(({ insert }) => insert)!
  const cut = repair(
    state,
    edits.find((edit) => edit !== drop)!,
  )
  const at = cut.changes.mapPos(drop.from)
  return andThen(state, { ...cut, stored: undefined }, (next) => repair(next, { ...drop, from: at, to: at }))
}

/** What an input method has changed since its composition began. A repair would break it off. */
const composition: StateField<{ start: EditorState; changes: ChangeSet } | undefined> = StateField.define({
  create: () => undefined as { start: EditorState; changes: ChangeSet } | undefined,
  update(value, tr) {
    if (tr.effects.some((effect) => effect.is(setTyping))) return undefined
    if (!tr.docChanged) return value
    if (!isComposing(tr)) return undefined
    return { start: value?.start ?? tr.startState, changes: value?.changes.compose(tr.changes) ?? tr.changes }
  },
})

/** The key that ends a composition may arrive before the composition is repaired. */
function isComposing(tr: Transaction): boolean {
  return tr.isUserEvent('input.type.compose') || (tr.isUserEvent('input.type') && !!tr.startState.field(composition))
}

/** Repairs a finished composition as one edit. */
function finishComposition(view: EditorView): void {
  const composed = view.state.field(composition, false)
  if (!composed || view.composing) return
  const { start, changes } = composed
  const edits = editsOf(changes, 'type')
  const from = edits[0]?.from ?? 0
  const to = edits.at(-1)?.to ?? 0
  const insert = view.state.sliceDoc(from, edits.length ? changes.mapPos(to, 1) : 0)
  const result =
    from < to || insert ? repair(start, { from, to, insert, gesture: insert ? 'type' : 'delete' }) : undefined
  const effects = setTyping.of({ stored: result?.stored })
  if (!result || result.changes.apply(start.doc).eq(view.state.doc)) return view.dispatch({ effects })
  view.dispatch({
    changes: changes.invert(start.doc).compose(result.changes),
    selection: { anchor: result.cursor },
    effects,
    userEvent: 'input.type.compose',
    filter: false,
  })
}

export const editFilter: Extension = [
  typing,
  composition,
  EditorState.transactionFilter.of(filter),
  EditorView.domEventObservers({ compositionend: (_, view) => void setTimeout(finishComposition, 0, view) }),
]
