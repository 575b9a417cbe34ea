import { type EditorView, WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { formatDay } from '@/lib/markdown/day'
import { dueOf, pickDue } from '../due'
import { words } from '../words'
import type { Canvas } from './canvas'

/** The date of a task. A click opens the picker. */
class Chip extends WidgetType {
  constructor(private readonly day: string) {
    super()
  }
  override eq({ day }: Chip): boolean {
    return day === this.day
  }
  override toDOM(view: EditorView): HTMLElement {
    const chip = document.createElement('span')
    chip.className = 'due'
    chip.role = 'button'
    chip.textContent = formatDay(this.day)
    chip.ariaLabel = `${view.state.facet(words).due}: ${chip.textContent}`
    chip.onmousedown = (event) => event.preventDefault() // the cursor stays where it is
    chip.onclick = () => view.dispatch({ effects: pickDue.of(view.posAtDOM(chip)) })
    return chip
  }
}

/** The date is one piece, unless somebody is typing inside it. */
export function drawDue(item: SyntaxNode, canvas: Canvas): void {
  const due = dueOf(canvas.state, item)
  if (!due || canvas.cursorIn(due.from, due.to - 1)) return
  canvas.replace(due.from, due.to, new Chip(due.day))
  canvas.skip(due.from, due.to)
}
