// @vitest-environment jsdom
import { forceParsing } from '@codemirror/language'
import { EditorSelection, type StateCommand } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { afterEach, describe, expect, it } from 'vitest'
import { createEditor } from '../editor'
import * as commands from './commands'

const views: EditorView[] = []
const text = '| a | b |\n| --- | --: |\n| c | d |\n| e |  |'

/** An editor with the cursor at the ‸, or what is between two of them selected. */
function editor(marked: string): EditorView {
  const [from, to] = [marked.indexOf('‸'), marked.lastIndexOf('‸')]
  const view = createEditor(document.body, { text: marked.replace(/‸/g, ''), label: '', describedBy: '', placeholder: '', nonce: '', typed: () => undefined, moved: () => undefined })
  forceParsing(view, view.state.doc.length, 10_000) // a busy machine would do it later
  view.focus()
  view.dispatch({ selection: EditorSelection.single(from, Math.max(from, to - 1)) })
  views.push(view)
  return view
}

/** The text with its selection marked. */
function marked({ state }: EditorView): string {
  const { from, to } = state.selection.main
  return `${state.sliceDoc(0, from)}‸${from < to ? `${state.sliceDoc(from, to)}‸` : ''}${state.sliceDoc(to)}`
}

function press(view: EditorView, key: string, keyCode: number, more: KeyboardEventInit = {}): void {
  view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key, keyCode, bubbles: true, cancelable: true, ...more }))
}

function type(view: EditorView, insert: string): void {
  const { from, to } = view.state.selection.main
  view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, userEvent: 'input.type' })
}

afterEach(() => {
  for (const view of views.splice(0)) view.destroy()
})

describe('in a table', () => {
  it('Tab and Shift Tab go from cell to cell, and Tab adds a row at the end', () => {
    const view = editor(text.replace('d |', 'd‸ |'))
    press(view, 'Tab', 9)
    expect(marked(view)).toContain('| ‸e‸ |  |')
    press(view, 'Tab', 9)
    expect(marked(view)).toContain('| e | ‸ |')
    press(view, 'Tab', 9)
    expect(marked(view)).toContain('| e |  |\n| ‸ |  |')
    press(view, 'Tab', 9, { shiftKey: true })
    expect(marked(view)).toContain('| e | ‸ |\n|  |  |')
  })

  it('Enter goes down, and an empty row at the end becomes a line below the table', () => {
    const view = editor(text.replace('b', 'b‸'))
    press(view, 'Enter', 13)
    expect(marked(view)).toContain('| c | ‸d‸ |')
    press(view, 'Enter', 13)
    press(view, 'Enter', 13)
    expect(marked(view)).toBe(`${text}\n|  | ‸ |`)
    press(view, 'Enter', 13)
    expect(marked(view)).toBe(`${text}\n\n‸`)
  })

  it.each<[string, StateCommand, string, string]>([
    ['adds a row', commands.addRow, '| a |\n|--|\n| ‸b |', '| a |\n|--|\n| b |\n| ‸ |'],
    ['adds a row below the headings', commands.addRow, '| a‸ |\n|--|\n| b |', '| a |\n|--|\n| ‸ |\n| b |'],
    ['adds a row in a quote', commands.addRow, '> | a |\n> |--|\n> | b‸ |', '> | a |\n> |--|\n> | b |\n> | ‸ |'],
    ['removes a row', commands.removeRow, '| a |\n|--|\n| ‸b |\n| c |', '| a |\n|--|\n| ‸c‸ |'],
    ['removes the headings', commands.removeRow, '| ‸a |\n|--|\n| b |\n| c |', '| ‸b‸ |\n|--|\n| c |'],
    ['moves a row down', commands.moveRowDown, '| a |\n|--|\n| ‸b |\n| c |', '| a |\n|--|\n| c |\n| ‸b‸ |'],
    ['moves a row up', commands.moveRowUp, '| a |\n|--|\n| b |\n| ‸c |', '| a |\n|--|\n| ‸c‸ |\n| b |'],
    ['leaves the headings above', commands.moveRowUp, '| a |\n|--|\n| ‸b |', '| a |\n|--|\n| ‸b |'],
    ['adds a column', commands.addColumn, '| a‸ | b |\n|--|--|\n| c |\nd | e', '| a | ‸ | b |\n|--| --- |--|\n| c |  |\nd |  | e'],
    ['adds a last column', commands.addColumn, 'a | b‸\n--|--\nc | d', 'a | b | ‸ |\n--|-- | --- |\nc | d |  |'],
    ['removes a column', commands.removeColumn, '| a‸ | b |\n|--|:-:|\n| c | d |', '| ‸b‸ |\n|:-:|\n| d |'],
    ['removes the last column', commands.removeColumn, '| a | b‸ |\n|--|--|\n| c | d |', '| ‸a‸ |\n|--|\n| c |'],
    ['moves a column', commands.moveColumnRight, '| a‸ | b |\n|--|:-:|\n| c | d |', '| b | ‸a‸ |\n|:-:|--|\n| d | c |'],
    ['moves a column of a table that runs from the right', commands.moveColumnLeft, '| א‸ | ב |\n|--|--|', '| ב | ‸א‸ |\n|--|--|'],
    ['removes the table', commands.removeTable, 'x\n\n| a‸ |\n|--|\n| b |\n\ny', 'x\n\n‸\n\ny'],
  ])('%s', (_, command, before, after) => {
    const view = editor(before)
    command(view)
    expect(marked(view)).toBe(after)
  })

  it.each([
    ['| a‸ |\n|--|', 'b', '| ab‸ |\n|--|'],
    ['| ‸ |\n|--|', 'b', '| b‸ |\n|--|'],
    ['| a‸ |\n|--|', ' ', '| a ‸ |\n|--|'],
    ['| a‸ |\n|--|', 'b|c', '| ab\\|c‸ |\n|--|'],
    ['| a‸ |\n|--|', 'b\nc', '| ab<br>c‸ |\n|--|'],
    ['| a |\n|--|\n| b |‸', 'c', '| a |\n|--|\n| bc‸ |'],
    ['| a |\n|--|\n‸', 'c', '| a |\n|--|\n\nc‸'],
    ['| a |\n|--|\n\n‸', 'c', '| a |\n|--|\n\nc‸'],
    ['| ‸a | b‸ |\n|--|--|', 'c', '| c‸ |  |\n|--|--|'],
  ])('typing in %j changes only what stands in cells', (before, typed, after) => {
    const view = editor(before)
    type(view, typed)
    expect(marked(view)).toBe(after)
  })

  it.each([
    ['x\n\n| a | b |\n|--|--|\n| ‸c | d |\n\ny‸', 'x\n\n| a | b |\n|--|--|\n| ‸ |  |\n\n'],
    ['‸x\n\n| a‸ | b |\n|--|--|', '‸\n|  | b |\n|--|--|'],
    ['x‸\n\n| a |\n|--|‸\n\ny', 'x‸\n\ny'],
    ['| a |\n|--|‸\n‸\ny', '| a‸ |\n|--|\n\ny'],
    ['| a‸ | ‸b |\n|--|--|', '| a‸ | b |\n|--|--|'],
  ])('deleting a part of %j keeps the table whole', (before, after) => {
    const view = editor(before)
    const { from, to } = view.state.selection.main
    view.dispatch({ changes: { from, to }, userEvent: 'delete.selection' })
    expect(marked(view)).toBe(after)
  })

  it('the cursor never rests behind the last mark of a row, and leaves the table by the arrow key', () => {
    const view = editor('| a‸ |\n|--|\n|  |\n\nx')
    for (const [line, cell] of [[1, '| a‸ |'], [3, '|--|\n| ‸ |']] as const) {
      view.dispatch({ selection: { anchor: view.state.doc.line(line).to }, userEvent: 'select' })
      expect(marked(view)).toContain(cell)
    }
    press(view, 'ArrowRight', 39)
    expect(marked(view)).toContain('|  |\n\n‸x')
  })
})
