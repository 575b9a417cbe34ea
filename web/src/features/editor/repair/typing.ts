// What the editor remembers from one keystroke to the next.
import { type EditorState, StateEffect, StateField, Transaction, type TransactionSpec } from '@codemirror/state'
import { formatOfNode } from '../marks/pieces'
import { readMarks } from '../marks/read'
import type { Repair } from './edit'
import { markdownOf } from './serialize'

interface Typing extends Pick<Repair, 'stored' | 'shortcut'> {
  /** The last action typed what is before the cursor. */
  justTyped?: boolean
}

export const setTyping = StateEffect.define<Typing>()

export const remember = ({ stored, shortcut }: Repair, justTyped: boolean): StateEffect<Typing> =>
  setTyping.of({ stored, shortcut, justTyped })

/** Lasts until this person edits or moves the cursor. */
export const typing = StateField.define<Typing>({
  create: () => ({}),
  update(value, tr) {
    for (const effect of tr.effects) if (effect.is(setTyping)) return effect.value
    if (!tr.annotation(Transaction.remote)) return tr.docChanged || tr.selection ? {} : value
    // What is before the cursor may now be somebody else's.
    return tr.changes.touchesRange(tr.startState.selection.main.head) ? { stored: value.stored } : value
  },
})

/** Whether this is Write, and not plain Markdown. */
export const hidesMarks = (state: EditorState): boolean => !!state.field(typing, false)

/** The formats of the pairs around a position. */
export function formatsAt(state: EditorState, at: number): number {
  const around = readMarks(state, at).pairs.filter(({ open, close }) => open.to <= at && at <= close.from)
  return around.reduce((bits, { name }) => bits | (formatOfNode[name] ?? 0), 0)
}

/** Switches a format on or off for what is typed next. In plain Markdown, it writes the marks. */
export function toggleStored(state: EditorState, format: number): TransactionSpec {
  const { head } = state.selection.main
  const current = state.field(typing, false)
  if (current) return { effects: setTyping.of({ stored: (current.stored ?? formatsAt(state, head)) ^ format }) }
  const marks = markdownOf([{ from: 0, to: 1, text: 'x', kind: 'text', formats: format }]).replace('x', '')
  return {
    changes: { from: head, insert: marks },
    selection: { anchor: head + marks.length / 2 },
    userEvent: 'input.format',
  }
}
