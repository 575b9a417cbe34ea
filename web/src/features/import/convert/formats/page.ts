// A Markdown file as a page among others. Its folder and its fields tell what its name means.
import { dateOf } from '../dates'
import type { Folders } from '../../read/folders'
import { type Found, paragraphs } from '../note'
import { folderOf, nameIn, nameOf, notionIdOf, stemOf } from '../../read/paths'
import { seenIn } from '../../report/visibleText'
import { FrontMatter } from './frontMatter'
import { handbookOf, isIndex, titleOfName, withWikiJsFields } from './handbook'
import { asCallout, bodyOf, parsed } from './html'
import { markdownNote } from './markdown'

/** Reads a Markdown file. In a handbook, and if the name is only a slug such as `pto`, the heading is the title. */
export function pageNote(path: string, text: string, folders: Folders): Found {
  const handbook = notionIdOf(path) ? undefined : handbookOf(path, text, folders)
  const stem = nameIn((isIndex(path) && nameOf(folderOf(path).slice(0, -1))) || stemOf(path))
  const isSlug = /^[a-z\d._-]*[a-z][a-z\d._-]*$/.test(stem) && !dateOf(stem) && !folders.above(path, '.obsidian/app.json')
  // These wikis show the name above each page.
  const showsName = handbook === 'GitHub' || handbook === 'Azure DevOps'
  const note = markdownNote(path, handbook === 'Wiki.js' ? withWikiJsFields(text) : text, {
    name: handbook ? titleOfName(stem, handbook) : stem,
    headingIsTitle: isIndex(path) || (handbook && !showsName) ? 'any' : isSlug && !handbook ? 'only' : undefined,
    handbook,
  })
  if (note.isExact) return note
  const isHome = (showsName || handbook === 'Wiki.js') && /^home$/i.test(stem)
  return { ...note, isIndex: isIndex(path), position: note.position ?? (isHome ? -1 : undefined) }
}

/** Reads a page that was written in the visual editor of Wiki.js. */
export async function wikiJsHtmlNote(path: string, text: string): Promise<Found> {
  const whole = withWikiJsFields(text)
  const { rest } = new FrontMatter(whole)
  const note = markdownNote(path, whole.slice(0, whole.length - rest.length), { handbook: 'Wiki.js' })
  const page = await parsed(`<body>${rest}`)
  const seen = seenIn(page.body)
  for (const box of page.querySelectorAll('blockquote[class*="is-"]')) asCallout(box, /is-(\w+)/.exec(box.className)?.[1] ?? 'info', '', box)
  const read = await bodyOf(page, seen)
  return { ...note, ...read, seen: read.seen, body: paragraphs(note.body, read.body) }
}
