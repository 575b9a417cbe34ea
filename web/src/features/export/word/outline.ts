import { deepestLevel } from './styles'

/** Styles titles, headings and the contents, so that Word's outline is the tree with each note's headings in it. */
export function styleOutline(sections: HTMLElement[]): void {
  for (const section of sections) {
    const title = section.firstElementChild as HTMLElement | null
    const depth = title ? depthOf(title) : 0
    if (title?.matches('h1')) title.dataset.style = depth ? `Heading${depth}` : 'Title'
    styleHeadings(section, depth)
  }
  const contents = sections[0]!.querySelector('nav')
  if (contents) styleContents(contents)
}

const depthOf = (title: Element) =>
  Math.min(title.querySelector('.chapter-number')?.textContent.split('.').length ?? 0, deepestLevel)

/** The headings of the first note keep their levels. The others begin one level below their note's title. */
function styleHeadings(section: HTMLElement, depth: number): void {
  const headings = [...section.querySelectorAll<HTMLElement>('article :is(h1, h2, h3, h4, h5, h6)')]
  const levels = headings.map(({ localName }) => Number(localName[1]))
  const shift = depth && depth + 1 - Math.min(...new Set(levels))
  for (const [at, heading] of headings.entries()) {
    heading.dataset.style = `Heading${Math.min(levels[at]! + shift, deepestLevel)}`
  }
}

function styleContents(contents: HTMLElement): void {
  const heading = contents.querySelector('h2')!
  heading.dataset.style = 'TOCHeading'
  const entries = [...contents.querySelectorAll('a')].map((link) => {
    const entry = document.createElement('p')
    entry.dataset.style = `TOC${depthOf(link)}`
    entry.append(link)
    return entry
  })
  contents.replaceChildren(heading, ...entries)
}

/** Numbers the targets of links. A bookmark's name has at most 40 letters and digits, and ignores case. */
export function nameBookmarks(body: HTMLElement): void {
  const names = new Map<string, string>()
  for (const [at, target] of body.querySelectorAll('[id]').entries()) {
    names.set(target.id, `place${at}`)
    target.id = `place${at}`
  }
  for (const link of body.querySelectorAll('a[href^="#"]')) link.setAttribute('href', `#${names.get(targetOf(link))}`)
}

/** The id that a link within the document leads to. */
export const targetOf = (link: Element): string => decodeURIComponent(link.getAttribute('href')!.slice(1))
