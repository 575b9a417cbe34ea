import type { ImportedThread } from '@/api/gen/note'
import { markdown } from '@/lib/markdown/render'
import { Masked } from '@/lib/markdown/masked'
import { type Attachment, type Loss, paragraphs, type Seen } from '../note'
import { linksIn } from '../links'
import { hiddenThread } from '../threads'
import { someOf } from '../../report/problem'
import { structureOf } from '../../report/structure'
import { anchorFor, anchorsOf, takeAttributes, withoutReferenceLists, withPictureTags } from './attributes'
import { container, titleIn, withoutContainers, withoutGitBookTags, withoutIndentedBoxes, withoutQuoteClasses } from './boxes'
import { isSwitch, templateTagsIn, withoutAddressTags } from './generators'
import { type Handbook, withJoinedLines } from './handbook'
import { attached } from './html'
import { jsxAttributes } from './mdx'
import { addressesIn, leftTags, withoutTags, withoutTheirMarks } from './tags'
import { withEmptyItemsApart, withoutTasks } from './tasks'

export interface Read {
  body: string
  /** The `#tags` in the text. They stay there, too. */
  tags: string[]
  blocks: Record<string, string>
  attachments: Attachment[]
  anchors?: Record<string, string>
  hiddenComments?: string
  /** It has a comment without an end. */
  isDraft?: boolean
  threads?: ImportedThread[]
  losses: Loss[]
  seen: Seen
}

/** Obsidian's name of a paragraph, at its end or on a line of its own. `x ^2` is none. */
const blockId = /(?:^|[ \t])\^((?=[\d-]*[a-z]|\d{6})[a-z\d-]{3,})[ \t]*$/gim
/** What follows the `#` of a colour, which is no tag. Words such as `facade` are none. */
const colour = /^(?=.*\d|(.)\1)(?:[\da-f]{6}|[\da-f]{8}|[0f]{3})$/i
/** Diagrams and Liquid's raw text, in which the marks of comments are none. */
const literal = /^:::+ *mermaid[^]*?^:::|<(?:div|pre) class="mermaid">[^]*?<\/(?:div|pre)>|\{%-? *raw[^]*?endraw *-?%\}/
const liquidComment = /\{%-? *comment *-?%\}([^]*?)\{%-? *endcomment *-?%\}/
const comment = /%%([^]*?)%%|<!--((?:(?!<!--)[^])*?)-->/
const hidden = new RegExp([literal, comment, liquidComment].map(({ source }) => source).join('|'), 'gm')
/** Some programs hide the rest of the text behind it, and others show it. */
const openComment = /\{%-? *comment *-?%\}|%%|^[ \t]*<!--/m
/** As a link to a daily note, it would be no date. */
const linkedDue = /([[(] *due::\s*|[📅📆🗓]\ufe0f?\s*)\[\[(\d{4}-\d\d-\d\d)\]\]/gu
const dataAddress = /(?<=\]\(|src=")data:image\/[^\s")]+/g
const inlineNote = /(?<![\\[])\^\[((?:[^[\]\n]|\[[^[\]\n]*\])+)\](?![(\]])/g

/** Rewrites what other programs add to Markdown as this app has it. Links are rewritten later. */
export function commonMarkdown(source: string, handbook?: Handbook): Read {
  const text = new Masked(withoutIndentedBoxes(withoutGitBookTags(withEmptyItemsApart(source))))
  text.replace(linkedDue, (_, field, day) => field + day)
  const comments: string[] = []
  text.replace(hidden, (found, obsidian?: string, html?: string, liquid?: string) => {
    const words = (obsidian ?? html ?? liquid)?.trim()
    if (words === undefined) return found
    if (html === undefined || !isSwitch(words)) comments.push(withoutTasks(words))
    return ''
  })
  const isDraft = openComment.test(text.text.replace(hidden, '')) || undefined
  const attachments: Attachment[] = []
  text.replace(dataAddress, (address) => attached(address, undefined, attachments) ?? address)
  const footnotes: string[] = []
  text.replace(inlineNote, (_, note) => `[^note-${footnotes.push(note)}]`)
  withoutQuoteClasses(text)
  withoutAddressTags(text)
  withoutReferenceLists(text)
  withPictureTags(text)
  const ids = takeAttributes(text)
  const before = text.text

  const tables = withoutTags(text)
  const blocks = takeBlocks(text)
  text.replace(/(?<=^|\n\n)\\(?:\n\n|\n?$)/g, () => '') // Outline's empty paragraph
  const anchors = handbook || ids.size ? anchorsOf(text.shown(), ids) : undefined
  if (anchors) text.replace(/(?<=\]\(#)[^\s()]+(?=\))/g, (part) => anchorFor(anchors, part) ?? part)

  const prose = text.text.replace(/\[\[[^[\]\n]*\]\]|\]\([^()\n]*\)|<[^<>\n]*>/g, '_')
  const named = prose.match(/(?<=(?:^|\s)#)[\p{N}_-]*\p{L}[\p{L}\p{M}\p{N}_/-]*/gu) ?? []
  const tags = named.filter((name) => !colour.test(name))
  const converted = withoutContainers(text)
  const own = handbook ? withoutGaps(handbook === 'Wiki.js' ? converted : withJoinedLines(converted)) : converted
  const said = comments.filter(Boolean).map((comment) => text.shown(comment))
  const below = footnotes.map((note, at) => `[^note-${at + 1}]: ${note}`)
  const body = below.length ? paragraphs(own, text.shown(paragraphs(...below))) : own

  const visible = text.shown(withoutTheirMarks(before).replace(blockId, '').replace(container, (_, _kind, rest: string) => titleIn(rest)).replace(/(?<=\]\()#[^\s()]+(?=\))/g, anchors ? '#' : '$&'))
  const structure = body === source ? undefined : structureIn(text.shown(before), tables)
  const aside = text.shown(paragraphs(...footnotes))
  const seen = { text: visible, aside, addresses: addressesIn(before), structure, isSource: true }
  const apart = said.length ? { hiddenComments: paragraphs(...said), threads: said.map(hiddenThread) } : {}
  return { body, tags, blocks, attachments, anchors, ...apart, isDraft, losses: leftMarks(own, handbook), seen }
}

/** Removed tags leave empty lines. */
function withoutGaps(body: string): string {
  const text = new Masked(body, { onlyFences: true })
  text.replace(/\n(?:[ \t]*\n){2,}/g, () => '\n\n')
  text.replace(/^(?:[ \t]*\n)+/, () => '')
  return text.shown()
}

/** `tables` are those that a text has as HTML. */
function structureIn(source: string, tables: string[][][]): Seen['structure'] {
  const tokens = markdown.parse(withoutTheirMarks(source.replace(/^[ \t]*<(table|ul|ol|pre)[\s>][^]*?(?:<\/\1>|$(?![^]))/gim, '')), {})
  const own = structureOf(tokens)
  return { ...own, tables: [...own.tables, ...tables], pictures: linksIn(source).filter(({ isPicture }) => isPicture).length }
}

const component = new RegExp(`(?<!\\\\)<[A-Z]\\w*${jsxAttributes}/>|</[A-Z]\\w*>`, 'g')
const handbookMark = /^[ \t>]*(?::::+ ?[a-z]+|!!! \w+|\/\/\/ \w+)/gm

/** Names what the other program did not show, and a note does. */
function leftMarks(body: string, handbook?: Handbook): Loss[] {
  if (!/<\/|\/>|\{%|\{\{<|:::|!!!|\/\/\//.test(body)) return []
  const { text } = new Masked(body)
  const marks = [
    ...leftTags(text),
    ...templateTagsIn(text),
    ...((handbook && text.match(handbookMark)) || []),
    ...((handbook === 'Docusaurus' && text.match(component)) || []),
  ]
  const detail = someOf(marks.map((mark) => mark.replace(/[\s\ufdd2\ufdd3]+/g, ' ').trim()))
  return marks.length ? [{ why: 'partly', cause: 'marks', isInText: true, detail }] : []
}

/** Removes the names of paragraphs, and returns their texts by these names. */
function takeBlocks(text: Masked): Record<string, string> {
  const blocks: Record<string, string> = {}
  const lines = text.text.split('\n')
  const isText = (line?: string) => !!line?.trim() && !/^\s*(?:[#>|]|[-*+] |\d+\. )/.test(line)
  let free = 0 // the first line that belongs to no named paragraph
  for (const [at, line] of lines.entries()) {
    if (!line.includes('^')) continue
    lines[at] = line.replace(blockId, (found, id: string) => {
      let from = at
      while (from > free && isText(line) && isText(lines[from - 1])) from--
      free = at + 1
      const words = [...lines.slice(from, at), line.replace(found, '')].join(' ')
      blocks[id] = text.shown(words.replace(/^(?:\s*(?:#+|>|[-*+]|\d+\.|\[.\])\s)*/, '')).trim()
      return ''
    })
  }
  text.text = lines.join('\n')
  return blocks
}
