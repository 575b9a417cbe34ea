import TurndownService from 'turndown'
import { addBlocks, normalizeDetails, normalizeFormulas } from './blocks'
import { normalizeBreaks, normalizeLines } from './breaks'
import { addCode, joinCode, normalizeCode } from './code'
import { keepStyles, limitDepth, moveChildren } from './dom'
import { normalizeFormats } from './formats'
import { addLinks, normalizeLinks } from './links'
import { addLists, normalizeLists } from './lists'
import { escapeMarks, literal } from './literal'
import { addMarks } from './marks'
import { addTables, normalizeTables } from './tables'

const converter = createConverter()

function createConverter(): TurndownService {
  const service = new TurndownService({ headingStyle: 'atx', hr: '---' })
  service.escape = literal
  service.use([addMarks, addLinks, addCode, addLists, addTables, addBlocks])
  return service
}

/** Elements whose text no reader of the page sees. */
export const unseen = [
  'script, style, title, meta, noscript, template, svg, annotation, .katex-mathml, .sr-only, .visually-hidden, [hidden]',
  '[style*="display:none"], [style*="display: none"], [style*="mso-hide:all"]',
].join()

/** Converts HTML from a web page or word processor to Markdown that reads the same. */
export const markdownOf = (html: string): string => markdownIn(new DOMParser().parseFromString(html, 'text/html'))

/** WebKit and Chromium copy an ordinary space beside a link or a format as a no-break space in such an element. */
function restoreSpaces(root: HTMLElement): void {
  for (const span of root.querySelectorAll('span.Apple-converted-space, span:not([class], [style])')) {
    if (!span.children.length && span.textContent === '\u00a0') span.replaceWith(' ')
  }
}

/** Converts a page, which it changes. */
export function markdownIn(page: Document): string {
  keepStyles(page)
  const root = page.body
  restoreSpaces(root)
  normalizeFormulas(root)
  for (const element of root.querySelectorAll(unseen)) element.remove()
  for (const normalize of [limitDepth, normalizeCode, normalizeDetails, normalizeLines, normalizeLists, normalizeTables, normalizeLinks, normalizeFormats, joinCode, normalizeBreaks]) normalize(root)
  return escapeMarks(converter.turndown(root).trim())
}

/** Converts HTML to one line, for a cell of a table. */
export function markdownOfCell(html: string): string {
  const page = new DOMParser().parseFromString(html, 'text/html')
  const table = page.createElement('table')
  table.setAttribute('role', 'table')
  table.insertRow()
  const row = table.insertRow()
  moveChildren(page.body, row.insertCell())
  row.insertCell() // a table of one column would count as layout
  page.body.append(table)
  return markdownIn(page).split('\n').at(-1)!.slice('|'.length, -'| |'.length).trim()
}
