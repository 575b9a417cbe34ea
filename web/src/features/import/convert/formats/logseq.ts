import { calloutOf, quoted } from '@/lib/paste/blocks'
import { fenced } from '@/lib/paste/code'
import { leadingBox } from '@/lib/markdown/box'
import { Masked } from '@/lib/markdown/masked'
import { dayAlias } from '../../plan/addresses'
import { dateOf } from '../dates'
import type { Folders } from '../../read/folders'
import { type Found, paragraphs } from '../note'
import { around, decoded, folderOf, stemOf } from '../../read/paths'
import { withProperties } from '../properties'
import { FrontMatter, marksDraft } from './frontMatter'
import { markdownNote } from './markdown'
import { withoutTheirMarks } from './tags'
import { endOfTask, withoutTasks } from './tasks'

const inGraph = (path: string, folders: Folders) => !!folders.above(path, 'logseq/config.edn')

/** Whether a file is a page in a graph of Logseq, or begins like one. */
export const isLogseq = (path: string, text: string, folders: Folders): boolean =>
  /^(?:title|tags|alias):: /.test(text) || (/(?:^|\/)(?:pages|journals)\//.test(path) && inGraph(path, folders))

export const isLogseqSetting = (path: string, folders: Folders): boolean => /(?:^|\/)logseq\/[^/]+$/.test(path) && inGraph(path, folders)

/** The words that begin a task, and their boxes. Those that say more than the box stay. */
const boxes: Record<string, string> = {
  TODO: '[ ]', LATER: '[ ]', WAIT: '[ ] WAIT', WAITING: '[ ] WAITING',
  DOING: '[/]', NOW: '[/]', 'IN-PROGRESS': '[/]',
  DONE: '[x]', CANCELED: '[-]', CANCELLED: '[-]',
}
const marker = `(${Object.keys(boxes).join('|')})`
const taskStart = new RegExp(`^(#+ )?${marker} +(.*)`)
/** `DEADLINE: <2031-01-15 Wed 10:00 .+1w>` */
const planning = /\s*(DEADLINE|SCHEDULED): <(\d{4}-\d\d-\d\d)(?: [^\s\d.+>]+)?(?: ([\d:-]+))?(?: ([.+]+\d+\w))?>/g

/** What only says how Logseq shows a block, and the marks of its parts. */
const settings = /^[ \t]*(?:- )?(?:(?:id|collapsed|heading|background-color|(?:created|updated)[-_]at|(?:card|query)-[\w-]+|logseq\.[\w.-]+):: .*|:LOGBOOK:|:END:)$/
const marks = new RegExp(
  [
    settings.source,
    planning.source,
    String.raw`(?:^|- )(?:#+ )?${marker} |#\+(?:BEGIN|END)_\w+|\{:height \d+, :width \d+\}`,
    String.raw`\{\{(?:embed|video|youtube|vimeo|bilibili|tweet|twitter|cloze) `,
  ].join('|'),
  'gim',
)

/** The properties of a page: its first lines, or a first item that has nothing else. */
const pageProperties = /^\n*(?:- [^\s:]+:: .*(?:\n {2}[^\s:]+:: .*)*(?:\n(?![ \t])|$)|(?:[^\s:]+::(?: .*)?(?:\n|$))*)/

/** Reads a page or a day of Logseq. Its first lines may be properties: `title:: Plan`. */
export function logseqNote(path: string, text: string, folders: Folders): Found {
  const { rest } = new FrontMatter(text)
  const [head] = pageProperties.exec(rest)!
  const lines = [...head.matchAll(/([^\s:]+)::(.*)/g)].filter(([line]) => !settings.test(line))
  const fields = lines.map(([, name, value]) => [name!, value!.trim()] as const)
  const property = (wanted: string) => fields.find(([name]) => name === wanted)?.[1]
  const { body, blocks } = outlineOf(rest.slice(head.length))
  const others = fields.filter(([name]) => name !== 'title' && name !== 'tags')
  const note = markdownNote(path, text.slice(0, text.length - rest.length) + `\n\n${body}`)
  const stem = stemOf(path)
  const day = /^\d{4}_\d\d_\d\d$/.test(stem) ? stem.replaceAll('_', '-') : undefined
  const title = property('title') || day || (note.title === stem ? decoded(stem.replaceAll('___', '/')) : note.title)
  const folder = folderOf(path)
  const namespace = folders.at(path.replace(/___(?:(?!___)[^/])+\.md$/, '.md'))?.path
  return {
    ...note,
    title,
    properties: withProperties(note.properties, others),
    hasFrontMatter: note.hasFrontMatter || fields.length > 0,
    isDraft: note.isDraft || fields.some(([name, value]) => marksDraft(name, value)),
    aliases: [title, ...namesIn(property('alias')), ...dayAlias(dateOf(day))],
    parent: namespace !== path && namespace ? namespace : /(?:^|\/)pages\/$/.test(folder) ? around(folder) : undefined,
    tags: [...namesIn(property('tags')), ...note.tags],
    createdAt: note.createdAt ?? dateOf(day && `${day}T12:00:00Z`),
    blocks,
    linksAreNames: true,
    seen: { ...note.seen!, text: '', aside: withoutTheirMarks(rest.slice(head.length).replace(marks, ' ')) },
  }
}

/** a, [[b c]] [[d]], #e */
const namesIn = (list = '') => [...list.matchAll(/\[\[(.*?)\]\]|[^,#[\s][^,#[]*/g)].map(([plain, linked]) => (linked ?? plain).trim())

interface Block {
  /** Of its bullet, in columns; -1 without one. */
  indent: number
  lines: string[]
}

const widthOf = (space: string) => space.replaceAll('\t', '    ').length

function blocksIn(text: string): Block[] {
  const blocks: Block[] = []
  let [inside, margin] = [false, /^/]
  for (const line of text.split('\n')) {
    const [, space, first = ''] = (!inside && /^(\s*)-(?: (.*)|$)/.exec(line)) || []
    const last = blocks.at(-1)
    if (space !== undefined) {
      blocks.push({ indent: widthOf(space), lines: [first] })
      margin = new RegExp(`^\\s{0,${space.length + 2}}`)
    } else if (last && (inside || last.indent < 0 || !/^\S/.test(line))) last.lines.push(last.indent < 0 ? line : line.replace(margin, ''))
    else blocks.push({ indent: -1, lines: [line] })
    if (/^\s*(?:- )?(?:```[^`]*|#\+(?:BEGIN|END)_(?:SRC|EXAMPLE|QUERY).*)$/i.test(line)) inside = !inside
  }
  return blocks
}

/** Writes the outline as lists. Returns the first line of each block that has an id, too. */
function outlineOf(text: string): { body: string; blocks: Record<string, string> } {
  const blocks: Record<string, string> = {}
  const open: { indent: number; margin: string; count: number; isTemplate: boolean }[] = []
  const written = blocksIn(text).map(({ indent, lines }) => {
    let before
    while (open.length && open.at(-1)!.indent >= indent) before = open.pop()
    const id = lines.map((line) => /^\s*id:: (\S+)/.exec(line)?.[1]).find(Boolean)
    const count = lines.some((line) => line.includes('logseq.order-list-type:: number')) ? (before?.count ?? 0) + 1 : 0
    const content = contentOf(lines)
    if (id) blocks[id] = /^(?:#+ |\[.\] )?((?!```|>|\|).*)/.exec(content)?.[1] ?? ''
    if (indent < 0) return `\n${leadingBox.test(content) ? '- ' : ''}${content}\n`
    const isTemplate = !!open.at(-1)?.isTemplate || lines.some((line) => /^\s*template:: /.test(line))
    const [margin, bullet] = [open.at(-1)?.margin ?? '', count ? `${count}. ` : '- ']
    open.push({ indent, count, isTemplate, margin: margin + ' '.repeat(bullet.length) })
    const item = (margin + bullet + content.replace(/\n(?!\n)/g, `\n${open.at(-1)!.margin}`)).trimEnd()
    return isTemplate ? withoutTasks(item) : item
  })
  return { body: written.join('\n').trim(), blocks }
}

function contentOf(lines: string[]): string {
  const source = lines.join('\n').replace(/^ *#\+BEGIN_(\w+)(.*)\n([^]*?)\n? *#\+END_\1/gim, (_, kind: string, more: string, inside: string) => partOf(kind.toLowerCase(), more.trim(), inside))
  const text = new Masked(source)
  text.text = text.text.split('\n').filter((line) => !settings.test(line)).join('\n').trim()
  text.text = asTask(text.text)
  text.replace(/\{:height \d+, :width \d+\}/g, () => '')
  text.replace(/\{{2,3}(?:embed|video|youtube|vimeo|bilibili|tweet|twitter|cloze) ([^{}\n]*)\}{2,3}/g, (_, inside) => inside.trim())
  text.replace(/\{\{[^{}`\n]+\}\}/g, (macro) => text.hide(`\`${macro}\``)) // nothing here runs queries
  text.replace(/\[([^[\]\n]+)\]\((?:\[\[([^[\]\n]+)\]\]|\(\(([0-9a-f-]{36})\)\))\)/g, (_, words, page, block) => `[[${page ?? `#^${block}`}|${words}]]`)
  text.replace(/\^\^([^^\n]+)\^\^/g, (_, words) => `==${words}==`)
  return text.shown()
}

/** Gives a task its box and its date. That is its deadline, or else the day for which it is scheduled. */
function asTask(block: string): string {
  if (!taskStart.test(block)) return block
  const planned = [...block.matchAll(planning)]
  const scheduled = planned.find(([, kind]) => kind === 'SCHEDULED')
  const due = planned.find(([, kind]) => kind === 'DEADLINE') ?? scheduled
  const end = endOfTask({
    due: due?.[2],
    time: due?.[3],
    scheduled: scheduled === due ? undefined : scheduled?.[2],
    repeats: due?.[4] ?? scheduled?.[4],
  })
  const line = (_: string, heading: string | undefined, state: string, words: string) =>
    `${boxes[state]} ${heading ? `**${words.trim()}**` : words.trim()}${end}`
  return block.replace(planning, '').replace(taskStart, line)
}

/** What stands between `#+BEGIN_…` and `#+END_…`. */
function partOf(kind: string, more: string, inside: string): string {
  if (['src', 'example', 'query', 'export'].includes(kind)) return fenced(inside, more)
  const text = paragraphs(more, inside)
  return kind === 'quote' ? `${quoted(text)}\n` : kind === 'comment' ? `%%${text}%%` : ['center', 'verse'].includes(kind) ? text : `${calloutOf(kind, more, inside)}\n`
}
