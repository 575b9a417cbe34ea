import { markdownOfText } from '@/lib/paste/convert'
import { nameIn, stemOf } from '../../read/paths'
import { someOf } from '../../report/problem'
import { isTooLong } from '../limits'
import { type Found, type Loss, paragraphs, Rank } from '../note'
import { type Csv, filledRows, readCsv } from './csv'

/** Reads a table. Lines above its head, such as a title, stay text. */
export function tableNote(path: string, text: string): Found {
  const note = { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [] }
  if (isTooLong(text)) return { ...note, body: text }
  const csv = readCsv(text)
  const rows = filledRows(csv).map((row) => row.map((cell) => markdownOfText(cell.trim())))
  const wide = rows.findIndex((row) => row.slice(1).some(Boolean))
  const head = Math.max(wide, 0)
  return {
    ...note,
    body: paragraphs(...rows.slice(0, head).map(([title]) => title), tableOf(rows.slice(head))),
    seen: { text: rows.flat().join('\n'), addresses: [], isSource: true },
    losses: quoteLosses(csv),
  }
}

export const quoteLosses = ({ irregular }: Csv): Loss[] =>
  irregular.length
    ? [{ why: 'partly', cause: 'strayQuote', detail: someOf(irregular.map(String)), isInText: true }]
    : []

/** A table of cells that are Markdown. It is as wide as its widest row. */
export function tableOf([head = [], ...rows]: string[][]): string {
  const columns = Array.from({ length: rows.reduce((width, { length }) => Math.max(width, length), head.length) })
  const escaped = (cell = '') => cell.replace(/\\?\|/g, '\\|').replaceAll('\n', '<br>')
  const line = (cells: string[]) => `| ${columns.map((_, at) => escaped(cells[at])).join(' | ')} |`
  return columns.length ? [line(head), `|${columns.map(() => ' --- |').join('')}`, ...rows.map(line)].join('\n') : ''
}
