import { type DefaultTreeAdapterTypes as Tree, defaultTreeAdapter, parse } from 'parse5'
import type { Piece } from './toMarkdown'
import { pageOf } from './dom'

/**
 * Reads HTML as browsers do. A browser's own parser reports each style attribute as a breach of the
 * content security policy, which takes many times longer than reading it.
 */
export const parseHtml = (html: string): Document => pageOf(piecesOf(html))

/** For each element the parser may look at all that are open. This gives up on a page that is thousands deep. */
function bounded(length: number): typeof defaultTreeAdapter {
  let [depth, steps] = [0, 50_000_000 + 20 * length]
  const onItemPush = () => {
    if ((steps -= ++depth) < 0) throw new Error('the page is nested too deeply')
  }
  return { ...defaultTreeAdapter, onItemPush, onItemPop: () => depth-- }
}

function piecesOf(html: string): Piece[] {
  const pieces: Piece[] = []
  const root = parse(html, { scriptingEnabled: false, treeAdapter: bounded(html.length) }).childNodes.find(({ nodeName }) => nodeName === 'html') as Tree.Element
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
