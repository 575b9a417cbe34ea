// `EXPORTS=<folder> npm run compare:notion` imports each export of Notion in the folder, and compares every cell with
// its property. It shares only unpacking and ids with the importer. It understands dates in English.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import Papa from 'papaparse'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { familyFor, parseId } from '../plan/id'
import { openSources } from '../read/source'
import { Workspace } from '../testdata/workspace'

type Properties = Record<string, string | string[] | undefined>

const folder = process.env.EXPORTS
if (!folder) throw new Error('EXPORTS should name a folder with exports of Notion')

const familyOf = (path: string) => familyFor(`ann the top ${path}`)
const oneLine = (text = '') => text.replace(/\s+/g, ' ').trim()
const propertiesOf = (body = '') =>
  (parse(/^---\n([^]*?)\n---/.exec(body)?.[1] ?? '', { schema: 'failsafe' }) || {}) as Properties

function isSameDate(cell: string, value: string): boolean {
  const time = Date.parse(value.includes('T') ? value : `${value}T00:00`)
  return cell.includes(':') === value.includes(':') && Date.parse(cell.replace(/[@()]/g, '')) === time
}

/** How a cell has arrived; undefined if it has changed. `ids` are those of the pages in the export. */
function kindOf(cell: string, name: string, properties: Properties, ids: Set<string>): string | undefined {
  const items = [properties[name] ?? []].flat()
  const isSplitDate = items.length > 1 && /\d, \d{4}/.test(cell)
  const hasPath = /[0-9a-f]{32}(?:\/|\.md|\.html)/.test(cell)
  if (items.join(', ') === cell && !isSplitDate) return !cell ? 'empty' : hasPath ? 'paths as text' : 'same text'
  if (['Yes true', 'No false'].includes(`${cell} ${items.join()}`)) return 'checkboxes'
  const [parts, dates] = [cell.split(' → '), [items, properties[`${name} end`] ?? []].flat()]
  if (parts.length === dates.length && parts.every((part, at) => isSameDate(part, dates[at]!))) {
    return parts.length > 1 ? 'ranges' : 'dates'
  }
  const files = () => cell.split(', ').map((path) => `(file:${basename(decodeURIComponent(path))})`)
  if (items.join().includes('](file:'))
    return files().every((file, at) => items[at]?.endsWith(file)) ? 'files' : undefined
  const links = items.map((item) => item.replaceAll('\\', '').replace(/\]\((?!note:).*([0-9a-f]{32}).*/, ']($1)'))
  const wanted = cell.replace(
    /(.+?) \((\S*)([0-9a-f]{32})\S*\)(, |$)/g,
    (_, title: string, path: string, id: string, comma: string) => {
      const isExported = ids.has(id) || ids.has(path.split('/').at(-2)?.slice(-32) ?? '') // its page, or its table
      return `[${title}](${isExported ? `note:${oneLine(title)}` : id})${comma}`
    },
  )
  return links.join(', ') === wanted ? 'relations' : undefined
}

/** A cell of HTML as a CSV file would have it. */
function textOf(cell: Element): string {
  if (cell.querySelector('.checkbox')) return cell.querySelector('.checkbox-on') ? 'Yes' : 'No'
  for (const lineBreak of cell.querySelectorAll('br')) lineBreak.replaceWith('\n')
  const all = (selector: string) => [...cell.querySelectorAll(selector)]
  const items = [
    ...all('.selected-value, .user').map(({ lastChild }) => lastChild?.textContent),
    ...all('.property-row-relation a').map((link) => `${link.textContent} (${link.getAttribute('href')})`),
    ...all('.property-row-file a').map((link) => link.getAttribute('href')),
  ]
  return items.join(', ') || cell.textContent
}

it.each(readdirSync(folder))('%s arrives with every value', async (name) => {
  const files = [new File([readFileSync(join(folder, name))], name)]
  const workspace = new Workspace()
  const { report } = await workspace.imports(files)
  const { notes } = workspace
  const { sources } = await openSources(files)
  const paths = new Set(sources.map(({ path }) => path))
  const ids = new Set([...paths].flatMap((path) => /[0-9a-f]{32}(?=(?:_all)?\.\w+$)/.exec(path) ?? []))
  const counts: Record<string, number> = { notes: notes.length, cells: 0, changed: 0 }
  const count = (kind: string, more = 1) => (counts[kind] = (counts[kind] ?? 0) + more)

  function compare(path: string, cells: (readonly [string, string])[], body?: string) {
    const properties = propertiesOf(body)
    for (const [column, cell] of cells) {
      const kind = kindOf(cell.trim(), column.trim(), properties, ids)
      expect.soft(kind, `${path}: ${column}: ${cell} became ${String(properties[column])}`).toBeDefined()
      count('cells')
      count(kind ?? 'changed')
    }
  }

  function compareTable(path: string, text: string) {
    const [head = [], ...rows] = Papa.parse<string[]>(text, { delimiter: ',', skipEmptyLines: true }).data
    const own = [path, path.replace(/(?:_all)?\.csv$/, '.html')].map(familyOf)
    const note = notes.find(({ id }) => own.includes(parseId(id).family))
    if (!path.endsWith('_all.csv') && note?.body.startsWith('|')) return void count('linked views')
    const children = notes.filter(({ parentId }) => note && parentId === note.id)
    const titles = rows.map(([title]) => oneLine(title) || 'Untitled')
    expect
      .soft(
        children.map(({ title }) => title || 'Untitled'),
        path,
      )
      .toEqual(titles)
    count('databases')
    count('rows', rows.length)
    for (const [at, row] of rows.entries()) {
      compare(path, row.map((cell, column) => [head[column] ?? '', cell] as const).slice(1), children[at]?.body)
    }
  }

  function comparePage(path: string, text: string) {
    const rows = [...new DOMParser().parseFromString(text, 'text/html').querySelectorAll('table.properties tr')]
    const cells = rows.map(({ children }) => [children[0]!.textContent, textOf(children[1]!)] as const)
    compare(path, cells, notes.find(({ id }) => parseId(id).family === familyOf(path))?.body)
  }

  for (const { path, read, archive } of sources) {
    const isAttached = archive?.archive && !archive.path.includes('Export')
    if (isAttached || paths.has(`${path.slice(0, -4)}_all.csv`)) continue
    if (/[0-9a-f]{32}(?:_all)?\.csv$/.test(path)) compareTable(path, await (await read()).text())
    if (path.endsWith('.html')) comparePage(path, await (await read()).text())
  }
  count('pages without a row', report.filter((line) => line.endsWith('noRow')).length)
  count('files left out', report.filter((line) => line.endsWith('notLinked')).length)
  process.stdout.write(`${name}: ${JSON.stringify(counts)}\n`)
})
