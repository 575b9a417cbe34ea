// Finds and reads the files of Notion's databases: a table, and a folder with the pages of its rows.
import { type Folders, tryRead } from '../../read/folders'
import { endingOf, folderOf, notionFoldersOf, notionIdOf } from '../../read/paths'
import { pause } from '../../read/pause'
import type { Source } from '../../read/source'
import type { Cell } from './columns'
import { parsed } from './html'
import { cellOfElement, cellOfText, type NamedCells, splitLines, takeCells } from './notionCells'
import { filledRows, splitCsv } from './csv'

/** The title is the first column. */
export interface Table {
  /** The file that becomes the note with the view. */
  path: string
  head: string[]
  rows: Cell[][]
}

export interface Page {
  path: string
  title: string
  /** Its properties. Its row shows where those of several lines end. */
  cells(row?: Cell[]): NamedCells
}

export const ownTable = '.page-body > table.collection-content, .page-body > .collection-content-wrapper > table'

export const twinOf = (path: string, folders: Folders, ending: string): Source | undefined =>
  folders.at(path.replace(/(?:_all)?\.\w+$/, ending))

/** The fullest CSV file of a database. The other one has only the rows and columns of a view. */
export const csvOf = (path: string, folders: Folders): Source | undefined =>
  twinOf(path, folders, '_all.csv') ?? twinOf(path, folders, '.csv')

/** A large export spreads a folder over its parts. */
export const inAnyPart = (folder: string): string => folder.replace(/-Part-\d+\//g, '/')

/** The files with Notion's ids, by their folders. */
export const notionFiles = (folders: Folders): Promise<Map<string, Source[]>> =>
  folders.memo('files of Notion', async () => {
    const byFolder = new Map<string, Source[]>()
    for (const file of folders.sources.filter(({ path }) => notionIdOf(path))) {
      const folder = inAnyPart(folderOf(file.path))
      if (!byFolder.get(folder)?.push(file)) byFolder.set(folder, [file])
    }
    return byFolder
  })

/** The folder of what is below a page or a database. */
export const folderBelow = (path: string, files: Map<string, Source[]>): string | undefined =>
  notionFoldersOf(inAnyPart(path)).find((folder) => files.has(folder))

async function csvTable(file: Source, folders: Folders): Promise<Table | undefined> {
  const [head, ...rows] = (await tryRead(file, (text) => filledRows(splitCsv(text, ',')))) ?? []
  const { path } = twinOf(file.path, folders, '.html') ?? file
  return head && { path, head, rows: rows.map((row) => row.map((text) => cellOfText(text, path, folders))) }
}

async function htmlTable(file: Source): Promise<Table | undefined> {
  const html = await tryRead(file, String)
  const table = html?.includes('class="cell-title"') && (await parsed(html)).querySelector(ownTable)
  if (!table) return undefined
  const lines = [...table.querySelectorAll('tr')].map((row) => [...row.children])
  const at = lines[1]?.findIndex((cell) => cell.matches('.cell-title')) ?? -1
  if (at < 0) return undefined
  for (const icon of table.querySelectorAll('.cell-title .icon')) icon.remove()
  const titleFirst = (line: Element[]) => [...line.slice(at, at + 1), ...line.slice(0, at), ...line.slice(at + 1)]
  const [head = [], ...rows] = lines.map((line) => titleFirst(line).map((cell) => cellOfElement(cell)))
  return { path: file.path, head: head.map(({ text }) => text), rows }
}

/** Undefined unless the file is the fullest table of a database. Older exports as HTML have no CSV files. */
export const tableIn = (file: Source, folders: Folders): Promise<Table | undefined> =>
  folders.memo(`table ${file.path}`, async () => {
    const csv = csvOf(file.path, folders)
    if (csv) return csv === file ? csvTable(file, folders) : undefined
    const hasPages = endingOf(file.path) === 'html' && folderBelow(file.path, await notionFiles(folders))
    return hasPages ? htmlTable(file) : undefined
  })

async function pageOf(path: string, text: string, { head }: Table, folders: Folders): Promise<Page> {
  if (endingOf(path) === 'md') {
    const cells = (row?: Cell[]): NamedCells =>
      splitLines(text, head, row).lines.map(([name, value]) => [name, cellOfText(value, path, folders)])
    return { path, title: /^# (.*)/.exec(text)?.[1]?.trim() ?? '', cells }
  }
  const header = await parsed(text.slice(Math.max(text.indexOf('<article'), 0)).split('</header>')[0]!)
  const cells = takeCells(header)
  return { path, title: header.querySelector('h1.page-title')?.textContent.trim() ?? '', cells: () => cells }
}

/** Leaves out other files, and those that cannot be read. */
export async function pagesAmong(files: Source[], table: Table, folders: Folders): Promise<Page[]> {
  const pages: Page[] = []
  for (const file of files.filter(({ path }) => /\.(?:md|html)$/.test(path))) {
    const text = await tryRead(file, String)
    if (text !== undefined) pages.push(await pageOf(file.path, text, table, folders))
    await pause()
  }
  return pages
}
