// The cells of Notion's databases, as its CSV files, its Markdown and its HTML write them.
import { linkTo } from '@/lib/markdown/links'
import type { Value } from '@/lib/properties/value'
import type { Folders } from '../../read/folders'
import { paragraphs } from '../note'
import { decoded, folderOf, resolved } from '../../read/paths'
import { linkToFile } from '../links'
import { isMultiSelect } from './cellLists'
import type { Cell, Dialect } from './columns'

export const notionDialect: Dialect = { flags: ['Yes', 'No'], isList: isMultiSelect }

export type NamedCells = [name: string, cell: Cell][]

const link = (text: string, address: string) => linkTo(text, /[\s()]/.test(address) ? `<${address}>` : address)

/** What follows a page's title in `Otter, Ltd (Firms/Otter%20….md), Rose (…)`. */
const pageAddress = / \(((?:\S*|[^()\n]*)[0-9a-f]{32}(?:\.(?:md|csv|html)|\?\S*?)?)\)(?:, |$)/

function pagesIn(text: string): string[] | undefined {
  const parts = text.split(pageAddress)
  if (parts.pop() || text.includes('\n')) return undefined
  return parts.flatMap((part, at) => (at % 2 ? link(parts[at - 1]!, part) : []))
}

/** A path starts beside the page, or in any folder around it. Files on the web stay addresses. */
function filesIn(text: string, from: string, folders: Folders): string[] | undefined {
  const items = text.split(', ')
  const find = (path: string) => folders.at(resolved(folderOf(from), path)) ?? folders.above(from, path)
  const files = items.map((item) => find(decoded(item)) ?? find(item))
  if (!files.some(Boolean)) return undefined
  return files.map((file, at) => (file ? linkToFile(file.path) : items[at]!))
}

/** Reads a cell of the CSV or Markdown file at `from`. */
export function cellOfText(typed: string, from: string, folders: Folders): Cell {
  const text = typed.trim()
  return text ? { text, value: pagesIn(text) ?? filesIn(text, from, folders) } : { text }
}

/**
 * Takes the lines `Name: value` from below the title of a page in Markdown. `row` has the cells of the CSV file,
 * which show where a value of several lines ends.
 */
export function splitLines(
  page: string,
  head: string[],
  row: Cell[] = [],
): { rest: string; lines: [string, string][] } {
  const [heading] = /^(?:# .*\n*)?/.exec(page)!
  const left = new Set([...head.keys()].slice(1))
  const lines: [string, string][] = []
  let below = page.slice(heading.length)
  for (;;) {
    const at = [...left].find((one) => below.startsWith(`${head[one]}: `))
    if (at === undefined) return { rest: heading + paragraphs(below), lines }
    const [name, cell] = [head[at]!, row[at]?.text ?? '']
    below = below.slice(name.length + 2)
    const known = below.startsWith(cell) ? cell : ''
    const value = known + /.*/.exec(below.slice(known.length))![0]
    lines.push([name, value])
    below = below.slice(value.length).replace(/^\n/, '')
    left.delete(at)
  }
}

function valueOf(cell: Element, kind: string, text: string): Value | undefined {
  const all = (selector: string) => [...cell.querySelectorAll(selector)]
  const options = all('.selected-value').map(({ textContent }) => textContent.trim())
  if (kind === 'multi_select' || options.length > 1) return options
  const people = all('.user').map(({ lastChild }) => lastChild?.textContent?.trim() ?? '')
  if (people.length && kind !== 'text') return people
  if (/^(?:url|email|phone_number|select|status)$/.test(kind)) return text
  const anchors = all('a[href]')
  const links = anchors.map((one) => link(one.textContent.trim(), one.getAttribute('href')!))
  if (!links.length) return kind === 'text' ? text : undefined
  const unlinked = anchors.reduce((rest, { textContent }) => rest.replace(textContent.trim(), ''), text)
  // A value is a link only as a whole.
  return /[^\s,]/.test(unlinked) ? [text, ...links] : links
}

/** Reads a cell of HTML. Only the page of a row names the `kind` of a property. */
export function cellOfElement(cell: Element, kind = ''): Cell {
  if (cell.querySelector('.checkbox-on')) return { text: notionDialect.flags[0], value: 'true' }
  if (cell.querySelector('.checkbox-off')) return { text: notionDialect.flags[1], value: 'false' }
  for (const lineBreak of cell.querySelectorAll('br')) lineBreak.replaceWith('\n')
  const text = cell.textContent.trim()
  const value = valueOf(cell, kind, text)
  return value?.length ? { text, value } : { text }
}

/** Takes the properties from a page in HTML. */
export function takeCells(page: Document): NamedCells {
  const cells: NamedCells = []
  for (const row of page.querySelectorAll('table.properties tr')) {
    const [name, cell] = [row.querySelector('th'), row.querySelector('td')]
    if (!name || !cell) continue
    cells.push([name.textContent.trim(), cellOfElement(cell, /property-row-(\w+)/.exec(row.className)?.[1])])
    row.remove()
  }
  if (!page.querySelector('table.properties tr')) page.querySelector('table.properties')?.remove()
  return cells
}
