import { dateOf, type Discussion, folderOf, type Found, paragraphs, plainly, stemOf } from '../found'
import { FrontMatter } from './frontMatter'

/** Notion puts a page's id behind its name. */
const notionId = / [0-9a-f]{32}(?:_all)?$/

/** The name of a file or folder without Notion's id, and with the signs that Outline writes as `%2F`. */
export const nameIn = (stem: string): string => stem.replace(notionId, '').replace(/%(?:2F|5C|3A|2A|3F|22|3C|3E|7C)/g, decodeURIComponent)

/** HedgeDoc's line of tags. */
const tagLine = /^###### tags:((?: *`[^`\n]+`,?)+) *$\n*/m

/** Reads a Markdown file: of Obsidian, Joplin, HedgeDoc, Notion, Outline, Docmost, Noteworks or anybody. */
export function markdownNote(path: string, text: string, changedAt?: Date): Found {
  const front = new FrontMatter(text)
  const ours = front.has('id', 'created', 'updated')
  const stem = stemOf(path)
  const name = nameIn(stem)
  const given = front.take((value) => (value === '' ? value : textIn(value)), 'title') || undefined
  const [line = '', tagsInLine = ''] = (!ours && tagLine.exec(front.rest)) || []
  const rest = front.rest.replace(line, '')
  const { heading, below = '' } = splitHeading(rest)
  // The heading is the title if it says the same as the name, which has fewer characters, or a number for a second one.
  const isTitle = heading !== undefined && given === undefined && (notionId.test(stem) || plainly(heading).startsWith(plainly(name.replace(/ \(\d+\)$/, ''))))
  const createdAt = front.take(dateOf, 'created', 'date', 'created-at', 'created_at')
  const note = {
    path,
    ...(ours ? exported(front) : {}),
    title: given ?? (isTitle ? heading : name),
    tags: [...(front.take(tagsIn, 'tags', 'tag', 'keywords') ?? []), ...tagsInLine.split('`').filter((_, at) => at % 2), ...(ours ? [] : foldersOf(path))],
    createdAt,
    updatedAt: front.take(dateOf, 'updated', 'modified', 'updated-at', 'updated_at') ?? changedAt ?? createdAt,
  }
  const body = (isTitle ? below : rest).replace(/^\n+/, '')
  const others = front.others()
  return { ...note, body: others ? paragraphs(body, others) : body }
}

/** The fields that Noteworks writes. The note now belongs to the person who imports it. */
function exported(front: FrontMatter): Pick<Found, 'id' | 'threads'> {
  front.take(textIn, 'owner')
  const isThread = (one: Partial<Discussion> | null) => Array.isArray(one?.said)
  return { id: front.take(textIn, 'id'), threads: front.take((value) => (Array.isArray(value) && value.every(isThread) ? (value as Discussion[]) : undefined), 'comments') }
}

/** The heading that a text begins with, if there is one. */
export function splitHeading(text: string): { heading?: string; below?: string } {
  const [, heading, below = ''] = /^\s*# +(.+?)(?: +#+)?(?:\n([^]*))?$/.exec(text) ?? []
  return heading === undefined ? {} : { heading, below }
}

const textIn = (value: unknown): string | undefined => (typeof value === 'string' || typeof value === 'number' ? String(value).trim() || undefined : undefined)

function tagsIn(value: unknown): string[] | undefined {
  const list: unknown = typeof value === 'string' ? value.split(value.includes(',') ? /,|\s(?=#)/ : /\s/) : value
  return Array.isArray(list) ? list.flat(2).flatMap((tag) => textIn(tag)?.replace(/^#/, '') ?? []) : undefined
}

/** Folders become tags, except the outermost one, which holds everything. */
export const foldersOf = (path: string): string[] => folderOf(path).split('/').slice(1, -1).map(nameIn).filter(Boolean)
