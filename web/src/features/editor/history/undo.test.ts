// @vitest-environment jsdom
import { historyKeymap, isolateHistory, redo, undo } from '@codemirror/commands'
import { type ChangeSpec, EditorState, type StateCommand, Transaction } from '@codemirror/state'
import { EditorView, keymap, runScopeHandlers } from '@codemirror/view'
import { expect, it, vi } from 'vitest'
import { changeBetween, textOf } from '@/lib/merging/text'
import { resume, snapshotOf } from './snapshot'
import { onUndoStop, undoHistory } from './undo'

const remote = [Transaction.remote.of(true), Transaction.addToHistory.of(false)]

/** Replaces only the characters that differ, as typing does. */
function typed(state: EditorState, text: string): ChangeSpec {
  const before = state.doc.toString()
  let [from, to, end] = [0, before.length, text.length]
  while (from < to && from < end && before[from] === text[from]) from++
  while (to > from && end > from && before[to - 1] === text[end - 1]) [to, end] = [to - 1, end - 1]
  return { from, to, insert: text.slice(from, end) }
}

function edited([doc, ...texts]: string[]): EditorState {
  let state = EditorState.create({ doc, extensions: undoHistory() })
  const annotations = isolateHistory.of('full')
  for (const text of texts) state = state.update({ changes: typed(state, text), annotations }).state
  return state
}

function repeated(command: StateCommand, state: EditorState): EditorState {
  while (command({ state, dispatch: (tr) => (state = tr.state) }));
  return state
}

const arrivals: Record<string, (state: EditorState, text: string) => EditorState> = {
  live: (state, text) => state.update({ changes: typed(state, text), annotations: remote }).state,
  'by a merge': (state, text) =>
    state.update({ changes: changeBetween(state.doc, textOf(text)), annotations: remote }).state,
  'while the editor is closed': (state, text) =>
    EditorState.create({ doc: text, extensions: undoHistory(resume(snapshotOf(state), textOf(text))) }),
}

it.each([
  ['the same figure', ['Price: 100 EUR', 'Price: 150 EUR'], 'Price: 120 EUR'],
  ['another digit of the figure', ['Price: 100 EUR', 'Price: 150 EUR'], 'Price: 250 EUR'],
  ['a figure that has grown', ['Price: 100 EUR', 'Price: 150 EUR'], 'Price: 1500 EUR'],
  ['the cents of the figure', ['1,200.50 EUR', '1,300.50 EUR'], '1,300.75 EUR'],
  ['the day of the date', ['on 2026-05-01', 'on 2026-06-01'], 'on 2026-06-30'],
  ['the sign of the figure', ['at 5 °C', 'at 7 °C'], 'at -7 °C'],
  ['the end of a new word', ['one', 'one cat'], 'one cats'],
  ['the middle of a new sentence', ['Hi.', 'Hi. We will pay.'], 'Hi. We will not pay.'],
  ['the place of a deleted digit', ['Pay 150 EUR', 'Pay 10 EUR'], 'Pay 120 EUR'],
  ['the figure that would grow together with a deleted one', ['Pay 100', 'Pay '], 'Pay 120'],
  ['the figure before deleted words that begin with one', ['Pay 100 EUR now', 'Pay '], 'Pay 120'],
  ['the word after a deleted one', ['We do not pay', 'We do pay'], 'We do sell'],
  ['the words around a deletion', ['We do not pay', 'We do pay'], 'We'],
])('stops where somebody has changed %s', (_, texts, now) => {
  for (const [how, arrive] of Object.entries(arrivals)) {
    expect(repeated(undo, arrive(edited(texts), now)).doc.toString(), `undo, ${how}`).toBe(now)
    const undone = repeated(undo, edited(texts.toReversed()))
    expect(repeated(redo, arrive(undone, now)).doc.toString(), `redo, ${how}`).toBe(now)
  }
})

it.each([
  ['the word before', ['Pay 100 EUR', 'Pay 150 EUR'], 'Send 150 EUR', 'Send 100 EUR'],
  ['the word after', ['Pay 100 EUR', 'Pay 150 EUR'], 'Pay 150 USD', 'Pay 100 USD'],
  ['the word before a new one', ['one', 'one cat'], 'two cat', 'two'],
  ['the end of the sentence', ['one', 'one cat'], 'one cat here!', 'one here!'],
  ['the next line', ['a\n', 'abc\n', 'ab\n'], 'ab\nBen', 'a\nBen'],
  ['the words of an earlier step', ['Pay 100', 'Pay 150', 'Now pay 150'], 'Now pay 120', 'Pay 120'],
])('undoes one’s own words when somebody has changed %s', (_, texts, now, wanted) => {
  for (const [how, arrive] of Object.entries(arrivals)) {
    expect(repeated(undo, arrive(edited(texts), now)).doc.toString(), how).toBe(wanted)
  }
})

it.each([
  ['a letter where paragraphs were', 'One\n\nTwo\n\nThree', 'One\n\n', 'One\n\nx', /Two\n\nThree/],
  ['a letter at the next paragraph', 'One\n\nTwo\n\nSix', 'One\n\nSix', 'One\n\nxSix', /Two\n\n/],
  ['a letter where a sentence was', 'Hi. We will pay', 'Hi. ', 'Hi. x', /We will pay/],
  ['a word where a word was', 'Ask Tom now', 'Ask now', 'Ask Max now', /Tom /],
  ['a letter where a Japanese clause was', '晴れ。明日は雨が降る', '晴れ。', '晴れ。あ', /明日は雨が降る/],
  ['a sign where a Japanese sentence was', '晴れ。明日は雨。', '晴れ。', '晴れ。！', /明日は雨。/],
])('undoes a deletion when somebody has inserted %s', (_, text, deleted, now, restored) => {
  for (const [how, arrive] of Object.entries(arrivals)) {
    const undone = repeated(undo, arrive(edited([text, deleted]), now)).doc.toString()
    expect(undone, how).toMatch(restored)
    expect(undone.replace(restored, ''), how).toBe(now)
  }
})

it('says why it stops, also in the next editor, and not at the ordinary end', () => {
  const stopped = vi.fn()
  function presses(state: EditorState, ...keys: string[]): void {
    const resumed = resume(snapshotOf(state), state.doc)
    const extensions = [undoHistory(resumed), keymap.of(historyKeymap), onUndoStop.of(stopped)]
    const view = new EditorView({ doc: state.doc, extensions })
    for (const key of keys) runScopeHandlers(view, new KeyboardEvent('keydown', { key, ctrlKey: true }), 'editor')
    view.destroy()
  }
  const state = edited(['Pay 100', 'Pay 150', 'Now pay 150'])
  presses(state, 'z', 'z', 'z', 'y', 'y', 'y')
  presses(arrivals.live!(state, 'Now pay 120'), 'z', 'y', 'y')
  expect(stopped).not.toHaveBeenCalled()
  presses(arrivals.live!(state, 'Now pay 120'), 'z', 'z')
  presses(arrivals.live!(repeated(undo, state), 'Pay 120'), 'y')
  expect(stopped.mock.calls).toEqual([['undo'], ['redo']])
})
