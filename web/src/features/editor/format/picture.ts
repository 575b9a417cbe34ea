// Reads and changes a picture. One with a width is an <img> tag, because Markdown has no size.
import { type EditorState, Facet } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { linkTo } from '@/lib/markdown/links'
import { markdown } from '@/lib/markdown/render'
import { destination } from '@/lib/paste/links'
import { nodeAround } from '../marks/blocks'
import { definitionFor } from '../marks/definitions'
import { covers, type Span } from '../marks/span'
import { writesMarkdown } from '../repair/edit'

/** In pixels. */
export const minWidth = 48

/** Opens the selected picture in Excalidraw, if it is a drawing. */
export const editsDrawing = Facet.define<() => void, () => void>({ combine: ([own = () => undefined]) => own })

export interface PictureAttributes {
  address: string
  description: string
  /** In pixels or percent; empty for the picture's own. */
  width: string
}

/** The picture that begins at a position, or is around it. */
export function pictureAt(state: EditorState, at: number): (Span & PictureAttributes) | undefined {
  const node = nodeAround(state, at, /^Image$/, 1)
  const definition = node && definitionFor(state, node)
  if (!node || definition === undefined) return undefined
  const { from, to } = node
  const image = markdown.parse(`${state.sliceDoc(from, to)}\n\n${definition}`, {})[1]?.children?.[0]
  const description = markdown.renderer.renderInlineAsText(image?.children ?? [], markdown.options, {})
  return {
    from,
    to,
    description,
    address: String(image?.attrGet('src') ?? ''),
    width: String(image?.attrGet('width') ?? ''),
  }
}

/** The picture that is selected alone. */
export function selectedPicture(state: EditorState): (Span & PictureAttributes) | undefined {
  const { main } = state.selection
  const picture = main.empty ? undefined : pictureAt(state, main.from)
  return picture && covers(picture, main) ? picture : undefined
}

/** Changes the selected picture, which stays selected. */
export function changePicture(view: EditorView, attributes: Partial<PictureAttributes>): void {
  const { state } = view
  const picture = selectedPicture(state)
  if (!picture) return
  const { from, to } = picture
  const source = sourceOf({ ...picture, ...attributes })
  const insert = nodeAround(state, from, /^Table$/, 1) ? source.replaceAll('|', '&#124;') : source
  if (insert === state.sliceDoc(from, to)) return
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from, head: from + insert.length },
    userEvent: 'input.picture',
    annotations: writesMarkdown,
  })
}

function sourceOf({ address, description, width }: PictureAttributes): string {
  if (!width || !/^(?:https?:\/\/|\/files\/)/i.test(address)) return `!${linkTo(description, destination(address))}`
  const quoted = (text: string) => `"${markdown.utils.escapeHtml(text).replaceAll('\\', '&#92;')}"`
  return `<img src=${quoted(address)} alt=${quoted(description)} width="${width}">`
}
