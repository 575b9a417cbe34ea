import { markdownOfText } from '@/lib/markdown/text'
import { asClearMarkdown } from '@/lib/paste/plain'
import { outlineOf } from '@/lib/markdown/headings'
import { oneLine } from '@/lib/markdown/plain'
import { dateOf, hasOrder } from '../dates'
import { type Found, paragraphs, Rank } from '../note'
import { type Discussion, threadOf } from '../threads'
import { around, folderOf, nameIn, nameOf, notionIdOf, plainly, stemOf } from '../../read/paths'
import { commonMarkdown, type Read } from './dialect'
import { blockOf, type Exported, splitExported } from './exported'
import { FrontMatter, textsOf } from './frontMatter'
import { type Handbook, handbookMarkdown, settings, withoutNumber } from './handbook'
import { plainText } from './navigation'
import { notionMarkdown } from './notion'
import { todoOf } from './tasks'

/** HedgeDoc's line of tags. */
const tagLine = /^###### tags:((?: *`[^`\n]+`,?)+) *$\n*/m

const dateFields = {
  createdAt: ['created', 'date', 'created-at', 'created_at', 'createdat', 'date created', 'datecreated', 'creation date'],
  updatedAt: ['updated', 'modified', 'updated-at', 'updated_at', 'updatedat', 'date modified', 'lastmod'],
}

interface Options {
  /** Default: that of the file. */
  name?: string
  /** Which heading at the start of the text is the title. Default: one that says the same as the name. */
  headingIsTitle?: 'any' | 'only'
  handbook?: Handbook
  /** The text behind the front matter is read as if it were pasted. */
  isPlain?: boolean
}

/** Plain text stays whole. If it has what other programs hide, it is not for visitors. */
function withoutDialect(body: string, { tags, isDraft, hiddenComments }: Read): Read {
  const seen = { text: body, addresses: [], isSource: true }
  return { body, tags, blocks: {}, attachments: [], losses: [], seen, isDraft: hiddenComments ? true : isDraft }
}

/** Reads a Markdown file: of Obsidian, Joplin, HedgeDoc, Notion, Outline, Docmost, Noteworks, a handbook or anybody. */
export function markdownNote(path: string, text: string, options: Options = {}): Found {
  const { name = nameIn(stemOf(path)), headingIsTitle, handbook, isPlain } = options
  const ours = splitExported(text.replace(/^\uFEFF/, ''))
  const front = new FrontMatter(ours?.own ?? text)
  const id = front.has('id', 'created', 'updated') ? front.peek(textsOf, 'id')?.[0] : undefined
  const fields = {
    id,
    hasFrontMatter: front.exists,
    tags: front.take(tagsIn, 'tags', 'tag', 'keywords') ?? [],
    pinned: front.take(flagIn, 'pinned'),
    archived: front.take(flagIn, 'archived'),
    ...datesIn(front),
  }
  const given = front.take(titleIn, 'title')
  if (ours) {
    return { path, title: given ?? stemOf(path), ...fields, ...exported(path, front, ours) }
  }

  const ofPage = handbook ? pageFields(path, front) : { aliases: [] }
  const [line = '', tagsInLine = ''] = tagLine.exec(front.rest) ?? []
  const written = handbook ? handbookMarkdown(front.rest, handbook) : front.rest.replace(line, '')
  const rest = isPlain ? (asClearMarkdown(written) ?? markdownOfText(written)) : written
  const { heading, below = '' } = splitHeading(rest)
  const isNotion = !!notionIdOf(path)
  const words = heading === undefined || /\]\(|\[\[|<img/.test(heading) ? '' : isNotion ? heading : plainText(heading.replace(/\{:? *[#.][^{}]*\}$/, ''))
  // A name has fewer characters than its title, or a number for a second one.
  const isAsName = plainly(words).startsWith(plainly(name.replace(/ \(\d+\)$/, '')))
  const isTitle = !!words && (given ? plainly(given) === plainly(words) : isNotion || isAsName || headingIsTitle === 'any' || (headingIsTitle === 'only' && !outlineOf(below).some(({ level }) => level === 1)))
  const title = given || (isTitle ? words : name)
  const source = (isTitle ? below : rest).replace(/^\n+/, '')
  front.take((value) => beginsWith(source, value) || undefined, 'description')
  const common = commonMarkdown(isNotion ? notionMarkdown(source) : source, handbook)
  const read = isPlain ? withoutDialect(source, common) : common
  const todo = todoIn(front, title)
  return {
    ...read,
    ...fields,
    ...ofPage,
    path,
    rank: Rank.markdown,
    aliases: [`title:${plainly(title)}`, ...ofPage.aliases, ...(front.peek(textsOf, 'aliases', 'alias') ?? [])],
    title,
    isOfSite: !!handbook,
    isDraft: front.isDraft || read.isDraft,
    isUntitled: !given && !isTitle,
    properties: front.properties(),
    start: front.rest.slice(0, 400),
    body: todo ? paragraphs(todo, read.body) : read.body,
    tags: [...fields.tags, ...(handbook ? [] : tagsInLine.split('`').filter((_, at) => at % 2)), ...(isNotion || handbook ? [] : read.tags)],
  }
}

/** Takes the fields of a note that is a to-do in Joplin. */
function todoIn(front: FrontMatter, title: string): string | undefined {
  const isDone = front.take((value) => /^(?:yes|true)$/i.test(String(value)), 'completed?')
  return isDone === undefined ? undefined : todoOf(title, isDone, front.take((value) => dateOf(value), 'due'))
}

const textIn = (value: unknown) => (typeof value === 'string' ? value.trim() : undefined)

/** Whether a description only repeats the start of the text. */
function beginsWith(source: string, description: unknown): boolean {
  const words = plainly(textIn(description) ?? '')
  return !!words && plainly(oneLine(source.slice(0, 2_000))).startsWith(words)
}

/** Takes the fields of a handbook's page. */
function pageFields(path: string, front: FrontMatter): { position?: number; aliases: string[] } {
  const slugs = [stemOf(path), ...['slug', 'id', 'permalink'].flatMap((name) => front.peek(textIn, name) ?? [])]
  for (const name of settings) front.take(() => true, name)
  front.take((value) => value === 'true' || undefined, 'published')
  return {
    position: front.take((value) => (textIn(value) && Number.isFinite(Number(value)) ? Number(value) : undefined), 'sidebar_position', 'nav_order', 'weight'),
    aliases: slugs.map((slug) => `slug:${withoutNumber(nameOf(slug.replace(/\/$/, '')))}`),
  }
}

/** A date that could mean two days stays in the text. The other dates of the export may decide it. */
function datesIn(front: FrontMatter): Pick<Found, 'createdAt' | 'updatedAt' | 'typedDates'> {
  const typedDates = Object.fromEntries(front.texts().filter(([, text]) => hasOrder(text)))
  // Wiki.js calls the time of the last change `date`.
  const fields = front.has('dateCreated', 'date') ? { createdAt: ['datecreated'], updatedAt: ['date'] } : dateFields
  const [createdAt, updatedAt] = Object.entries(fields).map(([field, names]) => {
    // `date` may be the day of a meeting or a deadline, so it also stays a property.
    const taken = names.filter((name) => name !== 'date' || field === 'updatedAt')
    const date = front.take(pastIn, ...taken) ?? front.peek(pastIn, ...names)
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
function exported(path: string, front: FrontMatter, ours: Exported): Omit<Found, 'path' | 'title' | 'tags'> {
  for (const name of ['id', 'owner']) front.take(textsOf, name)
  const position = front.take((value) => Number(value) || undefined, 'position')
  const isDraft = front.take(flagIn, 'unpublished')
  const threads = front.take(threadsIn, 'comments')?.filter(({ said }) => said.length).map(threadOf)
  const [body, properties] = [ours.body.replace(/^\n/, ''), blockOf(ours, front.left())]
  // Other people's notes are in a folder that is no note.
  const parent = !position && /(?:^|\/)Shared\/$/.test(folderOf(path)) ? around(folderOf(path)) : undefined
  return { isExact: true, rank: Rank.ours, parent, position, isDraft, threads, properties, body }
}

const hiddenInHeading = /%%.*?(?:%%|$)|<!--.*?(?:-->|$)/g

/** The heading that a text begins with, if there is one. Comments may stand before it or in it, and go below. */
export function splitHeading(text: string): { heading?: string; below?: string } {
  const [comments] = /^(?:\s*<!--(?:(?!-->)[^]){0,2000}-->){0,5}/.exec(text)!
  const [, marked, underlined, below = ''] = /^\s*(?:# +(.+?)(?: +#+)?|(\w.*)\n={3,} *)(?:\n([^]*))?$/.exec(text.slice(comments.length)) ?? []
  const heading = marked ?? underlined
  if (heading === undefined) return {}
  // As HTML, their marks cannot pair with one in the text.
  const asHtml = (comment: string) => `<!--${comment.replace(/%%|<!--|-->/g, '')}-->`
  const moved = [comments, ...(heading.match(hiddenInHeading) ?? []).map(asHtml)].filter(Boolean)
  return { heading: heading.replace(hiddenInHeading, '').trim(), below: [below, ...moved].join('\n\n') }
}

const flagIn = (value: unknown) => (value === 'true' || value === 'false' ? value === 'true' : undefined)

/** YAML would end `Issue #5` before the number. */
const titleIn = (value: unknown, typed: string) => (typeof value !== 'string' ? undefined : /^[^"'|>\n]+$/.test(typed) ? typed : value.trim())

function threadsIn(value: unknown): Discussion[] | undefined {
  const isText = (field: unknown) => typeof field === 'string'
  const isComment = (one?: Discussion['said'][number]) => [one?.by, one?.at, one?.text].every(isText)
  const isThread = (one: Partial<Discussion> | null) =>
    Array.isArray(one?.said) && one.said.every(isComment) && isText(one.on ?? '')
  return Array.isArray(value) && value.every(isThread) ? (value as Discussion[]).map((one) => ({ ...one, resolved: flagIn(one.resolved) })) : undefined
}

function tagsIn(value: unknown, typed: string): string[] | undefined {
  const text = !value && typed.startsWith('#') ? typed : value
  const list = typeof text === 'string' ? text.split(text.includes(',') ? /,|\s(?=#)/ : /\s/) : textsOf(text)
  return list?.flatMap((tag) => tag.trim().replace(/^#|^\[\[|^\[(?!.*\])|\]\]$/g, '') || [])
}
