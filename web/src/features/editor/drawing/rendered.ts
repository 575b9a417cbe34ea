import { type EditorView, WidgetType } from '@codemirror/view'
import { furnish } from '@/lib/markdown/furnish'
import { renderMarkdown } from '@/lib/markdown/render'
import { type Showing, showing } from './showing'

/** The remote pictures that the person has chosen to load. */
const wanted = new Set<string>()
/** Not in the widget: an equal one may take its element over. */
const shownBy = new WeakMap<Element, Showing>()

/** A picture, a mention or a link to a note, as the page shows it. */
export class Rendered extends WidgetType {
  constructor(
    private readonly source: string,
    private readonly name: string,
  ) {
    super()
  }
  override eq({ source }: Rendered) {
    return source === this.source
  }
  override toDOM(view: EditorView) {
    const holder = document.createElement('span')
    holder.className = `prose ${this.name}`
    const content = renderMarkdown(this.source)
    furnish(content, wanted)
    holder.append(...(content.firstElementChild?.childNodes ?? []))
    if (!holder.firstElementChild && !holder.textContent.trim()) holder.textContent = this.source.trim() // the page shows nothing for it
    shownBy.set(holder, view.state.facet(showing))
    shownBy.get(holder)!.show(holder)
    return holder
  }
  override destroy(holder: HTMLElement) {
    shownBy.get(holder)?.hide(holder)
  }
  override ignoreEvent(event: Event) {
    return (event.target as Element).closest('button, a') !== null
  }
}
