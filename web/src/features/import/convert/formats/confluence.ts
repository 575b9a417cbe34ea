import { isDay } from '@/lib/markdown/day'
import { rename, unwrap } from '@/lib/paste/dom'
import { seenIn } from '../../report/visibleText'
import { dateOf, hasOrder } from '../dates'
import type { Folders } from '../../read/folders'
import { type Found, Rank } from '../note'
import { decoded, folderOf, nameOf, plainly } from '../../read/paths'
import { asCallout, bodyOf } from './html'
import { boxIn, counted, moveToEnd, partsOfTask, taskLines } from './tasks'

export const isConfluence = (page: Document): boolean => !!page.querySelector('#main-header #title-text') && !!page.querySelector('#content #main-content')

/** The style sheet and the icons of a space. */
export const isConfluenceStyle = (path: string, folders: Folders): boolean =>
  /(?:^|\/)(?:styles\/site\.css|images\/icons\/.+)$/.test(path) && !!folders.above(path, 'index.html') && !!folders.above(path, 'styles/site.css')

/** The start page lists all pages in their order. */
const placesIn = (html: string) => new Map([...html.matchAll(/<a href="([^"]+\.html)"/g)].map(([, file], at) => [decoded(file!), at]))

/** Reads a page of a space that was exported as HTML. The space's start page is the top note. */
export async function confluenceNote(path: string, page: Document, folders: Folders): Promise<Found> {
  const textOf = (element: Element | null | undefined) => element?.textContent.replace(/\s+/g, ' ').trim() ?? ''
  const crumbs = [...page.querySelectorAll('#breadcrumbs a')]
  const heading = textOf(page.querySelector('#title-text'))
  const space = textOf(crumbs[0]) || heading.split(' : ')[0]!
  const isTop = nameOf(path) === 'index.html' && !crumbs.length
  const name = page.querySelector('#main-content.pageSection tr:nth-child(2) td')
  const title = isTop ? textOf(name) || space : heading.startsWith(`${space} : `) ? heading.slice(space.length + 3) : heading
  const byline = page.querySelector('.page-metadata')
  const day = /(?:\d{4}[./-]\d+[./-]\d+|\d{4} ?[年년].*|\d+[./-]\d+[./-]\d+|(?:\S+ \d\d?,|\d\d?\.? (?:de )?\S+(?: de)?) \d{4})$/.exec(textOf(byline))?.[0] ?? ''
  const start = folders.at(`${folderOf(path)}index.html`)

  const content = page.querySelector('#content')!
  if (byline) content.append(byline)
  page.body.replaceChildren(content)
  for (const icon of page.querySelectorAll('img[src*="images/icons/"], img.emoticon')) icon.replaceWith(signOf(icon))
  const tasks = [...page.querySelectorAll('.inline-task-list > li')].filter(({ textContent }) => textContent.trim())
  const assignees = readTasks(tasks)
  withoutServer(page)
  for (const table of page.querySelectorAll('table.confluenceTable')) table.setAttribute('role', 'table')
  const seen = seenIn(page.body)
  normalize(page)
  const text = await bodyOf(page, seen)
  const inTables = Math.max(0, tasks.length - (text.body.match(taskLines)?.length ?? 0))
  return {
    path,
    rank: Rank.exported,
    aliases: [`confluence:${/(\d+)\.html$/.exec(path)?.[1]}`, `confluence title:${plainly(nameOf(folderOf(path).slice(0, -1)))}/${plainly(title)}`],
    parent: crumbs.length ? folderOf(path) + decoded(crumbs.at(-1)!.getAttribute('href') ?? '') : undefined,
    position: start && (await folders.once(start, placesIn))?.get(nameOf(path)),
    title,
    isNoTag: isTop,
    tags: [],
    updatedAt: dateOf(day),
    typedDates: day && (hasOrder(day) || !dateOf(day)) ? { updatedAt: day } : undefined,
    assignees,
    ...text,
    losses: [...(text.losses ?? []), ...counted('tasksInTables', inTables)],
  }
}

/** The first date of a task is its due date, and the first person its assignee. Returns the assignees. */
function readTasks(tasks: Element[]): string[] {
  const assignees: string[] = []
  for (const task of tasks) {
    const [date] = partsOfTask(task, 'time[datetime]')
    const due = date?.getAttribute('datetime') ?? ''
    if (isDay(due)) moveToEnd(date!, { due })
    const [person] = partsOfTask(task, 'a.confluence-userlink, a.user-mention')
    const name = person?.textContent.trim().replace(/^@/, '')
    if (!name) continue
    person!.replaceWith(`@${name}`)
    assignees.push(name)
  }
  return assignees
}

/** Confluence's own emoticons, by their names. */
const signs: Record<string, string> = {
  tick: '✅', cross: '❌', warning: '⚠️', information: 'ℹ️', question: '❓', plus: '➕', minus: '➖', 'thumbs-up': '👍', 'thumbs-down': '👎',
  smile: '🙂', sad: '🙁', cheeky: '😛', laugh: '😀', wink: '😉', 'light-on': '💡', heart: '❤️', 'broken-heart': '💔', 'yellow-star': '⭐',
}

/** The text for an emoticon. Other icons only decorate. */
function signOf(icon: Element): string {
  const fallback = icon.getAttribute('data-emoji-fallback')
  if (fallback && !fallback.startsWith(':')) return fallback
  const name = icon.getAttribute('data-emoticon-name') ?? /emoticon-([\w-]+)/.exec(icon.className)?.[1] ?? ''
  return signs[name] ?? fallback ?? (icon.matches('.emoticon') ? (icon.getAttribute('alt') ?? '') : '')
}

/** Rewrites addresses on the server. Files are in the export under a number, and people and unwritten pages are not. */
function withoutServer(page: Document): void {
  const listed = [...page.querySelectorAll('.greybox a[href^="attachments/"]')].map((link) => [link.textContent.trim(), link.getAttribute('href')!] as const)
  const files = new Map(listed.map(([name, address]) => [`${address.split('/')[1]}/${name}`, address]))
  for (const element of page.querySelectorAll('a[href*="download/"], img[src*="download/"]')) {
    const attribute = element.localName === 'a' ? 'href' : 'src'
    const file = /download\/(?:attachments|thumbnails)\/(\d+\/[^?#]+)/.exec(element.getAttribute(attribute)!)?.[1] ?? ''
    const address = files.get(decoded(file)) ?? files.get(decoded(file.replaceAll('+', ' ')))
    if (address) element.setAttribute(attribute, address)
    for (const preview of element.querySelectorAll('img[src*="documentConversion/"], img[src*="/placeholder"]')) preview.replaceWith(element.textContent.trim() ? '' : nameOf(decoded(file)))
  }
  for (const link of page.querySelectorAll('a.confluence-userlink, a.user-mention, a.createlink, a[href*="/display/~"], a[href*="createpage.action"]')) unwrap(link)
}

/** Confluence's names of its boxes, as callouts of the same colour. */
const kinds: Record<string, string> = { tip: 'tip', note: 'warning', warning: 'caution' }

function normalize(page: Document): void {
  for (const task of page.querySelectorAll('.inline-task-list > li')) task.prepend(boxIn(page, task.classList.contains('checked')))
  for (const box of page.querySelectorAll('.confluence-information-macro')) {
    const title = [...box.children].find((child) => child.classList.contains('title'))
    title?.remove()
    asCallout(box, kinds[/macro-(tip|note|warning)/.exec(box.className)?.[1] ?? ''] ?? 'info', title?.textContent ?? '', box)
  }
  for (const code of page.querySelectorAll('pre[data-syntaxhighlighter-params]')) code.className = code.getAttribute('data-syntaxhighlighter-params')!
  for (const control of page.querySelectorAll('.expand-container > .expand-control')) rename(rename(control, 'summary').parentElement!, 'details')
  for (const picture of page.querySelectorAll('img[data-linked-resource-default-alias]:not([alt])')) picture.setAttribute('alt', picture.getAttribute('data-linked-resource-default-alias')!)
}
