import { Facet } from '@codemirror/state'

/** Shows the files and names in what the editor draws as the page does, and ends that. */
export interface Showing {
  show(content: Element): void
  hide(content: Element): void
}
export const showing = Facet.define<Showing, Showing>({
  combine: ([own = { show: () => undefined, hide: () => undefined }]) => own,
})
