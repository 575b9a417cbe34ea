import { history, historyField, redo, redoDepth, undo, undoDepth } from '@codemirror/commands'
import type { ChangeDesc, Extension, StateCommand, Text } from '@codemirror/state'
import { Compartment, EditorState, Transaction } from '@codemirror/state'
import { changeBetween } from '@/lib/merging/text'

const fields = { history: historyField }

interface Snapshot {
  /** The steps of undo and of redo; the next one is last. */
  history: { done: unknown[]; undone: unknown[] }
}

/** The text, the selection and the undo history. As a string, it has a size and retains no editor. */
export const snapshotOf = (state: EditorState): string => JSON.stringify(state.toJSON(fields))

const stateOf = (snapshot: Snapshot) => EditorState.fromJSON(snapshot, { extensions: history() }, fields)

/** The selection and the undo history of a snapshot, mapped to the current text. */
export function resume(json: string, text: Text): EditorState {
  const before = stateOf(JSON.parse(json) as Snapshot)
  const changes = changeBetween(before.doc, text)
  if (changes.empty) return before
  const safe = withoutConflicts(before, changes) ?? before
  return safe.update({ changes, annotations: Transaction.addToHistory.of(false) }).state
}

const inherited = new Compartment()
const historyOf = (state: EditorState): Extension => [historyField.init(() => state.field(historyField)), catchUp]

/** Gives an editor the undo history of a resumed state. */
export const inheritHistory = (resumed: EditorState): Extension => inherited.of(historyOf(resumed))

/** A note opens with its cached text, so missed changes can still arrive. This ends at the person's first edit. */
const catchUp = EditorState.transactionExtender.of((tr) => {
  if (!tr.docChanged) return null
  if (!tr.annotation(Transaction.remote)) return { effects: inherited.reconfigure([]) }
  const safe = withoutConflicts(tr.startState, tr.changes)
  return safe ? { effects: inherited.reconfigure(historyOf(safe)) } : null
})

/**
 * Ends the history at the first step whose words others change: undoing it would mix two people's
 * words. Undefined if there is no such step.
 */
function withoutConflicts(state: EditorState, others: ChangeDesc): EditorState | undefined {
  const extensions = [history(), historyField.init(() => state.field(historyField))]
  const bare = EditorState.create({ doc: state.doc, extensions }) // its steps need no parsing
  const undos = safeSteps(bare, undo, others)
  const redos = safeSteps(bare, redo, others)
  if (undos === undoDepth(state) && redos === redoDepth(state)) return undefined
  const snapshot = state.toJSON(fields) as Snapshot
  const { done, undone } = snapshot.history
  done.splice(0, done.length - undos)
  undone.splice(0, undone.length - redos)
  return stateOf(snapshot)
}

/** How often a command can run before it meets the changes of others. */
function safeSteps(state: EditorState, command: StateCommand, others: ChangeDesc): number {
  for (let count = 0; ; count++) {
    let step: Transaction | undefined
    command({ state, dispatch: (tr) => (step = tr) })
    if (!step || overlaps(step.changes, others)) return count
    others = others.mapDesc(step.changes, true)
    state = step.state
  }
}

function overlaps(own: ChangeDesc, others: ChangeDesc): boolean {
  let found = false
  own.iterChangedRanges((from, to) => {
    others.iterChangedRanges((start, end) => {
      // An insertion at the edge of a replaced word would join the new word.
      const edgesCount = from === to && start < end
      found ||= edgesCount ? from >= start && from <= end : from < end && start < to
    })
  })
  return found
}
