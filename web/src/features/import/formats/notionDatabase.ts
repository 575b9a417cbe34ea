// A database of Notion becomes a note with a table view. Its rows are the pages in its folder.
import { today } from '@/lib/markdown/day'
import { linkTo } from '@/lib/markdown/links'
import { markdownOfText } from '@/lib/paste/convert'
import { title } from '@/lib/properties/filter'
import { isName } from '@/lib/properties/set'
import { fencedView, newTable } from '@/lib/properties/template'
import type { Value } from '@/lib/properties/value'
import { dateOf } from '../dates'
import { type Folders, tryRead } from '../folders'
import {
  decoded,
  endingOf,
  folderOf,
  type Found,
  nameIn,
  nameOf,
  notionIdOf,
  paragraphs,
  plainly,
  Rank,
  stemOf,
} from '../found'
import { linkToFile } from '../links'
import type { Source } from '../source'
import { textOf } from '../text'
import { rowsOf, tableOf } from './table'

/** A property that names another page: `Rose (Plants/Rose%20….md)`. */
export const relation = /(?<=^|: |, )([^\s,:][^\n,:]{0,300}?) \((\S*[0-9a-f]{32}(?:\.md|\.csv|\?\S*?)?)\)/gm

/** A column of the file. Its cells are only text, so all of them together tell its kind. */
interface Column {
  name: string
  isFlag: boolean
  isList: boolean
}

interface Database {
  columns: Column[]
  rows: string[][]
  /** For each row, the path of its page. */
  pages: (string | undefined)[]
  /** Each row has a page, also if they are called differently: `@Last Monday` is a date in the table. */
  isComplete: boolean
}

const stemOfDatabase = (path: string) => stemOf(path).replace(/_all$/, '')

/** The name that a property can have for one of Notion. */
export const propertyName = (name: string): string => name.replaceAll('"', "'").replaceAll('\\', '/').trim()

export const viewOf = (names: string[]): string =>
  newTable('Table', [
    title,
    ...names
      .map(propertyName)
      .filter(isName)
      .map((name) => `note.${name}`),
  ])

/** Writes a date so that it sorts. Other texts stay. */
export function withSortableDate(text: string): string {
  const date = dateOf(text.replace(/^@/, ''))
  if (!date || !/\p{L}.*\d{4}|^\d{4}\//u.test(text)) return text
  return today(date.getTime()) + (text.includes(':') ? ` ${date.toTimeString().slice(0, 5)}` : '')
}

function columnOf(name: string, cells: string[]): Column {
  const different = [...new Set(cells.filter(Boolean))]
  const parts = different.flatMap((cell) => cell.split(', '))
  const isDate = different.some((cell) => dateOf(cell))
  return {
    name,
    isFlag: different.length > 0 && different.every((cell) => cell === 'Yes' || cell === 'No'),
    // Options recur in other combinations. The parts of "Austen, Jane" do not.
    isList: !isDate && parts.every(({ length }) => length <= 40) && new Set(parts).size < parts.length,
  }
}

const databaseIn = (file: Source, folders: Folders): Promise<Database> =>
  folders.memo(`database ${file.path}`, async () => {
    const [head = [], ...rows] = rowsOf(textOf(await file.bytes()), ',')
    const columns = head.map((name, at) =>
      columnOf(
        name,
        rows.map((row) => row[at] ?? ''),
      ),
    )
    const stem = stemOfDatabase(file.path)
    const inFolder = [stem, nameIn(stem)].flatMap((name) => folders.beside(`${folderOf(file.path)}${name}/`))
    const files = inFolder.filter(({ path }) => notionIdOf(path) && endingOf(path) === 'md')
    return { columns, rows, pages: await pagesOf(rows, files), isComplete: files.length >= rows.length }
  })

/** Notion shortens the names of pages, and several rows may have one title. */
async function pagesOf(rows: string[][], files: Source[]): Promise<Database['pages']> {
  const byTitle = new Map<string, { path: string; text: string }[]>()
  for (const file of files) {
    const text = (await tryRead(file, (all) => all.slice(0, 4_000))) ?? ''
    const title = plainly(/^# (.*)/.exec(text)?.[1] ?? '')
    byTitle.set(title, [...(byTitle.get(title) ?? []), { path: file.path, text }])
  }
  return rows.map((row) => {
    const pages = byTitle.get(plainly(row[0] || 'Untitled')) ?? []
    const matches = pages
      .slice(0, 200)
      .map(({ text }) => row.filter((cell) => cell && text.includes(`: ${cell}`)).length)
    return pages.splice(matches.indexOf(Math.max(...matches)), 1)[0]?.path
  })
}

/** Reads a database. The rows that have no page in the export stay a plain table. */
export async function notionDatabaseNote(file: Source, folders: Folders): Promise<Found> {
  const { path } = file
  const { columns, rows, pages, isComplete } = await databaseIn(file, folders)
  const names = columns.map(({ name }) => name)
  const withoutPage = isComplete ? [] : rows.filter((_, at) => !pages[at])
  const others = withoutPage.map((row) => row.map((cell) => cellOf(cell, path, folders)))
  const view = (isComplete || pages.some(Boolean)) && fencedView(viewOf(names.slice(1)))
  const table = !isComplete && tableOf([names.map(markdownOfText), ...others])
  return { path, rank: Rank.document, title: nameIn(stemOf(path)), tags: [], body: paragraphs(view, table) }
}

function filesIn(cell: string, path: string, folders: Folders): string[] | undefined {
  const files = cell.split(', ').map(decoded)
  return files.every((file) => folders.at(folderOf(path) + file)) ? files.map(linkToFile) : undefined
}

const cellOf = (cell: string, path: string, folders: Folders): string =>
  filesIn(cell, path, folders)?.join(' ') ?? markdownOfText(cell.trim()).replace(relation, '[$1]($2)')

function valueOf(text: string, { isFlag, isList }: Column, path: string, folders: Folders): Value {
  const related = [...text.matchAll(relation)]
  if (related.length && related.map(([all]) => all).join(', ') === text) {
    return related.map(([, name, address]) => linkTo(name!, address!))
  }
  if (isFlag) return String(text === 'Yes')
  return filesIn(text, path, folders) ?? (isList ? text.split(', ') : withSortableDate(text))
}

/** The database of the folder that a page is in. Of its two files, one has all rows. */
async function databaseAround(path: string, folders: Folders): Promise<Database | undefined> {
  const folder = folderOf(path).slice(0, -1)
  const isIt = (file: Source) => [stemOfDatabase(file.path), nameIn(stemOf(file.path))].includes(nameOf(folder))
  const file = await folders.memo(`database of ${folder}`, async () => {
    const tables = folders.beside(folder).filter((one) => endingOf(one.path) === 'csv' && isIt(one))
    return tables.find((one) => one.path.endsWith('_all.csv')) ?? tables[0]
  })
  return file && databaseIn(file, folders).catch(() => undefined) // the report names that file
}

/** Takes the lines `Name: value` from below the title of a row's page. Undefined for other pages. */
export async function splitRow(
  path: string,
  text: string,
  folders: Folders,
): Promise<{ file: string; values: (readonly [string, Value])[]; position?: number } | undefined> {
  const database = notionIdOf(path) ? await databaseAround(path, folders) : undefined
  if (!database) return undefined
  const at = database.pages.indexOf(path)
  const [, heading = '', rest = text] = /^(# .*\n*)([^]*)$/.exec(text) ?? []
  const cells = new Map(database.columns.map((column, index) => [column, database.rows[at]?.[index]?.trim() ?? '']))
  let below = rest
  for (const left = new Set(cells.keys()); ;) {
    const column = [...left].find(({ name }) => below.startsWith(`${name}: `))
    if (!column) break
    const [from, cell] = [column.name.length + 2, cells.get(column)!]
    const value = cell.includes('\n') && below.startsWith(cell, from) ? cell : /.*/.exec(below.slice(from))![0]
    cells.set(column, value.trim())
    below = below.slice(from + value.length).replace(/^\n/, '')
    left.delete(column)
  }
  const filled = [...cells].slice(1).filter(([, cell]) => cell)
  const values = filled.map(
    ([column, cell]) => [propertyName(column.name), valueOf(cell, column, path, folders)] as const,
  )
  return { file: heading + paragraphs(below), values, position: at < 0 ? undefined : at + 1 }
}
