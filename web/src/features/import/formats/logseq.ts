import type { Folders } from '../folders'
import { dateOf, decoded, type Found, paragraphs, stemOf } from '../found'
import { markdownNote } from './markdown'

/** Whether a file is in a graph of Logseq, or begins like a page of one. */
export const isLogseq = (path: string, text: string, folders: Folders): boolean => /^(?:title|tags|alias):: /.test(text) || !!folders.above(path, 'logseq/config.edn')

/** Reads a page or a day of Logseq. Its first lines may be properties: `title:: Plan`. */
export function logseqNote(path: string, text: string, changedAt?: Date): Found {
  const [head] = /^(?:[\w-]+:: .*(?:\n|$))*/.exec(text)!
  const property = (name: string) => new RegExp(`^${name}:: (.*)`, 'm').exec(head)?.[1]?.trim()
  const note = markdownNote(path, text.slice(head.length), changedAt)
  const stem = stemOf(path)
  const day = /^\d{4}_\d\d_\d\d$/.test(stem) ? stem.replaceAll('_', '-') : undefined
  const title = property('title') || day || (note.title === stem ? decoded(stem.replaceAll('___', '/')) : note.title)
  return {
    ...note,
    title,
    aliases: [title, ...namesIn(property('alias'))],
    body: paragraphs(head.replace(/^(?:title|tags):: .*\n?/gm, ''), plainMarkdown(note.body)),
    tags: [...namesIn(property('tags')), ...note.tags.filter((folder) => folder !== 'pages')],
    createdAt: note.createdAt ?? dateOf(day && `${day}T12:00:00Z`),
  }
}

/** a, [[b c]] [[d]], #e */
const namesIn = (list = '') => [...list.matchAll(/\[\[(.*?)\]\]|[^,#[\s][^,#[]*/g)].map(([plain, linked]) => (linked ?? plain).trim())

/** Writes tasks as boxes, and leaves out what only says how Logseq shows a block. */
function plainMarkdown(body: string): string {
  let inCode = false
  const lines = body.split('\n').flatMap((line) => {
    if (/^\s*(?:- )?```[^`]*$/.test(line)) inCode = !inCode
    if (inCode) return line
    if (/^\s*(?:collapsed:: \w+|id:: [0-9a-f-]{36})$/.test(line)) return []
    return line
      .replace(/^(\s*- )(?:TODO|LATER) /, '$1[ ] ')
      .replace(/^(\s*- )DONE /, '$1[x] ')
      .replace(/^(\s*- )(?=(?:DOING|NOW|WAITING) )/, '$1[ ] ')
      .replace(/\)\{:height \d+, :width \d+\}/g, ')')
  })
  return lines.join('\n')
}
