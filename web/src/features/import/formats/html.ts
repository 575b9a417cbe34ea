import { markdownIn } from '../../paste/convert'
import { unwrap } from '../../paste/dom'
import { bytesOf } from '../base64'
import { type Attachment, decoded, type Found, type Loss, nameOf, stemOf } from '../found'
import { foldersOf, nameIn } from './markdown'
import { normalizeNotion } from './notion'

/** Reads a web page, as Notion, Google Docs and many others export. */
export function htmlNote(path: string, html: string, changedAt?: Date): Found {
  const page = new DOMParser().parseFromString(html, 'text/html')
  const heading = page.querySelector('h1')
  const title = page.title.trim() || heading?.textContent.trim()
  if (heading && heading.textContent.trim() === title) heading.remove()
  normalizeNotion(page)
  return { path, title: title || nameIn(stemOf(path)), ...bodyOf(page), tags: foldersOf(path), updatedAt: changedAt }
}

/** A relative address would be none for what is pasted. It keeps this host until the text is Markdown. */
const here = 'https://here.invalid/'
const isRelative = (address: string) => !/^(?:(?!attachment:)[a-z][a-z0-9+.-]*:|#|\/\/)/i.test(address)

/** Markdown of a page, and the pictures inside it. Links to other files stay relative. */
export function bodyOf(page: Document, attachments: Attachment[] = [], losses: Loss[] = []): Pick<Found, 'body' | 'attachments' | 'losses'> {
  for (const picture of page.querySelectorAll('a > img')) {
    if (picture.parentElement!.getAttribute('href') === picture.getAttribute('src')) unwrap(picture.parentElement!)
  }
  for (const picture of page.querySelectorAll('img[src^="data:"]')) {
    const name = picture.getAttribute('alt') || undefined
    const content = dataIn(picture.getAttribute('src')!)
    if (content) picture.setAttribute('src', `attachment:${attachments.push({ name: name ?? `picture.${content.type.slice(6)}`, content }) - 1}`)
    else losses.push({ what: name ?? 'img', why: 'unreadable' })
  }
  for (const player of page.querySelectorAll('video, audio, iframe, embed')) asLink(player)
  for (const name of ['href', 'src']) {
    for (const link of page.querySelectorAll(`[${name}]`)) {
      const address = link.getAttribute(name)!
      if (isRelative(address)) link.setAttribute(name, here + address)
    }
  }
  return { body: markdownIn(page).replaceAll(here, ''), attachments, losses }
}

function asLink(player: Element): void {
  const address = player.getAttribute('src') ?? player.querySelector('source')?.getAttribute('src')
  if (!address || address.startsWith('data:')) return
  const link = player.ownerDocument.createElement('a')
  link.setAttribute('href', address)
  link.textContent = isRelative(address) ? decoded(nameOf(address)) : address
  player.replaceWith(link)
}

/** The picture in a data: address. */
function dataIn(address: string): Blob | undefined {
  const [, type, isBase64, data] = /^data:(image\/[\w.+-]+)[^,]*?(;base64)?,(.+)$/s.exec(address) ?? []
  try {
    return data ? new Blob([isBase64 ? bytesOf(data) : decoded(data)], { type }) : undefined
  } catch {
    return undefined
  }
}
