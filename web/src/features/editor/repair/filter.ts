// The one filter of Write. It repairs every change of this person that does not say that it writes Markdown.
// Undo and redo pass no filter.
import { isolateHistory } from '@codemirror/commands'
import {
  EditorSelection,
  EditorState,
  type Extension,
  StateEffect,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import { nodeAround } from '../marks/blocks'
import { linkOnLeaving } from './address'
import { composition, isComposing } from './composition'
import { andThen, change, type Edit, editsOf, type Repair, writesMarkdown } from './edit'
import { repair } from './repair'
import { remember, typing } from './typing'

/** The events at the cursor. Any other change, such as a replacement, inserts literal text. */
const gestures: Record<string, Edit['gesture']> = {
  'input.type': 'type',
  'input.newline': 'newline',
  'input.paste.text': 'text',
  'input.paste': 'paste',
  'input.drop': 'paste',
  'move.drop': 'paste',
  'input.complete': 'complete',
  delete: 'delete',
}

function filter(tr: Transaction): Transaction | readonly TransactionSpec[] | TransactionSpec {
  const isExempt = tr.annotation(Transaction.remote) || tr.annotation(writesMarkdown.type)
  if (!tr.docChanged || isExempt || isComposing(tr)) return tr
  const state = tr.startState
  const gesture = Object.entries(gestures).find(([event]) => tr.isUserEvent(event))?.[1]
  const edits = editsOf(tr.changes, gesture ?? 'text')
  const [edit, other] = edits as [Edit, Edit?]
  const isMove = !!other && tr.isUserEvent('move.drop')
  const isAtCursor = !!gesture && !other
  const result = isMove ? move(state, edits) : isAtCursor ? repair(state, edit) : repairEach(state, edits)

  const isCorrection = gesture === 'type' && edit.from < edit.to && edit.to < state.selection.main.from // of spelling
  const effect = remember(result, edit.gesture === 'type' && !isCorrection)
  const isAsGiven = JSON.stringify(result.changes) === JSON.stringify(tr.changes)
  if (isAsGiven && edit.gesture !== 'delete') return [tr, { effects: effect }]
  const setsCursor = isMove || (isAtCursor && !isCorrection)
  const difference = tr.changes.invertedDesc.composeDesc(result.changes)
  const isolation = tr.annotation(isolateHistory)
  return {
    changes: result.changes,
    selection: setsCursor ? EditorSelection.cursor(result.cursor, -1) : tr.selection?.map(difference),
    effects: [...StateEffect.mapEffects(tr.effects, difference), effect],
    userEvent: tr.annotation(Transaction.userEvent),
    annotations: isolation && isolateHistory.of(isolation),
    scrollIntoView: setsCursor || tr.scrollIntoView,
  }
}

/** Repairs edits one after the other, each as if its range were selected. */
function repairEach(state: EditorState, edits: Edit[]): Repair {
  const simple = new Set(edits.filter((edit) => swapsLetters(state, edit)))
  let all = state.changes([...simple])
  let last = all
  let current = state
  for (const edit of edits.filter((each) => !simple.has(each)).reverse()) {
    const to = all.mapPos(edit.to, -1)
    const from = Math.min(to, all.mapPos(edit.from, 1))
    current = current.update({ changes: last, selection: { anchor: from, head: to }, filter: false }).state
    last = repair(current, { ...edit, from, to }).changes
    all = all.compose(last)
  }
  return change(state, all, state.selection.main.head)
}

/** Words in place of words change no mark, unless they become the number of an item. */
function swapsLetters(state: EditorState, edit: Edit): boolean {
  const { from, to, insert } = edit
  const words = /^[\p{L}\d]+(?: [\p{L}\d]+)*$/u
  return words.test(insert) && words.test(state.sliceDoc(from, to)) && !mayBeginItem(state, edit)
}

/** In a further line of a paragraph, only the number 1 begins a list. */
function mayBeginItem(state: EditorState, { from, to, insert }: Edit): boolean {
  const line = state.doc.lineAt(from)
  const start = state.sliceDoc(line.from, from) + insert + state.sliceDoc(to, Math.min(line.to, to + 9))
  if (!/^\P{L}*\d[.)]/u.test(start)) return false
  const paragraph = nodeAround(state, from, /^Paragraph$/, 1)
  return paragraph?.parent?.name !== 'Document' || paragraph.from >= line.from || parseInt(start) === 1
}

/** Text that is dragged is cut, and then pasted. */
function move(state: EditorState, edits: Edit[]): Repair {
  const drop = edits.find(({ insert }) => insert)!
  const source = edits.find((edit) => edit !== drop)!
  const cut = repair(state, source)
  const at = cut.changes.mapPos(drop.from)
  return andThen(state, { ...cut, stored: undefined }, (next) => repair(next, { ...drop, from: at, to: at }))
}

export const editFilter: Extension = [typing, composition, linkOnLeaving, EditorState.transactionFilter.of(filter)]
