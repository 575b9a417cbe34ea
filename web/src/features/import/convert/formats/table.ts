import Papa from 'papaparse'
import { markdownOfText } from '@/lib/paste/convert'
import { type Found, paragraphs, Rank } from '../note'
import { nameIn, stemOf } from '../../read/paths'
import { isTooLong } from '../limits'
import { LeftOut } from '../../report/problem'

/** Excel's way to name the separator. */
const separatorLine = /^"?sep=(.)"?\n/i

/** Reads a table. Lines above its head, such as a title, stay text. */
export function tableNote(path: string, text: string): Found {
  const note = { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [] }
  if (isTooLong(text)) return { ...note, body: text }
  const [line = '', named] = separatorLine.exec(text) ?? []
  const rows = rowsOf(text.slice(line.length), named).map((row) => row.map((cell) => markdownOfText(cell.trim())))
  const head = Math.max(rows.findIndex((row) => row.slice(1).some(Boolean)), 0)
  return { ...note, body: paragraphs(...rows.slice(0, head).map(([title]) => title), tableOf(rows.slice(head))), seen: { text: rows.flat().join('\n'), addresses: [], isSource: true } }
}

/** A table of cells that are Markdown. It is as wide as its widest row. */
export function tableOf([head = [], ...rows]: string[][]): string {
  const columns = Array.from({ length: rows.reduce((width, { length }) => Math.max(width, length), head.length) })
  const line = (cells: string[]) => `| ${columns.map((_, at) => (cells[at] ?? '').replace(/\\?\|/g, '\\|').replaceAll('\n', '<br>')).join(' | ')} |`
  return columns.length ? [line(head), `|${columns.map(() => ' --- |').join('')}`, ...rows.map(line)].join('\n') : ''
}

export const rowsOf = (text: string, delimiter = separatorOf(text)): string[][] => Papa.parse<string[]>(text, { delimiter, newline: '\n', skipEmptyLines: true }).data

/** The rows of a file in which each must be found. Throws if a quote is not closed. */
export function recordsOf(file: string): string[][] {
  const [line = '', named] = separatorLine.exec(file) ?? []
  const text = file.slice(line.length)
  const parse = (delimiter: string) => Papa.parse<string[]>(text, { delimiter, newline: '\n', skipEmptyLines: true })
  const split = parse(named ?? separatorOf(text))
  // In a list of titles, some may have a comma or a semicolon.
  const wide = split.data.filter(({ length }) => length > 1).length
  const isList = split.data[0]?.length === 1 && wide < Math.max(2, split.data.length / 3)
  const { data, errors } = isList ? parse('\0') : split
  const open = errors.find(({ code }) => code === 'MissingQuotes')
  if (!open) return data
  const lineNumber = (line + text.slice(0, open.index)).split('\n').length
  throw new LeftOut('unreadable', { cause: 'openQuote', detail: String(lineNumber) })
}

/** The separator that gives the most rows of one width. The comma comes last, because numbers have it, too. */
function separatorOf(text: string): string {
  const isOneColumn = /^[^,;\t\n]*(?:\n-?[\d.]+(?:,\d+)?)+\n*$/.test(text.slice(0, 2_000).replace(/,$/, ''))
  const separators = ['\t', ';', ',']
  const scores = separators.map((delimiter) => {
    const widths = Papa.parse<string[]>(text, { delimiter, newline: '\n', skipEmptyLines: true, preview: 50 }).data.map(({ length }) => length)
    return Math.max(0, ...widths.map((width) => (width > 1 ? widths.filter((other) => other === width).length : 0)))
  })
  return isOneColumn ? ';' : separators[scores.indexOf(Math.max(...scores))]!
}
