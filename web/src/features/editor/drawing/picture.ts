// A picture is an object: a click selects it, and its handles change its width.
import { type EditorView, ViewPlugin } from '@codemirror/view'
import { t } from '@/i18n'
import { changePicture, editsDrawing, minWidth, pictureAt, selectedPicture } from '../format/picture'
import { Rendered } from './rendered'

export class Picture extends Rendered {
  constructor(source: string) {
    super(source, 'nw-picture')
  }
  override toDOM(view: EditorView): HTMLElement {
    const holder = super.toDOM(view)
    if (!holder.firstElementChild) {
      holder.classList.add('nw-no-picture')
      holder.dataset.hint = t('editor.picture.label')
      if (/^[!<]/.test(holder.textContent)) holder.textContent = '' // it has no usable address
    }
    holder.append(handle(view, holder, -1), handle(view, holder, 1))
    holder.onmousedown = (event) => {
      const picture = pictureAt(view.state, view.posAtDOM(holder))
      if (!picture || event.button !== 0) return
      event.preventDefault()
      view.dispatch({ selection: { anchor: picture.from, head: picture.to }, userEvent: 'select.pointer' })
      view.focus()
    }
    holder.ondblclick = () => view.state.facet(editsDrawing)()
    return holder
  }
  override ignoreEvent(): boolean {
    return true
  }
}

/** The handle on the left (-1) or right side. */
function handle(view: EditorView, holder: HTMLElement, side: 1 | -1): HTMLElement {
  const element = document.createElement('span')
  element.className = side > 0 ? 'nw-resize nw-resize-right' : 'nw-resize'
  element.onpointerdown = ({ pointerId, clientX }) => {
    const start = holder.getBoundingClientRect().width
    const room = holder.closest('.cm-line')!.clientWidth
    const content = holder.firstElementChild as HTMLElement
    const before = content.style.width
    let width: number | undefined
    element.setPointerCapture(pointerId)
    element.onpointermove = (event) => {
      width = Math.round(Math.max(minWidth, Math.min(room, start + side * (event.clientX - clientX))))
      content.dataset.width = String(width)
      content.style.width = `${width}px`
    }
    element.onpointercancel = () => {
      width = undefined
      content.style.width = before
    }
    element.onlostpointercapture = () => {
      element.onpointermove = null
      if (width) changePicture(view, { width: String(width) })
    }
  }
  return element
}

/** Gives the selected picture a class. A decoration would draw it again, and so load it again. */
export const pictureSelection = ViewPlugin.define((view) => {
  let selected: Element | undefined
  function write(): void {
    const from = selectedPicture(view.state)?.from
    const pictures = from === undefined ? [] : [...view.contentDOM.querySelectorAll('.nw-picture')]
    selected?.classList.remove('nw-selected')
    selected = pictures.find((picture) => view.posAtDOM(picture) === from)
    selected?.classList.add('nw-selected')
  }
  return {
    update({ state, selectionSet, viewportChanged }) {
      if (selected || ((selectionSet || viewportChanged) && selectedPicture(state)))
        view.requestMeasure({ read() {}, write })
    },
  }
})
