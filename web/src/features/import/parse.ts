import { type DefaultTreeAdapterTypes as Tree, parse } from 'parse5'
import type { Piece } from './convert'
import { pageOf } from './dom'

/**
 * Reads HTML as browsers do. A browser's own parser reports each style attribute as a breach of the
 * content security policy, which takes many times longer than reading it.
 */
export const parseHtml = (html: string): Document => pageOf(piecesOf(html))

function piecesOf(html: string): Piece[] {
  const pieces: Piece[] = []
  const root = parse(html, { scriptingEnabled: false }).childNodes.find(({ nodeName }) => nodeName === 'html') as Tree.Element
  const left: (Tree.ChildNode | 0)[] = [...root.childNodes].reverse()
  for (let node = left.pop(); node !== undefined; node = left.pop()) {
    if (node === 0) pieces.push(0)
    else if ('value' in node) pieces.push(node.value)
    else if ('tagName' in node) {
      pieces.push([node.tagName, node.attrs.map(({ name, value }) => [name, value])])
      left.push(0)
      for (const child of node.childNodes.reverse()) left.push(child)
    }
  }
  return pieces
}
