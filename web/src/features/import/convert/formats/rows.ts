// A table as a note with a view, and a note below it for each row.
import { markdownOfText } from '@/lib/paste/convert'
import { unguarded } from '@/lib/properties/cell'
import { title as titleColumn } from '@/lib/properties/filter'
import { isName } from '@/lib/properties/set'
import { fencedView, newTable } from '@/lib/properties/template'
import { type Found, paragraphs, Rank } from '../note'
import { nameIn, stemOf } from '../../read/paths'
import { someOf } from '../../report/problem'
import { withProperties } from '../properties'
import { isPlainList } from './cellLists'
import { type Dialect, typedColumns, type Values } from './columns'
import { recordsOf } from './table'

export const viewOf = (names: string[]): string =>
  newTable('Table', [titleColumn, ...names.filter(isName).map((name) => `note.${name}`)])

export interface Row {
  title: string
  /** From 1. */
  position: number
  values: Values
}

/** A later import recognises the row by its title, wherever it is in the table then. */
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

/** The head is the first line that fills most columns. */
function headIn(lines: string[][]): number {
  const widths = lines.slice(0, 50).map((line) => line.filter(Boolean).length)
  return widths.findIndex((width) => width > Math.max(...widths) / 2)
}

/** Reads a CSV file whose first column has the titles. Lines above its head stay text. */
export function* csvNotes(path: string, text: string): Generator<Found> {
  const lines = recordsOf(text)
    .map((line) => line.map((cell) => unguarded(cell.trim())))
    .filter((line) => line.some(Boolean))
  const start = headIn(lines)
  const above = lines.slice(0, start).map((line) => markdownOfText(line.filter(Boolean).join(', ')))
  const below = lines.slice(start)
  const filled = new Set(below.flatMap((line) => line.flatMap((cell, at) => (cell ? at : []))))
  const [head = [], ...rows] = below.map((line) => line.filter((_, at) => filled.has(at)))
  const cells = rows.map((row) => row.slice(1).map((text) => ({ text })))
  const { names, rows: values, losses } = typedColumns(head.slice(1), cells, spreadsheet)
  const lists = new Set(values.flat().flatMap(([name, value]) => (Array.isArray(value) ? name : [])))
  if (lists.size) losses.push({ why: 'partly', cause: 'listColumn', detail: someOf([...lists]), isInText: true })
  const table = { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [], losses }
  // The id tells it from the plain table that an earlier import may have made of this file.
  yield { ...table, id: `rows of ${path}`, body: paragraphs(...above, fencedView(viewOf(names))) }
  for (const [at, [title = '']] of rows.entries()) {
    yield rowNote(table, { title, position: at + 1, values: values[at]! })
  }
}
