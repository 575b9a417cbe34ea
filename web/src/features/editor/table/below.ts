import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, StateField } from '@codemirror/state'
import { type Command, Decoration, type DecorationSet, EditorView, WidgetType } from '@codemirror/view'
import { t } from '@/i18n'
import { cellAt, tableAt, tableNode } from '../marks/tables'
import { writesMarkdown } from '../repair/edit'

/**
 * An empty line below a table that ends the note. It has a field of its own, because it is no part of the
 * text until somebody writes on it.
 */
class Below extends WidgetType {
  override eq() {
    return true
  }
  override toDOM(view: EditorView) {
    const field = document.createElement('textarea')
    field.rows = 1
    field.tabIndex = -1
    field.ariaLabel = t('editor.table.below')
    const begin = () => {
      const end = view.state.doc.length
      view.dispatch({
        changes: { from: end, insert: '\n' },
        selection: { anchor: end + 1 },
        userEvent: 'input.table',
        annotations: writesMarkdown,
      })
      view.focus()
    }
    const write = () => {
      const text = field.value
      field.value = ''
      if (!text) return
      begin()
      view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true })
    }
    field.oninput = (event) => {
      if (!(event as InputEvent).isComposing) write()
    }
    field.addEventListener('compositionend', write)
    field.onpaste = ({ clipboardData }) => {
      begin()
      view.contentDOM.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
      return false
    }
    field.onkeydown = (event) => {
      if (!/^(?:Arrow(?:Up|Left)|Backspace|Escape)$/.test(event.key)) return
      event.preventDefault()
      view.focus()
    }
    const line = document.createElement('div')
    line.className = 'nw-below'
    line.append(field)
    return line
  }
  override ignoreEvent() {
    return true
  }
}

const widget = Decoration.widget({ widget: new Below(), block: true, side: 1 })

const lineIn = (state: EditorState): DecorationSet =>
  tableNode(state, state.doc.length) ? Decoration.set(widget.range(state.doc.length)) : Decoration.none

const field = StateField.define<DecorationSet>({
  create: lineIn,
  update: (value, { docChanged, startState, state }) =>
    docChanged || syntaxTree(startState) !== syntaxTree(state) ? lineIn(state) : value,
  provide: (self) => EditorView.decorations.from(self),
})

const fieldIn = (view: EditorView) => view.contentDOM.querySelector<HTMLElement>('.nw-below > textarea')

/** From the last line of a cell in the last row, the cursor goes to the line below the table. */
export const goBelow: Command = (view) => {
  const { head, empty } = view.state.selection.main
  const table = empty && fieldIn(view) ? tableAt(view.state, head) : undefined
  if (!table || table.to !== view.state.doc.length) return false
  const { row, column } = cellAt(table, head)
  const end = view.coordsAtPos(table.rows[row]!.cells[column]!.to, -1)
  if (row < table.rows.length - 1 || (end && end.top > view.coordsAtPos(head)!.bottom - 1)) return false
  fieldIn(view)!.focus()
  return true
}

export const lineBelow: Extension = [
  field,
  EditorView.domEventHandlers({
    mousedown({ target, clientY }, view) {
      const below = fieldIn(view)
      if (!below || target !== view.contentDOM || clientY < below.getBoundingClientRect().top) return false
      below.focus()
      return true
    },
  }),
]
