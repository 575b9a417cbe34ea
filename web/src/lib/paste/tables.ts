import type TurndownService from 'turndown'
import { asMarkdown } from './blocks'
import { isBlank, isBlock, isBreak, rename, styleOf, unwrap, walk } from './dom'

/** Rewrites tables as GFM has them: one line of text in each cell, no merged cells. */
export function normalizeTables(root: HTMLElement): void {
  for (const caption of root.querySelectorAll('caption')) caption.closest('table')!.before(rename(caption, 'p'))
  for (const table of root.querySelectorAll('table')) {
    if (!root.contains(table) || isLayout(table)) continue
    splitCells(table, widthOf(table))
    table.dataset.columns = String(widthOf(table))
    for (const row of table.rows) for (const cell of row.cells) flatten(cell)
    const head = table.rows[0]!
    for (const part of [head, ...head.cells]) part.dataset.heading = ''
  }
}

/** Whether a table only arranges other tables or blocks of code. One with headings, or with the role `table`, has data. */
function isLayout(table: HTMLTableElement): boolean {
  const rows = [...table.rows]
  if (widthOf(table) < 2) return true
  if (rows.length < 2) return !!table.querySelector('table, pre')
  const hasHeadings = table.getAttribute('role') === 'table' || rows.some(({ cells }) => [...cells].some(({ localName }) => localName === 'th'))
  return !hasHeadings && !!table.querySelector('table')
}

const widthOf = ({ rows }: HTMLTableElement) => [...rows].reduce((width, { cells }) => Math.max(width, cells.length), 0)

/** Puts empty cells where a merged cell reaches. A merged cell may claim any number of columns. */
function splitCells(table: HTMLTableElement, limit: number): void {
  const covered: number[] = [] // for each column, the rows that the cell above still covers
  const addCell = (row: HTMLTableRowElement, column: number) => row.insertBefore(table.ownerDocument.createElement('td'), row.cells[column] ?? null)
  for (const row of table.rows) {
    for (let column = 0; column < row.cells.length || covered[column]; column++) {
      if (covered[column]) {
        covered[column]!--
        addCell(row, column)
        continue
      }
      const { colSpan, rowSpan } = row.cells[column]!
      const end = column + Math.min(colSpan, limit)
      covered[column] = Math.max(0, rowSpan - 1)
      while (++column < end) {
        covered[column] = Math.max(0, rowSpan - 1)
        addCell(row, column)
      }
      column--
    }
  }
}

/** Makes a line of each block in a cell, and of each row of a table in it. Items get a bullet, a number or a box. */
function flatten(cell: Element): void {
  const page = cell.ownerDocument
  for (const block of cell.querySelectorAll('pre')) asLinesOfCode(block)
  for (const inner of cell.querySelectorAll('td, th')) {
    if (inner.nextElementSibling) inner.after(' · ')
    for (const paragraph of inner.querySelectorAll('p:only-child')) unwrap(paragraph)
    unwrap(inner)
  }
  for (const columns of cell.querySelectorAll('colgroup')) columns.remove()
  for (const element of [...cell.querySelectorAll('*')].filter(isBlock)) {
    element.before(page.createElement('br'), bulletOf(element))
    element.after(page.createElement('br'))
    unwrap(element)
  }
  // Of the breaks between two lines, the first one stays.
  const breaks: Element[] = []
  const kept = new Set<Element>()
  let [isBehindText, open]: [boolean, Element | undefined] = [false, undefined]
  walk(cell, (node) => {
    if (isBreak(node)) {
      breaks.push(node)
      if (isBehindText) open ??= node
    } else if (!node.firstChild && !isBlank(node)) {
      if (open) kept.add(open)
      isBehindText = !/^(?:[•☐☑]|\d+\.) $/.test(node.textContent!)
      open = undefined
    }
  })
  for (const br of breaks) br.replaceWith(kept.has(br) ? asMarkdown(page, '<br>') : ' ')
}

/** Spaces that indent a line become such that Markdown keeps. */
function asLinesOfCode(block: Element): void {
  const page = block.ownerDocument
  const lines = block.textContent.split('\n').filter((line) => line.trim())
  block.replaceChildren()
  for (const line of lines) {
    const code = page.createElement('code')
    code.textContent = line.trim()
    const indent = line.search(/\S/)
    block.append(...(indent ? [asMarkdown(page, '&nbsp;'.repeat(indent))] : []), code, page.createElement('br'))
  }
}

function bulletOf(element: Element): string {
  if (element.localName !== 'li') return ''
  const { task, number } = (element as HTMLElement).dataset
  return task ? (task === 'x' ? '☑ ' : '☐ ') : number ? `${number}. ` : '• '
}

const columnsOf = (node: Node) => Number((node as Element).closest<HTMLElement>('table')?.dataset.columns ?? 0)

/** Adds rules for tables of data. Other tables only arrange blocks. */
export function addTables(service: TurndownService): void {
  service.addRule('cell', {
    filter: (node) => /^t[dh]$/.test(node.localName) && columnsOf(node) > 0,
    replacement: (content) => ` ${content.trim().replace(/ *<br> */g, '<br>').replace(/\ufdd0?\|/g, '\\|')} |`.replace('  ', ' '),
  })
  service.addRule('row', {
    filter: (node) => node.localName === 'tr' && columnsOf(node) > 0,
    replacement: (content, node) => {
      const row = node as HTMLTableRowElement
      if (!row.hasAttribute('data-heading')) return `|${content}\n`
      const missing = columnsOf(row) - row.cells.length
      const line = [...row.cells].map((cell) => ` ${ruleOf(cell)} |`).join('') + ' --- |'.repeat(missing)
      return `|${content}${' |'.repeat(missing)}\n|${line}\n`
    },
  })
  service.addRule('rows', {
    filter: (node) => /^t(?:head|body|foot)$/.test(node.localName) && columnsOf(node) > 0,
    replacement: (content) => content,
  })
}

/** The line below a heading, which aligns its column. */
function ruleOf(cell: Element): string {
  const side = cell.getAttribute('align') ?? styleOf(cell, 'text-align')
  return side === 'right' ? '--:' : side === 'center' ? ':-:' : '---'
}
