// Databases and their rows in Notion's export as HTML.
import { linkTo } from '@/lib/markdown/links'
import { viewLanguage } from '@/lib/properties/template'
import type { Value } from '@/lib/properties/value'
import { type Folders, tryRead } from '../folders'
import { decoded, folderOf, nameIn, stemOf } from '../found'
import { withProperties } from '../properties'
import { propertyName, viewOf, withSortableDate } from './notionDatabase'

function valueOf(cell: Element, kind: string): Value {
  const all = (selector: string) => [...cell.querySelectorAll(selector)]
  if (kind === 'checkbox') return String(!!cell.querySelector('.checkbox-on'))
  if (kind === 'multi_select') return all('.selected-value').map(({ textContent }) => textContent.trim())
  if (kind === 'person') return all('.user').map(({ lastChild }) => lastChild?.textContent?.trim() ?? '')
  const links = all('a[href]').map((link) => linkTo(link.textContent.trim(), `<${link.getAttribute('href')}>`))
  if (kind === 'relation' || kind === 'file') return links
  for (const lineBreak of all('br')) lineBreak.replaceWith('\n')
  // A value is a link only as a whole.
  if (kind === 'text' && links.length) return [cell.textContent.trim(), ...links]
  if (!cell.querySelector('time')) return cell.textContent.trim()
  return withSortableDate(cell.textContent.trim())
}

/** Takes the properties from the page of a row. */
export function takeProperties(page: Document): string | undefined {
  const rows = [...page.querySelectorAll('table.properties tr')].flatMap((row) => {
    const [name, cell] = [row.querySelector('th'), row.querySelector('td')]
    const kind = /property-row-(\w+)/.exec(row.className)?.[1] ?? ''
    if (!name || !cell) return []
    const value = valueOf(cell, kind)
    row.remove()
    return [[propertyName(name.textContent), value.length ? value : cell.textContent.trim() || value] as const]
  })
  if (!page.querySelector('table.properties tr')) page.querySelector('table.properties')?.remove()
  return withProperties(undefined, rows)
}

/** Replaces the table of a database by a view, if its rows are the pages below it and have their properties. */
export async function showAsView(path: string, page: Document, folders: Folders): Promise<void> {
  const table = page.querySelector('.page-body > table.collection-content')
  const own = [stemOf(path), nameIn(stemOf(path))].map((name) => `${name}/`)
  const rows = [...(table?.querySelectorAll('tbody tr') ?? [])].map((row) => {
    const address = decoded(row.querySelector('.cell-title a')?.getAttribute('href') ?? '')
    return own.includes(folderOf(address)) ? folders.at(folderOf(path) + address) : undefined
  })
  if (!table || !rows.every(Boolean) || !(await tryRead(rows[0], (html) => html.includes('class="properties"')))) return
  const titleAt = [...table.querySelector('tbody tr')!.children].findIndex((cell) => cell.matches('.cell-title'))
  const names = [...table.querySelectorAll('thead th')].map(({ textContent }) => textContent)
  const [block, code] = [page.createElement('pre'), page.createElement('code')]
  code.className = `language-${viewLanguage}`
  code.textContent = viewOf(names.filter((_, at) => at !== titleAt))
  block.append(code)
  table.replaceWith(block)
}
