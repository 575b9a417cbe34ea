// An editor for tests, with the gestures of a person. In its texts, ‸ is the cursor and «» the selection.
import { forceParsing } from '@codemirror/language'
import { EditorSelection, type Extension } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { createEditor, type EditorOptions } from './editor'

/** The signs for keys in `TestEditor.type`. */
const keys: Record<string, KeyboardEventInit> = {
  '⌫': { key: 'Backspace' },
  '⌦': { key: 'Delete' },
  '⏎': { key: 'Enter' },
  '↵': { key: 'Enter', shiftKey: true },
  '⇥': { key: 'Tab' },
  '←': { key: 'ArrowLeft' },
  '→': { key: 'ArrowRight' },
  '⇠': { key: 'ArrowLeft', shiftKey: true },
  '⇢': { key: 'ArrowRight', shiftKey: true },
  '⟸': { key: 'Backspace', ctrlKey: true },
  'Ⓑ': { key: 'b', ctrlKey: true },
  'Ⓘ': { key: 'i', ctrlKey: true },
  'Ⓚ': { key: 'k', ctrlKey: true },
  'Ⓤ': { key: 'u', ctrlKey: true },
  'Ⓩ': { key: 'z', ctrlKey: true },
}

export class TestEditor {
  readonly view: EditorView
  readonly clipboard: Record<string, string> = {}

  constructor(marked: string, more?: Extension, allows?: EditorOptions['allows']) {
    const text = marked.replace(/[«»‸]/g, '')
    const unused = { label: '', describedBy: '', placeholder: '', nonce: '', typed() {}, moved() {} }
    this.view = createEditor(document.body, { ...unused, text, more, allows })
    forceParsing(this.view, text.length, 10_000) // a busy machine would do it later
    this.view.focus()
    const from = Math.max(0, marked.search(/[«‸]/))
    this.select(from, Math.max(from, marked.indexOf('»') - 1))
  }

  get text(): string {
    return this.view.state.doc.toString()
  }

  /** The text with its cursor or selection. */
  get marked(): string {
    const { from, to } = this.view.state.selection.main
    const selected = from < to ? `«${this.text.slice(from, to)}»` : '‸'
    return this.text.slice(0, from) + selected + this.text.slice(to)
  }

  select(anchor: number, head = anchor): void {
    this.view.dispatch({ selection: EditorSelection.single(anchor, head) })
  }

  /** Types characters and presses `keys`. ⓒ, ⓧ and ⓥ copy, cut and paste. */
  type(signs: string): this {
    const { view } = this
    for (const sign of signs) {
      const action = { 'ⓒ': 'copy', 'ⓧ': 'cut', 'ⓥ': 'paste' }[sign]
      if (action) this.useClipboard(action)
      else if (keys[sign])
        view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { ...keys[sign], cancelable: true }))
      else view.dispatch(view.state.replaceSelection(sign), { userEvent: 'input.type' })
    }
    return this
  }

  paste(text: string): this {
    this.clipboard['text/plain'] = text
    return this.type('ⓥ')
  }

  private useClipboard(action: string): void {
    const clipboardData = {
      clearData() {},
      getData: (type: string) => this.clipboard[type] ?? '',
      setData: (type: string, text: string) => (this.clipboard[type] = text),
    }
    this.view.contentDOM.dispatchEvent(
      Object.assign(new Event(action, { cancelable: true, bubbles: true }), { clipboardData }),
    )
  }
}
