import { type EditorView, WidgetType } from '@codemirror/view'
import { t } from '@/i18n'
import { formatDay } from '@/lib/markdown/day'
import { pickDue } from '../menus/due'

/** The date of a task. A click opens the picker. */
export class Chip extends WidgetType {
  constructor(
    private readonly day: string,
    private readonly isOverdue: boolean,
  ) {
    super()
  }
  override eq({ day, isOverdue }: Chip): boolean {
    return day === this.day && isOverdue === this.isOverdue
  }
  override toDOM(view: EditorView): HTMLElement {
    const chip = document.createElement('span')
    chip.className = this.isOverdue ? 'due due-overdue' : 'due'
    chip.role = 'button'
    chip.textContent = formatDay(this.day)
    chip.ariaLabel = `${t('editor.due')}: ${chip.textContent}`
    chip.onmousedown = (event) => event.preventDefault() // the cursor stays where it is
    chip.onclick = () => view.dispatch({ effects: pickDue.of(view.posAtDOM(chip)) })
    return chip
  }
}
