import { DOMParser as Parser } from 'linkedom/worker'
import { type DefaultTreeAdapterTypes as Tree, parse } from 'parse5'
import type { Piece } from '@/features/import/convert'
import { pageOf } from '@/features/import/dom'

/** Reads HTML exactly as browsers do: parse5 puts every element where they would. */
class DOMParser {
  parseFromString(text: string, type: 'text/html' | 'text/xml') {
    return type === 'text/html' ? pageOf(piecesOf(text)) : new Parser().parseFromString(text, type)
  }
}

Object.assign(globalThis, { DOMParser })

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
