// A note, or a tree of notes, as one document for paper and for files.
import { t } from '@/i18n'
import { nameIn } from '@/lib/markdown/anchors'
import { namesOf, outlineOf } from '@/lib/markdown/headings'
import { namedAt } from '@/lib/markdown/named'
import { stillOf } from './still'

/** A note with the notes below it, in their order. */
export interface Chapter {
  id?: string
  title: string
  body: string
  isRetired?: boolean
  below?: Chapter[]
}

/** A chapter at its place in the document. */
interface Placed extends Chapter {
  /** Such as 2.1; empty for the first one. */
  number: string
  /** The id of its element. The ids in its text begin with it, so that none is one of the app or of another note. */
  place: string
}

function placed(chapter: Chapter, number = ''): Placed[] {
  const below = (chapter.below ?? []).flatMap((one, at) => placed(one, `${number && `${number}.`}${at + 1}`))
  return [{ ...chapter, number, place: `note${number && `-${number}`}` }, ...below]
}

/**
 * Returns a section for each note. With several, the first one has a table of contents, and links among
 * them lead to places in the document. `wanted` has the remote images to show. `progress` is awaited before
 * each note, counted from 1.
 */
export async function sectionsOf(
  top: Chapter,
  wanted?: Set<string>,
  progress?: (at: number, all: number) => Promise<void>,
): Promise<HTMLElement[]> {
  const all = placed(top)
  const sections: HTMLElement[] = []
  for (const chapter of all) {
    await progress?.(sections.length + 1, all.length)
    const text = await stillOf(chapter, wanted)
    namePlaces(text, chapter)
    markIfRetired(text, chapter)
    const section = Object.assign(document.createElement('section'), { id: chapter.place, className: /^\d+$/.test(chapter.number) ? 'chapter chapter-main' : 'chapter' })
    if (chapter.title || all.length > 1) section.append(titled('h1', chapter))
    if (!chapter.number && all.length > 1) section.append(contentsOf(all.slice(1)))
    if (text.hasChildNodes()) section.append(text)
    sections.push(section)
  }
  const places = new Map(all.map(({ id, place }) => [id, place]))
  const ids = new Set(sections.flatMap((section) => [...section.querySelectorAll('[id]')].map(({ id }) => id)))
  for (const section of sections) for (const link of section.querySelectorAll<HTMLAnchorElement>('article a')) relink(link, section.id, places, ids)
  return sections
}

export function markIfRetired(text: HTMLElement, { isRetired }: Pick<Chapter, 'isRetired'>): void {
  if (!isRetired) return
  const notice = document.createElement('p')
  notice.append(Object.assign(document.createElement('strong'), { textContent: t('reader.retired') }))
  text.prepend(notice)
}

function titled<Tag extends 'h1' | 'a'>(tag: Tag, { number, title }: Placed): HTMLElementTagNameMap[Tag] {
  const element = document.createElement(tag)
  element.dir = 'auto'
  if (number) element.append(Object.assign(document.createElement('span'), { className: 'chapter-number', textContent: number }), ' ')
  element.append(title || t('reader.untitled'))
  return element
}

function contentsOf(chapters: Placed[]): HTMLElement {
  const contents = Object.assign(document.createElement('nav'), { className: 'chapters' })
  const lists = [document.createElement('ol')]
  contents.setAttribute('aria-label', t('reader.contents'))
  contents.append(Object.assign(document.createElement('h2'), { textContent: t('reader.contents') }), lists[0]!)
  for (const chapter of chapters) {
    lists.length = chapter.number.split('.').length
    const item = lists.at(-1)!.appendChild(document.createElement('li'))
    item.append(Object.assign(titled('a', chapter), { href: `#${chapter.place}` }))
    if (chapter.below?.length) lists.push(item.appendChild(document.createElement('ol')))
  }
  return contents
}

/** Gives ids to headings and footnotes. */
function namePlaces(text: HTMLElement, { place, body }: Placed): void {
  const headings = text.querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')
  for (const [index, name] of namesOf(outlineOf(body)).entries()) headings[index]?.setAttribute('id', `${place}:${name}`)
  for (const element of text.querySelectorAll('[class^="place-"]')) element.id = `${place}:${element.className.slice('place-'.length)}`
}

/** A link to a heading that is gone leads to its note. Links out of the document get their whole address. */
function relink(link: HTMLAnchorElement, own: string, places: Map<string | undefined, string>, ids: Set<string>): void {
  const note = namedAt(link.dataset.address ?? '')?.id
  const place = link.getAttribute('href')?.startsWith('#') ? own : note && places.get(note)
  if (!place) return link.setAttribute('href', link.href)
  const name = nameIn(link.hash)
  link.setAttribute('href', ids.has(`${place}:${name}`) ? `#${place}:${encodeURIComponent(name)}` : `#${place}`)
  link.removeAttribute('target')
}
