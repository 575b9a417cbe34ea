import { Facet } from '@codemirror/state'
import type { Words } from '@/lib/markdown/furnish'
import { editorWords, type EditorWords } from '@/i18n/editor'

/** The editor's texts in the person's language. */
export const words = Facet.define<EditorWords, EditorWords>({ combine: ([own = editorWords.en]) => own })

/** Shows the files and names in what the editor draws as the page does, and ends that. */
export interface Showing {
  show(content: Element): void
  hide(content: Element): void
}
export const showing = Facet.define<Showing, Showing>({ combine: ([own = { show: () => undefined, hide: () => undefined }]) => own })

/** The texts for what the editor shows as the page does. */
export const readerWords = Facet.define<Words, Words>({ combine: ([own = (key) => key]) => own })
