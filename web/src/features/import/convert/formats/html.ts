import { markdownOfText } from '@/lib/markdown/text'
import { formula, texOf } from '@/lib/paste/blocks'
import { unwrap } from '@/lib/paste/dom'
import { namesOf } from '@/lib/markdown/headings'
import { bytesOf } from '../../read/base64'
import { seenIn } from '../../report/visibleText'
import { converted } from '../toMarkdown'
import { type Attachment, type Found, type Loss, Rank, type Seen } from '../note'
import { decoded, nameIn, nameOf, stemOf } from '../../read/paths'
import { isIndex } from './handbook'

/** The parser loads with the first page. */
export const parsed = async (html: string): Promise<Document> => (await import('../parse')).parseHtml(html)

/** Reads a web page, as Google Docs and many others export. */
export async function htmlNote(path: string, page: Document): Promise<Found> {
  const seen = seenIn(page.body)
  const heading = page.querySelector('h1')
  const title = page.querySelector('head > title')?.textContent.trim() || heading?.textContent.trim()
  if (heading && heading.textContent.trim() === title && !heading.querySelector('a, img')) heading.remove()
  const base = page.querySelector('base[href], link[rel="canonical"]')?.getAttribute('href')
  return { path, rank: Rank.page, isIndex: isIndex(path), title: title || nameIn(stemOf(path)), tags: [], ...(await bodyOf(page, seen, { base })) }
}

/** The converter drops addresses that this app cannot open. They keep this host until the text is Markdown. */
const here = 'https://here.invalid/'

/** Prepares a page for the converter. `withAddresses` undoes it in the Markdown. */
export function keepAddresses(page: Document, base?: string | null): void {
  const site = /^https?:\/\/[^/?#]+/.exec(base ?? '')?.[0]
  for (const name of ['href', 'src']) {
    for (const link of page.querySelectorAll(`[${name}]`)) {
      const address = link.getAttribute(name)!.trim()
      if (address.startsWith('//')) link.setAttribute(name, `https:${address}`)
      else if (site && address.startsWith('/')) link.setAttribute(name, site + address)
      else if (!/^(?:(?:https?|mailto|tel|javascript|data):|#|$)/i.test(address)) link.setAttribute(name, here + address)
    }
  }
}

export const withAddresses = (markdown: string): string => markdown.replaceAll(here, '')

/** Markdown of a page, and the pictures inside it. `base` is the address of a page that was saved from the web. */
export async function bodyOf(
  page: Document,
  seen: Seen,
  { attachments = [], losses = [], base }: { attachments?: Attachment[]; losses?: Loss[]; base?: string | null } = {},
): Promise<Pick<Found, 'body' | 'attachments' | 'losses' | 'anchors' | 'seen'>> {
  for (const picture of page.querySelectorAll('a > img')) {
    if (picture.parentElement!.localName === 'a' && picture.parentElement!.getAttribute('href') === picture.getAttribute('src')) unwrap(picture.parentElement!)
  }
  for (const picture of page.querySelectorAll('img[src^="data:"]')) {
    const name = picture.getAttribute('alt') || undefined
    const address = attached(picture.getAttribute('src')!, name, attachments)
    if (address) picture.setAttribute('src', address)
    else {
      losses.push({ what: name ?? 'img', why: 'unreadable' })
      if (seen.structure) seen.structure.pictures--
    }
  }
  for (const player of page.querySelectorAll('video, audio, iframe, embed, object')) asLink(player)
  for (const element of page.querySelectorAll('sup, sub')) markRaised(element)
  if ([...page.querySelectorAll(formula)].some((one) => !texOf(one))) losses.push({ what: 'math', why: 'partly' })
  const anchors = linkInside(page)
  keepAddresses(page, base)
  const body = await converted(page)
  if (body !== undefined) return { body: withAddresses(body), attachments, losses, anchors, seen }
  const lines = seen.text.split('\n').flatMap((line) => line.replace(/\s+/g, ' ').trim() || [])
  const text = markdownOfText(lines.join('\n\n'))
  return { body: text, attachments, losses: [...losses, { why: 'partly', cause: 'onlyText' }] }
}

/** Links inside a page lead to ids, and those in a note to the names of headings. Returns these by the ids. */
function linkInside(page: Document): Record<string, string> {
  const headings = [...page.querySelectorAll('h1, h2, h3, h4, h5, h6')].filter(({ textContent }) => textContent.trim())
  const names = namesOf(headings.map(({ textContent }) => ({ text: textContent.replace(/\s+/g, ' ') })))
  const anchors = new Map<string, string>()
  for (const [at, heading] of headings.entries()) {
    const before = heading.previousElementSibling
    for (const place of [heading, ...heading.querySelectorAll('[id], a[name]'), ...(before?.localName === 'a' ? [before] : [])]) {
      anchors.set(place.getAttribute('id') ?? place.getAttribute('name') ?? '', names[at]!)
    }
  }
  anchors.delete('')
  for (const link of page.querySelectorAll('a[href^="#"]')) {
    const name = anchors.get(decoded(link.getAttribute('href')!.slice(1)))
    if (name) link.setAttribute('href', `#${name}`)
    else if (!link.closest('h1, h2, h3, h4, h5, h6')) link.replaceWith(...spaced(link))
  }
  return Object.fromEntries(anchors)
}

/** The content of a link that leads nowhere. A number in it must not join the one before it. */
const spaced = (link: Element) => [...(/[\p{L}\p{N}]$/u.test(link.previousSibling?.textContent ?? '') ? [' '] : []), ...link.childNodes]

/** Markdown has only digits above and below the line. Other text gets a sign: x^n. */
function markRaised(element: Element): void {
  const text = element.textContent.trim()
  if (!/^[\p{L}\p{N}]/u.test(text) || /^(?:\d+|st|nd|rd|th|er|e)$/.test(text) && !element.firstElementChild) return
  const isOne = /^[\p{L}\p{N}]+$/u.test(text) && !/^[\p{L}\p{N}]/u.test(element.nextSibling?.textContent ?? '')
  element.before((element.localName === 'sup' ? '^' : '_') + (isOne ? '' : '('))
  if (!isOne) element.after(')')
  unwrap(element)
}

function asLink(player: Element): void {
  const address = player.getAttribute('src') ?? player.getAttribute('data') ?? player.querySelector('source')?.getAttribute('src')
  if (!address || /^(?:data|about):/.test(address)) return
  const link = player.ownerDocument.createElement('a')
  link.setAttribute('href', address)
  link.textContent = /^(?:https?:)?\/\//.test(address) ? address : decoded(nameOf(address))
  player.before(link, ' ')
  if (player.localName === 'iframe') player.remove()
}

/** Adds the picture in a data: address to the attachments. Returns its new address, unless it is broken. */
export function attached(address: string, name: string | undefined, attachments: Attachment[]): string | undefined {
  const [, type, isBase64, data] = /^data:(image\/[\w.+-]+)[^,]*?(;base64)?,(.+)$/s.exec(address) ?? []
  try {
    const content = data && new Blob([isBase64 ? bytesOf(decoded(data)) : decoded(data)], { type })
    return content ? `attachment:${attachments.push({ name: name || `picture.${type!.slice(6).replace('+xml', '')}`, content }) - 1}` : undefined
  } catch {
    return undefined
  }
}

/** Puts a callout in the place of an element, with the content of `inside`. */
export function asCallout(element: Element, kind: string, title: string, inside: Element | null): void {
  const quote = element.ownerDocument.createElement('blockquote')
  quote.setAttribute('data-callout', kind)
  quote.setAttribute('data-title', title)
  quote.append(...(inside?.childNodes ?? []))
  element.replaceWith(quote)
}
