// The importer's DOM. It is the same in the page, in a worker and in the command.
import { DOMParser, HTMLElement } from 'linkedom/worker'
import type { Piece } from './toMarkdown'

if (typeof Node === 'undefined') Object.assign(globalThis, { Node: { ELEMENT_NODE: 1, TEXT_NODE: 3 } })

/** As in browsers, deeper elements stand beside each other. */
const deepest = 512

/** Builds a page from what is in its <html>. */
export function pageOf(pieces: Piece[]): Document {
  const page = new DOMParser().parseFromString('<html></html>', 'text/html') as unknown as Document
  const open: Element[] = [page.documentElement]
  for (const piece of pieces) {
    const parent = open[Math.min(open.length, deepest) - 1]!
    if (piece === 0) open.pop()
    else if (typeof piece === 'string') parent.appendChild(page.createTextNode(piece))
    else {
      const element = page.createElement(piece[0])
      for (const [name, value] of piece[1]) element.setAttribute(name, value)
      open.push(parent.appendChild(element))
    }
  }
  return page
}

/** The order in which a table shows its parts. */
const parts = ['thead', 'tbody', 'tfoot']
const childrenOf = (element: Element, ...names: string[]) => [...element.children].filter(({ localName }) => names.includes(localName))

const spanOf = (name: string, least: number) => ({
  get(this: Element) {
    const span = Number.parseInt(this.getAttribute(name) ?? '', 10)
    return span >= least ? span : 1
  },
})

// Of tables, of rows and of cells.
Object.defineProperties(HTMLElement.prototype, {
  rows: {
    get(this: Element) {
      const all = childrenOf(this, 'tr', ...parts).map((part) => ({ part, place: part.localName === 'tr' ? 1 : parts.indexOf(part.localName) }))
      return all.sort((a, b) => a.place - b.place).flatMap(({ part }) => (part.localName === 'tr' ? part : childrenOf(part, 'tr')))
    },
  },
  cells: {
    get(this: Element) {
      return childrenOf(this, 'td', 'th')
    },
  },
  colSpan: spanOf('colspan', 1),
  rowSpan: spanOf('rowspan', 0),
})
