import { Facet } from '@codemirror/state'
import { type EditorView, WidgetType } from '@codemirror/view'
import { changes } from '@/lib/merging/diff'
import { findViews } from '@/lib/markdown/view'
import { hideViews, type ViewProps } from '../../views/mount'
import { nodeAround } from '../marks/blocks'
import { isView } from '../marks/view'
import type { DrawWhole } from './canvas'
import { codeAt } from './code'

type ShowView = (host: HTMLElement, props: Omit<ViewProps, 'owner'>) => void

/** Shows a table or a board in an element, or updates it. */
export const showsView = Facet.define<ShowView, ShowView>({ combine: ([own = () => undefined]) => own })

const shownIn = new WeakMap<Element, ViewWidget>()

/** `to` gets into the page later in this task. */
function moveWithFocus(element: Element, to: Element): void {
  const focused = document.activeElement as HTMLElement
  if (element.contains(focused)) queueMicrotask(() => focused.focus({ preventScroll: true }))
  to.append(element)
}

/**
 * A table, a board or a calendar. It never opens at the cursor, and handles its own keys and clicks. CodeMirror makes a
 * widget anew when something appears right before it, so the new one takes over the view, with what is open in it.
 */
export class ViewWidget extends WidgetType {
  /** How many views above it have the same source. */
  twins = 0
  constructor(readonly source: string) {
    super()
  }
  override eq({ source, twins }: ViewWidget): boolean {
    return source === this.source && twins === this.twins
  }
  override get estimatedHeight(): number {
    return 240
  }
  override toDOM(view: EditorView): HTMLElement {
    const place = document.createElement('div')
    place.className = 'nw-view-place'
    const hosts = [...view.contentDOM.querySelectorAll('.nw-view')]
    const earlier = hosts.find((host) => shownIn.get(host)?.eq(this))
    if (earlier) moveWithFocus(earlier, place)
    this.updateDOM(place, view)
    return place
  }
  override updateDOM(place: HTMLElement, view: EditorView): boolean {
    const host = (place.firstElementChild as HTMLElement | null) ?? place.appendChild(document.createElement('div'))
    host.tabIndex = -1 // or a click on a value that cannot be changed would leave the keys to the note's text
    shownIn.set(host, this)
    view.state.facet(showsView)(host, {
      source: this.source,
      twins: this.twins,
      change: (source) => editView(view, view.posAtDOM(host), () => source),
      changeAll(edit) {
        const all = findViews(view.state.doc.toString()).filter(({ isNested }) => !isNested)
        for (const { from } of all.reverse()) editView(view, from, edit)
      },
    })
    return true
  }
  override destroy(place: HTMLElement): void {
    hideViews(place)
  }
  override ignoreEvent(): boolean {
    return true
  }
}

/** Changes only what differs, so that it merges with what somebody else sets at the same time. */
function editView(view: EditorView, at: number, edit: (source: string) => string): void {
  const { doc } = view.state
  const fence = nodeAround(view.state, at, /^FencedCode$/, 1)
  if (!fence) return
  const start = doc.lineAt(fence.from).to + 1
  const source = doc.sliceString(start, doc.lineAt(fence.to).from)
  const edited = edit(source.trimEnd())
  if (edited === source.trimEnd()) return
  const edits = changes(source, `${edited}\n`)
  const inNote = edits.map((edit) => ({ ...edit, from: edit.from + start, to: edit.to + start }))
  view.dispatch({ changes: inNote, userEvent: 'input.view', filter: false })
}

export const noteView: DrawWhole = (node, { doc }) =>
  isView(node, doc) ? new ViewWidget(codeAt(doc, node.from)) : undefined
