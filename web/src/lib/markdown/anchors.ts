import { reveal } from './furnish'
import { namesOf, outlineOf, withoutEmojiMarks } from './headings'

/** The name of a heading in the address of a link or a page; empty if there is none. */
export function nameIn(hash: string): string {
  try {
    return decodeURIComponent(hash.slice(1)).toLowerCase()
  } catch {
    return '' // not a name that a browser wrote
  }
}

/**
 * Gives each heading on a page a link to itself. Its sign comes from the style sheet, so the text
 * stays the same.
 */
export function linkHeadings(page: ParentNode, source: string, label: string): void {
  const headings = page.querySelectorAll(':is(h1, h2, h3, h4, h5, h6):not(:empty)')
  for (const [index, name] of namesOf(outlineOf(source)).entries()) {
    const link = headings[index]?.querySelector<HTMLAnchorElement>(':scope > .anchor') ?? document.createElement('a')
    link.className = 'anchor'
    link.ariaLabel = label
    link.href = `#${encodeURIComponent(name)}`
    headings[index]?.append(link)
  }
}

/** Goes to the heading or footnote that an address names, if there is one. */
export function showPlace(page: ParentNode, hash: string): void {
  const name = nameIn(hash)
  const footnote = /^(?:fn|ref)-[\d-]+$/.test(name) && page.querySelector(`.place-${name}`)
  if (footnote) return reveal(footnote, 'center')
  const links = [...page.querySelectorAll<HTMLAnchorElement>('.anchor')]
  const named = (wanted: string) => links.find((link) => nameIn(link.hash) === wanted)
  const link = name && (named(name) ?? named(withoutEmojiMarks(name)))
  if (link) reveal(link.parentElement, 'start')
}

let arrived = ''

/**
 * Whether the page's address is new since the last call. Who reads and writes in turns should not be
 * taken back to the heading each time.
 */
export function isNewAddress(): boolean {
  const before = arrived
  arrived = location.href
  return before !== arrived
}

/**
 * Goes to the heading that the page's address names, now and whenever somebody follows a link to one.
 * Returns a function that ends this.
 */
export function followAnchors(page: HTMLElement): () => void {
  const move = () => {
    isNewAddress()
    showPlace(page, location.hash)
  }
  const click = ({ target }: Event) => {
    const link = (target as Element).closest<HTMLAnchorElement>('a[href^="#"]')
    if (link?.hash === location.hash) move() // the browser reports only a change
  }
  page.addEventListener('click', click)
  addEventListener('hashchange', move)
  if (isNewAddress()) move()
  return () => {
    page.removeEventListener('click', click)
    removeEventListener('hashchange', move)
  }
}
