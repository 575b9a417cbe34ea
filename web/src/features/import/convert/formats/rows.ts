// A table as a note with a view, and a note below it for each row.
import { markdownOfText } from '@/lib/markdown/text'
import { unguarded } from '@/lib/properties/cell'
import { title as titleColumn } from '@/lib/properties/filter'
import { isName } from '@/lib/properties/set'
import { fencedView, newTable } from '@/lib/properties/template'
import { type Found, type Loss, paragraphs, Rank } from '../note'
import { nameIn, stemOf } from '../../read/paths'
import { LeftOut, someOf } from '../../report/problem'
import { withProperties } from '../properties'
import { isPlainList } from './cellLists'
import { type Dialect, typedColumns, type Values } from './columns'
import { readCsv } from './csv'
import { quoteLosses } from './table'

export const viewOf = (names: string[]): string =>
  newTable('Table', [titleColumn, ...names.filter(isName).map((name) => `note.${name}`)])

export interface Row {
  title: string
  /** From 1. */
  position: number
  values: Values
}

/** A later import recognises the row by its title and its values, wherever it is in the table then. */
export const rowNote = ({ path, rank }: Pick<Found, 'path' | 'rank'>, { title, position, values }: Row): Found => ({
  path: `${path}/row ${position}`,
  key: `${path} ${title}`,
  parent: path,
  position,
  rank,
  title,
  tags: [],
  properties: withProperties(undefined, values),
  body: '',
})

const spreadsheet: Dialect = { flags: ['TRUE', 'FALSE'], isList: isPlainList }

const filledIn = (line: string[]) => line.filter(Boolean).length

/** The head is the first line with several cells. A narrow one is a remark if it has a colon, or a gap below it. */
function headIn(lines: string[][]): number {
  const first = lines.slice(0, 50)
  const widest = Math.max(...first.map(filledIn))
  function isHead(line: string[], at: number): boolean {
    const isRemark = /[:：]$/.test(line.find(Boolean) ?? '') || !filledIn(first[at + 1] ?? ['last'])
    return filledIn(line) > widest / 2 || (filledIn(line) > 1 && !isRemark)
  }
  return Math.max(first.findIndex(isHead), 0)
}

const guess = (cause: Loss['cause'], detail?: string): Loss => ({ why: 'partly', cause, detail, isInText: true })

/** Reads a CSV file whose first column has the titles. Lines above its head stay text. */
export function* csvNotes(path: string, text: string): Generator<Found> {
  const csv = readCsv(text, { mayBeList: true })
  if (csv.unclosed) throw new LeftOut('unreadable', { cause: 'openQuote', detail: String(csv.unclosed) })
  const lines = csv.rows.map((line) => line.map((cell) => unguarded(cell.trim())))
  const start = headIn(lines)
  const above = lines.slice(0, start).filter(filledIn)
  const below = lines.slice(start).filter(filledIn)
  const filled = new Set(below.flatMap((line) => line.flatMap((cell, at) => (cell ? at : []))))
  const [head = [], ...rows] = below.map((line) => line.filter((_, at) => filled.has(at)))
  const cells = rows.map((row) => row.slice(1).map((text) => ({ text })))
  const { names, rows: values, losses } = typedColumns(head.slice(1), cells, spreadsheet)
  losses.push(...quoteLosses(csv))
  if (csv.isList) losses.push(guess('oneColumn'))
  if (above.length || filledIn(head.slice(1)) < filled.size - 1)
    losses.push(guess('head', someOf(head.filter(Boolean))))

  const table = { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [], losses }
  const remarks = above.map((line) => markdownOfText(line.filter(Boolean).join(', ')))
  // The id tells it from the plain table that an earlier import may have made of this file.
  yield { ...table, id: `rows of ${path}`, isTable: true, body: paragraphs(...remarks, fencedView(viewOf(names))) }
  for (const [at, [title = '', ...others]] of rows.entries()) {
    const named = others.flatMap((cell, column) => (cell ? `${head[column + 1] ?? ''}: ${cell}` : []))
    yield { ...rowNote(table, { title, position: at + 1, values: values[at]! }), cells: named.sort().join('\n') }
  }
}
