import { type EditorView, WidgetType } from '@codemirror/view'
import { t } from '@/i18n'
import { classesOf, isClosed, type TaskState, toggled } from '@/lib/markdown/box'
import { writesMarkdown } from '../repair/edit'

/** What the page shows for some characters, such as `©` for `&copy;`. */
export class Shown extends WidgetType {
  constructor(
    private readonly text: string,
    private readonly name = '',
  ) {
    super()
  }
  override eq({ text, name }: Shown) {
    return text === this.text && name === this.name
  }
  override toDOM() {
    return Object.assign(document.createElement('span'), { className: this.name, textContent: this.text })
  }
  override ignoreEvent() {
    return false
  }
}

/** Names an empty block. It is no text, and the cursor stays before it. */
export class Hint extends WidgetType {
  constructor(private readonly text: string) {
    super()
  }
  override eq({ text }: Hint) {
    return text === this.text
  }
  override toDOM() {
    const hint = Object.assign(document.createElement('span'), { className: 'nw-hint' })
    hint.dataset.hint = this.text
    return hint
  }
}

export const bullet = new Shown('•', 'nw-item-mark nw-bullet')

class NewLine extends WidgetType {
  override eq() {
    return true
  }
  override get lineBreaks() {
    return 1
  }
  override toDOM() {
    const holder = document.createElement('span')
    holder.append(document.createElement('br'))
    return holder
  }
}
export const newLine = new NewLine()

/** The box of a task. A click ticks it, which is an edit like any other. */
export class Box extends WidgetType {
  constructor(private readonly state: TaskState) {
    super()
  }
  override eq({ state }: Box) {
    return state === this.state
  }
  override toDOM(view: EditorView) {
    const box = document.createElement('span')
    box.className = classesOf('box', this.state)
    box.role = 'checkbox'
    box.ariaChecked = String(isClosed(this.state))
    box.ariaLabel = t('editor.done')
    const holder = document.createElement('span')
    holder.className = 'nw-item-mark'
    holder.append(box)
    box.onmousedown = (event) => event.preventDefault() // the cursor stays where it is
    box.onclick = () => tick(view, view.posAtDOM(holder))
    return holder
  }
  override ignoreEvent(event: Event) {
    return (event.target as Element).classList.contains('box')
  }
}

function tick(view: EditorView, at: number): void {
  const { text, from } = view.state.doc.lineAt(at)
  const mark = text.slice(at - from).search(/\[[ xX/-]\]/)
  if (mark < 0 || view.state.readOnly) return
  const place = at + mark + 1
  const insert = toggled(view.state.sliceDoc(place - 1, place + 2))
  view.dispatch({
    changes: { from: place, to: place + 1, insert },
    userEvent: 'input.tick',
    annotations: writesMarkdown,
  })
}
