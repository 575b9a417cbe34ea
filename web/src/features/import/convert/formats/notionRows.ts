// The notes of a Notion database: one with a table view, and one below it for each row.
import { markdownOfText, markdownTable } from '@/lib/markdown/text'
import { fencedView, viewLanguage } from '@/lib/properties/template'
import { rowAlias } from '../../plan/addresses'
import type { Folders } from '../../read/folders'
import { type Found, type Loss, Rank } from '../note'
import { folderOf, nameIn, stemOf } from '../../read/paths'
import { withProperties } from '../properties'
import { typedColumns } from './columns'
import { filledRows, splitCsv } from './csv'
import { cellOfText, type NamedCells, notionDialect } from './notionCells'
import { type Database, databaseAt } from './notionDatabase'
import { ownTable, twinOf } from './notionFiles'
import { rowNote, viewOf } from './rows'

/** Reads a CSV file. Beside its page as HTML, it is only a file. A linked view stays a plain table. */
export async function notionTableNote(path: string, text: string, folders: Folders): Promise<Found | undefined> {
  if (twinOf(path, folders, '.html')) return undefined
  const note = { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [] }
  const database = await databaseAt(path, folders)
  if (database) return { ...note, isTable: true, body: fencedView(viewOf(database.names)), losses: database.losses }
  const markdownOf = (cell: string) =>
    [cellOfText(cell, path, folders).value ?? markdownOfText(cell.trim(), 'line')].flat().join(', ')
  return { ...note, body: markdownTable(filledRows(splitCsv(text, ',')).map((row) => row.map(markdownOf))) }
}

/** Puts a view in the place of the table in a database's page. */
export function showAsView(page: Document, { names }: Database): void {
  const [block, code] = [page.createElement('pre'), page.createElement('code')]
  code.className = `language-${viewLanguage}`
  code.textContent = viewOf(names)
  block.append(code)
  const table = page.querySelector(ownTable)
  if (table) table.replaceWith(block)
  else page.querySelector('.page-body')!.append(block)
}

/** If the note is a database, the notes of its rows that have no page. */
export async function* rowsWithoutPage(note: Found, folders: Folders): AsyncGenerator<Found> {
  for (const row of (await databaseAt(note.path, folders))?.withoutPage ?? []) {
    yield { ...rowNote(note, row), aliases: rowAlias(note.path, row.title) }
  }
}

/** Gives a page the values and the place of its row. Without one, it keeps its `own` and comes beside the database. */
export function asRow(note: Found, own: NamedCells, database: Database | undefined): Found {
  const row = database?.pages.get(note.path)
  if (database && row) {
    const properties = withProperties(note.properties, row.values)
    return { ...note, title: row.title || note.title, parent: database.table.path, position: row.position, properties }
  }
  const [names, cells] = [own.map(([name]) => name), own.map(([, cell]) => cell)]
  const { rows, losses } = typedColumns(names, [cells], notionDialect)
  const noRow: Loss[] = database ? [{ why: 'partly', cause: 'noRow', isInText: true }] : []
  return {
    ...note,
    parent: database && folderOf(database.table.path),
    properties: withProperties(note.properties, rows[0]!),
    losses: [...(note.losses ?? []), ...losses, ...noRow],
  }
}
