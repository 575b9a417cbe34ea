import { rename } from '../../paste/dom'
import { seenIn } from '../check'
import { dateOf, hasOrder } from '../dates'
import type { Folders } from '../folders'
import { decoded, folderOf, type Found, nameOf, Rank } from '../found'
import { asCallout, bodyOf } from './html'
import { boxIn } from './tasks'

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
  const byline = page.querySelector('.page-metadata')
  const day = /(?:[A-Za-z]+ \d\d?,|\d\d? [A-Za-z]+,?) \d{4}$|\d+[./-]\d+[./-]\d+$/.exec(textOf(byline))?.[0] ?? ''
  const start = folders.at(`${folderOf(path)}index.html`)

  const content = page.querySelector('#content')!
  if (byline) content.append(byline)
  page.body.replaceChildren(content)
  for (const icon of page.querySelectorAll('img[src*="images/icons/"], img.emoticon')) icon.replaceWith(icon.getAttribute('data-emoji-fallback') ?? (icon.matches('.emoticon') ? (icon.getAttribute('alt') ?? '') : ''))
  const seen = seenIn(page.body)
  normalize(page)
  return {
    path,
    rank: Rank.exported,
    aliases: [`confluence:${/(\d+)\.html$/.exec(path)?.[1]}`],
    parent: crumbs.length ? folderOf(path) + decoded(crumbs.at(-1)!.getAttribute('href') ?? '') : undefined,
    position: start && (await folders.once(start, placesIn))?.get(nameOf(path)),
    title: isTop ? textOf(name) || space : heading.startsWith(`${space} : `) ? heading.slice(space.length + 3) : heading,
    isNoTag: isTop,
    tags: [],
    updatedAt: dateOf(day),
    typedDates: hasOrder(day) ? { updatedAt: day } : undefined,
    ...(await bodyOf(page, seen)),
  }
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
