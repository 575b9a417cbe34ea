// Undo and redo never make a statement that nobody wrote. When somebody else changes the words of a
// step, the history ends before that step.
import { history, historyField, historyKeymap, redo, redoDepth, undo, undoDepth } from '@codemirror/commands'
import type { ChangeSet, Extension, StateCommand } from '@codemirror/state'
import { Compartment, EditorState, Facet, Prec, StateEffect, StateField, Transaction } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { changeSameWords } from './sameWords'

type Direction = 'undo' | 'redo'

const depthOf = { undo: undoDepth, redo: redoDepth }

/** Called when the person tries to go past a step whose words others have changed. */
export const onUndoStop = Facet.define<(direction: Direction) => void>()

const cut = StateEffect.define<Direction>()

/** The directions in which the history has lost steps. */
const cuts = StateField.define<Direction[]>({
  create: () => [],
  update(before, tr) {
    const added = tr.effects.flatMap((effect) => (effect.is(cut) ? [effect.value] : []))
    if (added.length) return [...new Set([...before, ...added])]
    const isHistory = tr.isUserEvent('undo') || tr.isUserEvent('redo')
    const dropsRedo = tr.docChanged && !isHistory && !tr.annotation(Transaction.remote)
    return dropsRedo ? before.filter((direction) => direction !== 'redo') : before
  },
  toJSON: (directions) => directions,
  fromJSON: (directions: Direction[]) => directions,
})

/** What `EditorState.toJSON` and `fromJSON` need to keep the history. */
export const undoFields = { history: historyField, cuts }

const steps = new Compartment()
const stepsOf = (state: EditorState): Extension => historyField.init(() => state.field(historyField))

/** The undo history of an editor. It continues that of `resumed`, which has the same text. */
export function undoHistory(resumed?: EditorState): Extension {
  return [
    history(),
    steps.of(resumed ? stepsOf(resumed) : []),
    resumed ? cuts.init(() => resumed.field(cuts)) : cuts,
    guard,
    explanation,
  ]
}

const guard = EditorState.transactionExtender.of((tr) => {
  if (!tr.docChanged || !tr.annotation(Transaction.remote) || tr.annotation(Transaction.addToHistory)) return null
  const { startState } = tr
  const bare = EditorState.create({ doc: startState.doc, extensions: stepsOf(startState) }) // it needs no parsing
  const safe = { undo: safeSteps(bare, undo, tr.changes), redo: safeSteps(bare, redo, tr.changes) }
  const unsafe = (['undo', 'redo'] as const).filter((direction) => safe[direction] < depthOf[direction](bare))
  if (!unsafe.length) return null
  return { effects: [steps.reconfigure(stepsOf(shortened(bare, safe))), ...unsafe.map((one) => cut.of(one))] }
})

/** How often a command can run before it meets the changes of others. */
function safeSteps(state: EditorState, command: StateCommand, others: ChangeSet): number {
  for (let count = 0; ; count++) {
    let step: Transaction | undefined
    command({ state, dispatch: (tr) => (step = tr) })
    if (!step) return Infinity
    if (changeSameWords(state.doc, step.changes, others)) return count
    others = others.map(step.changes, true)
    state = step.state
  }
}

/** A state with only so many steps. CodeMirror exposes them only as JSON, the next one last. */
function shortened(state: EditorState, keep: Record<Direction, number>): EditorState {
  const fields = { history: historyField }
  const json = state.toJSON(fields) as { history: { done: unknown[]; undone: unknown[] } }
  const { done, undone } = json.history
  done.splice(0, done.length - keep.undo)
  undone.splice(0, undone.length - keep.redo)
  return EditorState.fromJSON(json, {}, fields)
}

function explain({ state }: EditorView, direction: Direction): boolean {
  const stops = state.field(cuts).includes(direction) && depthOf[direction](state) === 0
  if (stops) for (const tell of state.facet(onUndoStop)) tell(direction)
  return stops
}

/** Undo for a button. */
export const undoOrExplain = (view: EditorView): boolean => explain(view, 'undo') || undo(view)

const keysOf = (command: StateCommand, direction: Direction) =>
  historyKeymap
    .filter(({ run }) => run === command)
    .map((binding) => ({ ...binding, run: (view: EditorView) => explain(view, direction) }))

/** A browser's menu and a phone's gestures send an event in place of a key. */
const explanation = Prec.high([
  keymap.of([...keysOf(undo, 'undo'), ...keysOf(redo, 'redo')]),
  EditorView.domEventHandlers({
    beforeinput: ({ inputType }, view) =>
      (inputType === 'historyUndo' && explain(view, 'undo')) || (inputType === 'historyRedo' && explain(view, 'redo')),
  }),
])
