import { calloutOf } from '@/lib/paste/blocks'
import { rename, styleOf, unwrap } from '@/lib/paste/dom'
import { Masked } from '@/lib/markdown/masked'
import { seenIn } from '../../report/visibleText'
import { type Folders, tryRead } from '../../read/folders'
import { type Found, Rank } from '../note'
import { nameIn, nameOf, notionIdOf, stemOf } from '../../read/paths'
import { linkToFile } from '../links'
import { withProperties } from '../properties'
import type { Source } from '../../read/source'
import { isIndex } from './handbook'
import { asCallout, bodyOf, parsed } from './html'
import { takeCells } from './notionCells'
import { databaseAround, databaseAt } from './notionDatabase'
import { csvOf, twinOf } from './notionFiles'
import { asRow, showAsView } from './notionRows'
import { readToDos, withDueDates } from './notionTasks'
import { boxIn } from './tasks'

/** A property that names another page: `Rose (Plants/Rose%20….md)`. */
const relation = /(?<=^|: |, )([^\s,:][^\n:]{0,300}?) \((\S*[0-9a-f]{32}(?:\.md|\.csv|\?\S*?)?)\)/gm

/** The view of a database whose rows are all in another file. */
export const isNotionCopy = (path: string, folders: Folders): boolean =>
  !!notionIdOf(path) && /(?<!_all)\.csv$/.test(path) && !!twinOf(path, folders, '_all.csv')

/** The list of an export's pages: it has Notion's ids, or nothing but links. */
export async function isNotionContents(source: Source, folders: Folders): Promise<boolean> {
  if (nameOf(source.path) !== 'index.html' || !folders.beside(source.path).some(({ path }) => notionIdOf(path))) return false
  const html = (await tryRead(source, (text) => text)) ?? ''
  if (html.includes('page-body') || !/href="[^"]*[0-9a-f]{32}/.test(html)) return false
  if (html.includes('id="id::')) return true
  const { body } = await parsed(html)
  for (const link of body.querySelectorAll('a, h1, style')) link.remove()
  return !body.textContent.trim()
}

/** What all pages of Notion have, whatever their format. */
export const asNotionPage = (note: Found): Found => ({ ...note, rank: Rank.exported, aliases: [...(note.aliases ?? []), `notion:${notionIdOf(note.path)}`] })

export const isNotionHtml = (page: Document): boolean => !!page.querySelector('article.page > .page-body')

export async function notionHtmlNote(path: string, page: Document, folders: Folders): Promise<Found> {
  // Pictures that only decorate, and are on the web.
  for (const icon of page.querySelectorAll('.property-icon, img.icon[src^="http"], .bookmark-image')) icon.remove()
  const own = takeCells(page)
  const database = await databaseAt(path, folders)
  if (database) showAsView(page, database)
  for (const value of page.querySelectorAll('.selected-value')) if (value.previousElementSibling?.classList.contains('selected-value')) value.before(', ')
  const assignees = readToDos(page)
  const above = await databaseAround(path, folders)
  const heading = page.querySelector('h1.page-title')
  if (above?.pages.get(path)?.title) heading?.remove() // its row has the title
  const seen = seenIn(page.body)
  heading?.remove()
  normalize(page)
  const text = { ...(await bodyOf(page, seen)), assignees }
  const rows = csvOf(path, folders)
  // That file has the properties of all rows.
  const properties = withProperties(undefined, rows ? [['attachments', [linkToFile(nameOf(rows.path))]]] : [])
  const title = heading?.textContent.trim() || nameIn(stemOf(path))
  const losses = [...(text.losses ?? []), ...(database?.losses ?? [])]
  const note = { path, rank: Rank.page, isIndex: isIndex(path), title, tags: [], ...text, properties, losses }
  return asRow(note, own, above)
}

/** The size of a toggle that is a heading, in em. */
const headingSizes: Record<string, string> = { '1.875em': 'h1', '1.5em': 'h2', '1.25em': 'h3' }

/** Rewrites what Notion's pages draw with their style sheet. */
function normalize(page: Document): void {
  for (const wrapper of page.querySelectorAll('div[style="display:contents"]')) unwrap(wrapper)
  for (const callout of page.querySelectorAll('figure.callout')) {
    const icon = callout.children.length > 1 ? callout.firstElementChild! : undefined
    callout.lastElementChild?.prepend(...(icon?.querySelectorAll('img') ?? []))
    asCallout(callout, 'note', icon?.textContent ?? '', callout.lastElementChild)
  }
  for (const summary of page.querySelectorAll('details > summary')) {
    const [details, heading] = [summary.parentElement!, headingSizes[styleOf(summary, 'font-size') ?? '']]
    if (!heading) continue
    rename(summary, heading).setAttribute('id', details.getAttribute('id') ?? '')
    unwrap(details)
  }
  for (const toggle of page.querySelectorAll('ul.toggle, ul.toggle > li, div.indented')) unwrap(toggle)
  for (const colour of page.querySelectorAll('mark:not([class$="_background"]), mark.highlight-default_background')) unwrap(colour)
  for (const code of page.querySelectorAll('code[class="language-Plain Text"]')) code.removeAttribute('class')
  for (const box of page.querySelectorAll('.checkbox-on, .checkbox-off')) {
    const checked = box.classList.contains('checkbox-on')
    box.replaceWith(box.closest('li') ? boxIn(page, checked) : checked ? '☑' : '☐')
  }
  // Each item has a list of its own.
  for (const list of page.querySelectorAll('.to-do-list, .bulleted-list, .numbered-list')) {
    const before = list.previousElementSibling
    if (before?.className !== list.className) continue
    before.append(...list.children)
    list.remove()
  }
}

const target = String.raw`\]\((?:[^()\s]|\([^()\s]*\))*\)`
/** A link with a mark in its text that has its counterpart outside. */
const crossed = new RegExp(String.raw`(\*{1,3}|~~)?\[(\*{1,3}|~~)?([^[\]*~\n]+)(\*{1,3}|~~)?(${target})(\*{1,3}|~~)?`, 'g')

/** Notion writes the marks of formats across the brackets of links, doubles them, and puts spaces inside them. */
function withPairedMarks(body: string): string {
  const text = new Masked(body)
  text.replace(crossed, (all, before = '', open = '', words, close = '', end, after = '') => {
    if (!open === !close) return all
    if (open) return open === after ? `${before}[${open}${words}${open}${end}` : `${before}${open}[${words}${end}${after}`
    return close === before ? `[${close}${words}${close}${end}${after}` : `${before}[${words}${end}${close}${after}`
  })
  text.replace(/^.*\*\*.*$/gm, (line) => {
    if (!/[^\s*]/.test(line)) return line
    const joined = line.replace(/(?<![\\*])(?:\*{4})+(?!\*)/g, '')
    const paired = joined.split('**').length % 2 ? joined : line.replace(/(?<![\\*])\*{4}(?!\*)/, '**').replace(/(?<![\\*])(?:\*{4})+(?!\*)/g, '')
    return paired.includes('***') ? paired : paired.replace(/(?<!\\)\*\*(.+?)\*\*/g, (_, inside: string) => inside.replace(/\S(?:.*\S)?/, '**$&**'))
  })
  return text.shown()
}

/** Writes callouts and the properties that name pages as Markdown has them. */
export function notionMarkdown(body: string): string {
  const callouts = (text: string) =>
    text.replace(/^( *)<aside>\n((?:(?!<aside>)[^])*?)\n *<\/aside>/gm, (_, indent: string, inside: string) => {
      const [, icon = '', words = ''] = /^(?:<img src="http[^>]*>|(\p{Extended_Pictographic}\S*))?\s*([^]*)$/u.exec(inside.replace(new RegExp(`^${indent}`, 'gm'), '').trim())!
      return calloutOf('note', icon, words).replace(/^/gm, indent)
    })
  const converted = withDueDates(callouts(callouts(withPairedMarks(body))))
  return converted.replace(/^(?:.+: .+\n?)+/, (properties) => properties.replace(relation, '[$1]($2)'))
}
