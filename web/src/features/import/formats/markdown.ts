import { dateOf, hasOrder } from '../dates'
import { around, type Discussion, folderOf, type Found, nameIn, notionIdOf, paragraphs, plainly, Rank, stemOf } from '../found'
import { commonMarkdown } from './dialect'
import { FrontMatter, textsOf } from './frontMatter'
import { notionMarkdown } from './notion'

/** HedgeDoc's line of tags. */
const tagLine = /^###### tags:((?: *`[^`\n]+`,?)+) *$\n*/m

const dateFields = {
  createdAt: ['created', 'date', 'created-at', 'created_at', 'createdat', 'date created', 'creation date'],
  updatedAt: ['updated', 'modified', 'updated-at', 'updated_at', 'updatedat', 'date modified', 'lastmod'],
}

/**
 * Reads a Markdown file: of Obsidian, Joplin, HedgeDoc, Notion, Outline, Docmost, Noteworks or anybody.
 * With `bundle`, the name of the file means nothing, and any heading at its start is the title.
 */
export function markdownNote(path: string, text: string, bundle?: string): Found {
  const front = new FrontMatter(text)
  const id = front.has('id', 'created', 'updated') ? front.peek(textsOf, 'id')?.[0] : undefined
  const isOurs = /^[0-9a-f-]{36}$/.test(id ?? '') && front.peek((_, typed) => typed.startsWith('"'), 'title')
  const fields = {
    id,
    tags: front.take(tagsIn, 'tags', 'tag', 'keywords') ?? [],
    pinned: front.take(flagIn, 'pinned'),
    archived: front.take(flagIn, 'archived'),
    ...datesIn(front),
  }
  const given = front.take(titleIn, 'title')
  if (isOurs) return { path, title: given ?? stemOf(path), ...fields, ...exported(path, front) }

  const name = bundle ?? nameIn(stemOf(path))
  const [line = '', tagsInLine = ''] = tagLine.exec(front.rest) ?? []
  const rest = front.rest.replace(line, '')
  const { heading, below = '' } = splitHeading(rest)
  const isNotion = !!notionIdOf(path)
  // The heading is the title if it says the same as the name, which has fewer characters, or a number for a second one.
  const isTitle = heading !== undefined && !given && !/\]\(|\[\[/.test(heading) && (isNotion || !!bundle || plainly(heading).startsWith(plainly(name.replace(/ \(\d+\)$/, ''))))
  const title = given || (isTitle ? heading : name)
  const source = (isTitle ? below : rest).replace(/^\n+/, '')
  const read = commonMarkdown(isNotion ? notionMarkdown(source) : source)
  const others = front.others()
  return {
    ...read,
    ...fields,
    path,
    rank: Rank.markdown,
    aliases: [`title:${plainly(title)}`, ...(front.peek(textsOf, 'aliases', 'alias') ?? [])],
    title,
    body: others ? paragraphs(read.body, others) : read.body,
    tags: [...fields.tags, ...tagsInLine.split('`').filter((_, at) => at % 2), ...(isNotion ? [] : read.tags)],
    seen: { ...read.seen, text: paragraphs(read.seen.text, front.left()) },
  }
}

/** A date that could mean two days stays in the text. The other dates of the export may decide it. */
function datesIn(front: FrontMatter): Pick<Found, 'createdAt' | 'updatedAt' | 'typedDates'> {
  const typedDates = Object.fromEntries(front.texts().filter(([, text]) => hasOrder(text)))
  const [createdAt, updatedAt] = Object.entries(dateFields).map(([field, names]) => {
    const date = front.take(pastIn, ...names)
    const typed = !date && front.peek((value) => (typeof value === 'string' && hasOrder(value) ? value : undefined), ...names)
    if (typed) typedDates[field] = typed
    return date
  })
  return { createdAt, updatedAt, typedDates }
}

function pastIn(value: unknown): Date | undefined {
  const [date, day] = [dateOf(value), 86_400_000]
  return date && date.getTime() < Date.now() + day ? date : undefined
}

/** A note of Noteworks. It now belongs to the person who imports it. */
function exported(path: string, front: FrontMatter): Pick<Found, 'isExact' | 'rank' | 'parent' | 'position' | 'threads' | 'body'> {
  for (const name of ['id', 'owner']) front.take(textsOf, name)
  const position = front.take((value) => Number(value) || undefined, 'position')
  const threads = front.take(threadsIn, 'comments')
  const [body, others] = [front.rest.replace(/^\n/, ''), front.others()]
  // Other people's notes are in a folder that is no note.
  const parent = !position && /(?:^|\/)Shared\/$/.test(folderOf(path)) ? around(folderOf(path)) : undefined
  return { isExact: true, rank: Rank.exported, parent, position, threads, body: others ? paragraphs(body, others) : body }
}

/** The heading that a text begins with, if there is one. */
export function splitHeading(text: string): { heading?: string; below?: string } {
  const [, heading, below = ''] = /^\s*# +(.+?)(?: +#+)?(?:\n([^]*))?$/.exec(text) ?? []
  return heading === undefined ? {} : { heading: heading.trim(), below }
}

const flagIn = (value: unknown) => (value === 'true' || value === 'false' ? value === 'true' : undefined)

/** YAML would end `Issue #5` before the number. */
const titleIn = (value: unknown, typed: string) => (typeof value !== 'string' ? undefined : /^[^"'|>\n]+$/.test(typed) ? typed : value.trim())

function threadsIn(value: unknown): Discussion[] | undefined {
  const isThread = (one: Partial<Discussion> | null) => Array.isArray(one?.said)
  return Array.isArray(value) && value.every(isThread) ? (value as Discussion[]).map((one) => ({ ...one, resolved: flagIn(one.resolved) })) : undefined
}

function tagsIn(value: unknown, typed: string): string[] | undefined {
  const text = !value && typed.startsWith('#') ? typed : value
  const list = typeof text === 'string' ? text.split(text.includes(',') ? /,|\s(?=#)/ : /\s/) : textsOf(text)
  return list?.flatMap((tag) => tag.trim().replace(/^#|^\[\[|\]\]$/g, '') || [])
}
