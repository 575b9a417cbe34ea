// Joins the table of a Notion database with its pages. The table decides which rows there are.
import type { Folders } from '../../read/folders'
import type { Loss } from '../note'
import { around, endingOf, folderOf, notionIdOf } from '../../read/paths'
import { type Cell, typedColumns } from './columns'
import { notionDialect } from './notionCells'
import { csvOf, folderBelow, inAnyPart, notionFiles, type Page, pagesAmong, type Table, tableIn } from './notionFiles'
import { matchPages } from './notionMatch'
import type { Row } from './rows'

export interface Database {
  table: Table
  /** Those of the properties. */
  names: string[]
  /** By their paths. A page without a row, such as a template, has undefined. */
  pages: Map<string, Row | undefined>
  withoutPage: Row[]
  losses: Loss[]
}

const empty: Cell = { text: '' }

/** The title and the properties of a page, in the order of the columns. */
function cellsOf(page: Page, head: string[], row?: Cell[]): Cell[] {
  const left = [...page.cells(row)]
  function take(column: string): Cell {
    const at = left.findIndex(([name]) => name.trim() === column.trim())
    return at < 0 ? empty : left.splice(at, 1)[0]![1]
  }
  return [{ text: page.title }, ...head.slice(1).map(take)]
}

/** A page knows more of types and links, but it may round a number, or write `Yesterday` for a date. */
function fuller(ofTable = empty, ofPage = empty): Cell {
  if (!ofTable.text) return ofPage
  if (ofPage.value === ofPage.text) return { text: ofTable.text, value: ofTable.text }
  const hasLink = ofPage.text.includes('](') && !ofTable.text.includes('\n')
  return ofPage.value || hasLink ? ofPage : ofTable
}

function joined(table: Table, pages: Page[]): Database {
  const candidates = pages.map((page) => cellsOf(page, table.head))
  const matches = matchPages(table.rows, candidates)
  const pageOf = (at: number) => pages[matches.get(at) ?? -1]
  const shown = new Set(table.head.slice(1).map((name) => name.trim()))
  const onPages = new Set([...matches.values()].flatMap((at) => pages[at]!.cells().map(([name]) => name.trim())))
  const head = [...table.head, ...[...onPages].filter((name) => !shown.has(name))]
  const cells = table.rows.map((row, at) => {
    const page = pageOf(at)
    const own = page ? cellsOf(page, head, row).map((cell, column) => fuller(row[column], cell)) : []
    return [...own, ...row.slice(own.length)].slice(1)
  })
  const { names, rows, losses } = typedColumns(head.slice(1), cells, notionDialect)
  const database: Database = { table, names, losses, pages: new Map(), withoutPage: [] }
  for (const { path } of pages) database.pages.set(path, undefined)
  for (const [at, values] of rows.entries()) {
    const [page, row] = [pageOf(at), { title: table.rows[at]![0]!.text, position: at + 1, values }]
    if (page) database.pages.set(page.path, row)
    else database.withoutPage.push(row)
  }
  return database
}

async function databaseOf(table: Table, folders: Folders, taken: ReadonlySet<string>): Promise<Database> {
  const files = await notionFiles(folders)
  const beside = files.get(inAnyPart(folderOf(table.path)))!
  const folder = folderBelow(table.path, files)
  const free = (folder ? files.get(folder)! : beside).filter(({ path }) => !taken.has(path))
  // An export without folders has the rows among all other pages.
  const pages = (await pagesAmong(free, table, folders)).filter((page) => folder || page.cells().length)
  const database = joined(table, pages)
  const others = beside.filter(({ path }) => path !== table.path && !csvOf(path, folders))
  const isOwn = folder && !others.some(({ path }) => folderBelow(path, files) === folder)
  for (const [path, row] of database.pages) if (!row && !isOwn) database.pages.delete(path)
  return database
}

const rowPages = ({ pages }: Database) => [...pages].flatMap(([path, row]) => (row ? path : []))

/** If two databases match one page, the one with more matches gets it. */
const databasesIn = (folder: string, folders: Folders): Promise<Database[]> =>
  folders.memo(`databases in ${inAnyPart(folder)}`, async () => {
    const taken = new Set<string>()
    const all: Database[] = []
    for (const file of (await notionFiles(folders)).get(inAnyPart(folder)) ?? []) {
      const table = await tableIn(file, folders)
      if (table) all.push(await databaseOf(table, folders, taken))
    }
    all.sort((a, b) => rowPages(b).length - rowPages(a).length || a.withoutPage.length - b.withoutPage.length)
    for (const [at, one] of all.entries()) {
      if (rowPages(one).some((path) => taken.has(path))) all[at] = await databaseOf(one.table, folders, taken)
      for (const path of rowPages(all[at]!)) taken.add(path)
    }
    return all
  })

/** A linked view has a file of its own, which repeats rows of another database. */
async function isLinkedView(database: Database, folders: Folders): Promise<boolean> {
  const { path, head, rows } = database.table
  if (rowPages(database).length || csvOf(path, folders)?.path.endsWith('_all.csv')) return false
  for (const file of folders.sources.filter((one) => one.path.endsWith('_all.csv'))) {
    const other = await tableIn(file, folders)
    if (!other || !head.every((name) => other.head.includes(name))) continue
    const titles = new Set(other.rows.map(([title]) => title?.text))
    if (rows.every((row) => titles.has(row[head.indexOf(other.head[0]!)]?.text))) return true
  }
  return false
}

/** The database that a file is the note of. */
export async function databaseAt(path: string, folders: Folders): Promise<Database | undefined> {
  if (!notionIdOf(path) || endingOf(path) === 'md') return undefined
  const database = (await databasesIn(folderOf(path), folders)).find(({ table }) => table.path === path)
  return database && !(await isLinkedView(database, folders)) ? database : undefined
}

/** The database that a page belongs to. */
export async function databaseAround(path: string, folders: Folders): Promise<Database | undefined> {
  if (!notionIdOf(path)) return undefined
  const folder = folderOf(path)
  const near = [...(await databasesIn(around(folder), folders)), ...(await databasesIn(folder, folders))]
  return near.find(({ pages }) => pages.get(path)) ?? near.find(({ pages }) => pages.has(path))
}
