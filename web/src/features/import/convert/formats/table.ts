import { markdownOfText, markdownTable } from '@/lib/markdown/text'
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
  const rows = filledRows(csv).map((row) => row.map((cell) => cell.trim()))
  const wide = rows.findIndex((row) => row.slice(1).some(Boolean))
  const head = Math.max(wide, 0)
  const titles = rows.slice(0, head).map(([title = '']) => markdownOfText(title))
  const cells = rows.slice(head).map((row) => row.map((cell) => markdownOfText(cell, 'line')))
  return {
    ...note,
    body: paragraphs(...titles, markdownTable(cells)),
    seen: { text: [...titles, ...cells.flat()].join('\n'), addresses: [], isSource: true },
    losses: quoteLosses(csv),
  }
}

export const quoteLosses = ({ irregular }: Csv): Loss[] =>
  irregular.length
    ? [{ why: 'partly', cause: 'strayQuote', detail: someOf(irregular.map(String)), isInText: true }]
    : []
