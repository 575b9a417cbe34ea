// @vitest-environment jsdom
import { redo, undo } from '@codemirror/commands'
import { ChangeSet, type ChangeSpec, type Text } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createEditor } from '../editor'
import { SharedText } from './shared'

let close = () => {}

/** An editor, and the text with everybody's edits as its session has it. */
function open(text: string, cursor = 0) {
  const typed = (change: ChangeSet) => shared.typed(change)
  const view = createEditor(document.body, { text, label: '', describedBy: '', placeholder: '', nonce: '', typed, moved: () => undefined })
  const session = { text: view.state.doc }
  const shared = new SharedText(view, {
    typed: (change) => (session.text = change.apply(session.text)),
    nameOf: (person) => person.toUpperCase(),
  })
  view.dispatch({ selection: { anchor: cursor } })
  close = () => {
    shared.destroy()
    view.destroy()
  }
  const others = (spec: ChangeSpec, by = 'ben') => {
    const change = ChangeSet.of(spec, session.text.length)
    session.text = change.apply(session.text)
    shared.edited(change, by)
  }
  return { view, shared, session, others }
}

const type = (view: EditorView, from: number, insert: string) => view.dispatch({ changes: { from, insert }, userEvent: 'input' })
const compose = (view: EditorView, name: 'start' | 'end') => view.contentDOM.dispatchEvent(new CompositionEvent(`composition${name}`))
const textOf = (text: Text) => text.toString()

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  close()
  vi.useRealTimers()
})

describe("others' edits", () => {
  it('leave the cursor where it was in the text', () => {
    const { view, others } = open('one\ntwo\nthree', 5)
    others({ from: 0, insert: 'zero\n' })
    expect(view.state.sliceDoc(view.state.selection.main.head)).toBe('wo\nthree')
    others({ from: 10, insert: 'X' }) // exactly at the cursor
    expect(view.state.sliceDoc(0, view.state.selection.main.head)).toBe('zero\none\nt')
  })

  it('are not undone by undoing one’s own', () => {
    const { view, others, session } = open('text')
    type(view, 4, ' mine')
    others({ from: 0, insert: 'theirs ' })
    others({ from: 16, insert: '!' }) // right after what this person has typed
    undo(view)
    expect(textOf(view.state.doc)).toBe('theirs text!')
    redo(view)
    expect(textOf(view.state.doc)).toBe('theirs text mine!')
    expect(textOf(session.text)).toBe(textOf(view.state.doc))
  })

  it('wait while an input method composes text, and meet what was composed', () => {
    const { view, others, session } = open('one two')
    compose(view, 'start')
    others({ from: 0, to: 4, insert: '' })
    type(view, 7, '你')
    others({ from: 3, insert: ' four' })
    vi.advanceTimersByTime(5_000)
    expect(textOf(view.state.doc)).toBe('one two你')
    type(view, 8, '好')
    expect([...textOf(session.text)].sort()).toEqual([...'two four你好'].sort())
    compose(view, 'end')
    expect(textOf(view.state.doc)).toBe('one two你好')
    vi.advanceTimersByTime(200)
    expect(textOf(view.state.doc)).toBe(textOf(session.text))
  })
})

describe("others' cursors", () => {
  const cursor = () => document.querySelector('.nw-cursor')

  it('follow what they type, with their name for a moment', () => {
    const { view, shared, others } = open('one two')
    shared.setPresent(['ben'])
    others({ from: 3, insert: ' more' })
    expect(cursor()?.textContent).toBe('BEN')
    expect(cursor()?.previousSibling?.textContent).toBe('one more')
    type(view, 0, 'zero ')
    expect(cursor()?.previousSibling?.textContent).toBe('zero one more')
    vi.advanceTimersByTime(3_000)
    expect(cursor()?.textContent).toBe('')
    shared.setPresent([])
    expect(cursor()).toBeNull()
  })

  it('of people who do not have the note open disappear with the name', () => {
    const { others } = open('one')
    others({ from: 3, insert: '!' })
    expect(cursor()).not.toBeNull()
    vi.advanceTimersByTime(3_000)
    expect(cursor()).toBeNull()
  })

  it('show what is selected', () => {
    const { shared } = open('one two')
    shared.setPresent(['ben'])
    shared.place('ben', { anchor: 7, head: 4 })
    expect(document.querySelector('.nw-their-selection')?.textContent).toBe('two')
  })
})
