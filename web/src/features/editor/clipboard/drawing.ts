// Where a saved drawing goes in the text.
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { fileAt } from '../../files/link'
import { useFiles } from '../../files/store'
import { changePicture, pictureAt } from '../format/picture'
import { writesMarkdown } from '../repair/edit'
import { insertFile } from './attach'

/** A drawing is an attached SVG that contains its scene. */
export async function isDrawingAt(address: string): Promise<boolean> {
  const file = fileAt(address)
  const files = useFiles()
  const content = file && (await files.read(file.id).catch(() => undefined))
  return content?.type === 'image/svg+xml' && (await content.text()).includes('payload-type:application/vnd.excalidraw')
}

/** The picture with this address that is nearest to a position. */
function nearest(state: EditorState, address: string, at: number) {
  const text = state.doc.toString()
  const places: number[] = []
  for (let next = text.indexOf(address); next >= 0; next = text.indexOf(address, next + 1)) places.push(next)
  const pictures = places.flatMap((place) => pictureAt(state, place) ?? []).filter((one) => one.address === address)
  return pictures.sort((a, b) => Math.abs(a.from - at) - Math.abs(b.from - at))[0]
}

/**
 * Replaces the picture that was opened at a position. If somebody has changed or deleted that meanwhile, the drawing
 * goes below its block. A new one takes its empty line.
 */
export function putDrawing(view: EditorView, opened: { at: number; address?: string }, markdown: string): void {
  const { state } = view
  const at = Math.min(opened.at, state.doc.length)
  const picture = opened.address && nearest(state, opened.address, at)
  if (picture) {
    view.dispatch({ selection: { anchor: picture.from, head: picture.to } })
    changePicture(view, { address: /\(([^()]*)\)$/.exec(markdown)![1]! })
    return view.dispatch({ selection: { anchor: view.state.selection.main.to } }) // or the next key would replace it
  }
  const line = state.doc.lineAt(at)
  if (!/[\p{L}\d|]/u.test(line.text.replace(/^[\s>]*(?:\d+[.)]|[-*+] \[.\])/, ''))) {
    view.dispatch({ selection: { anchor: line.to } })
    return insertFile(view, markdown, false)
  }
  const end = syntaxTree(state).topNode.childAfter(line.from)?.to ?? state.doc.length
  const insert = `\n\n${markdown}\n`
  view.dispatch({
    changes: { from: end, insert },
    selection: { anchor: end + insert.length },
    scrollIntoView: true,
    userEvent: 'input.picture',
    annotations: writesMarkdown,
  })
}
