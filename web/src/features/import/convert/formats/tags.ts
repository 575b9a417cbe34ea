// HTML in Markdown. A tag without its counterpart is text, as in "use a <div>".
import { markdownIn, markdownOf } from '@/lib/paste/convert'
import { destination } from '@/lib/paste/links'
import type { Masked } from '@/lib/markdown/masked'
import { attributeOf } from '../links'
import { seenIn } from '../../report/visibleText'
import { keepAddresses, withAddresses } from './html'

const between = (mark: string) => (inside: string) => inside.replace(/\S(?:.*\S)?/g, (line) => mark + line + mark)
const asItIs = (inside: string) => inside
const asBlock = (inside: string) => (inside.trim() ? `\n${inside.replace(/^[ \t]+/gm, '').trim()}\n` : '')
const asLink = (inside: string, tag: string) => {
  const address = attributeOf(tag, 'href') ?? attributeOf(tag + inside, 'src')
  const words = inside.replace(/<source[^<>]*>/gi, '').trim()
  return address ? `[${words || address}](${destination(address)})` : inside
}
const raised = (sign: string) => (inside: string, tag: string) => (/^[-+]?\d+$/.test(inside) ? markdownOf(tag + inside) : `${sign}(${inside})`)

/** Tags with Markdown inside, and what they become. */
const pairs: [string, (inside: string, tag: string) => string][] = [
  ['b|strong', between('**')],
  ['i|em', between('*')],
  ['s|del|strike', between('~~')],
  ['mark', between('==')],
  ['kbd|code|tt|samp', between('`')],
  ['u|ins|span|font|small|big|abbr|cite', asItIs],
  ['div|p|center|section|figure|figcaption|picture', asBlock],
  ['a|iframe|video|audio', asLink],
  ['sup', raised('^')],
  ['sub', raised('_')],
  ['h[1-6]', (inside, tag) => `\n${'#'.repeat(Number(tag[2]))} ${inside.trim().replace(/\s+/g, ' ')}\n`],
]

/** Tags with HTML inside. */
const blocks = 'table|ul|ol|dl|pre|blockquote'

/** A tag with all up to its end. It has no other one of its kind inside, so no text is searched twice. */
const pairOf = (names: string) => new RegExp(`(?<!\\\\)(<(${names})(?:\\s[^<>]*)?>)([^<]*(?:<(?!/?\\2[\\s>])[^<]*)*)</\\2\\s*>`, 'gi')
const patterns = pairs.map(([names, rewrite]) => [pairOf(names), rewrite] as const)
const blockTag = new RegExp(`(?<!\\\\)<(/?)(${blocks})(?:\\s[^<>]*)?>`, 'gi')
const anyTag = new RegExp(`</?(?:${[...pairs.map(([names]) => names), blocks, 'li|dt|dd|t[rhd]|thead|tbody|tfoot|caption|col|colgroup|source|hr|br|img'].join('|')})(?:[\\s/][^<>]*)?>`, 'gi')

/** How deep tags of one kind may be nested. */
const rounds = 5

/** Rewrites HTML as Markdown. Returns the tables that it had. */
export function withoutTags(text: Masked): string[][][] {
  const tables: string[][][] = []
  if (!/<\/|<hr/i.test(text.text)) return tables
  text.replace(/<\/br>/gi, () => '<br>')
  text.replace(/<i class=[^<>]*><\/i> ?/g, () => '') // an icon of a font
  // A cell has only one line.
  text.replace(/^[ \t>]*\|.*<\/.*$/gm, (row) => row.split(/(?<!\\)\|/).map((cell) => (cell.includes('</') ? ` ${inCell(cell, text)} ` : cell)).join('|'))
  text.text = withBlocks(text.text, (html, before) => {
    const page = pageOf(text.shown(html))
    tables.push(...seenIn(page.body).structure!.tables)
    const indent = /^[ \t]*/.exec(before)![0]
    return `${before.trim() ? `\n\n${indent}` : ''}${text.hide(withAddresses(markdownIn(page)).replace(/\n(?=.)/g, `\n${indent}`))}\n`
  })
  text.replace(/^<hr ?\/?>$/gim, () => '\n---')
  text.text = withoutPairs(text.text)
  return tables
}

function withoutPairs(text: string): string {
  for (let round = 0, before = ''; round < rounds && before !== text; round++) {
    before = text
    for (const [pattern, rewrite] of patterns) {
      // New lines stay in the item that the tag is in.
      const indentAt = (at: number) => /^[ \t]*/.exec(lineBefore(text, at))![0]
      text = text.replace(pattern, (_, tag: string, _name, inside: string, at: number) => (rewrite === asBlock ? asBlock(inside).replace(/\n(?=.)/g, `\n${indentAt(at)}`) : rewrite(inside, tag)))
    }
  }
  return text
}

function inCell(cell: string, text: Masked): string {
  const lines = withBlocks(cell, (html) => {
    const row = withAddresses(markdownIn(pageOf(`<table role="table"><tr><td>${text.shown(html)}<td></tr><tr><td></table>`))).split('\n')[0]!
    return `\n${text.hide(row.slice(1, -3).trim())}\n`
  })
  return withoutPairs(lines).trim().replace(/(?<=^|\n)#+ (.*)/g, '**$1**').replace(/\s*\n\s*/g, '<br>')
}

/** The longest block that is converted, in characters. */
const longestBlock = 500_000

/** Replaces the outermost tables, lists and their like. `before` is the start of the line. */
function withBlocks(text: string, replace: (html: string, before: string) => string): string {
  let [made, done, start, depth, open] = ['', 0, 0, 0, '']
  for (const { 0: tag, 1: isEnd, 2: written, index } of text.matchAll(blockTag)) {
    const name = written!.toLowerCase()
    if (!depth && !isEnd && beginsBlock(name, text, index, index + tag.length)) [start, open] = [index, name]
    else if (!depth || name !== open) continue
    depth += isEnd ? -1 : 1
    if (depth || index - start > longestBlock) continue
    made += text.slice(done, start) + replace(text.slice(start, index + tag.length), lineBefore(text, start))
    done = index + tag.length
  }
  return made + text.slice(done)
}

const lineBefore = (text: string, at: number) => text.slice(Math.max(at - 500, 0), at).split('\n').at(-1)!

/** A tag in a sentence is only mentioned, unless items or rows follow it. */
const beginsBlock = (name: string, text: string, from: number, to: number) =>
  /(?:^|>)\s*$/.test(lineBefore(text, from)) || (name !== 'pre' && name !== 'blockquote' && /^\s*<(?:li|t[rhb]|dt|caption|col)/i.test(text.slice(to, to + 200)))

const markdownInside = /<(pre|code)[\s>](?:(?!<\1[\s>])[^])*?<\/\1>|<[^<>]*>|^[ \t]*```(\w*).*\n([^]*?)\n[ \t]*```|(`[^`\n]+`|!?\[\[[^[\]\n]+\]\]|!?\[(?:[^[\]\n]|\[[^[\]\n]*\])*\]\((?:[^()\n]|\([^()\n]*\))*\)|\*\*[^*<>\n]+\*\*)|\n[ \t]*[-*] (?=\S)|(?<=[^>\s])[ \t]*\n[ \t]*\n(?=\s*[^<\s])/gim
const asText = (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')

/** Parses a block. People write Markdown in it, too, which stays as it is. */
function pageOf(html: string): Document {
  const marked = html.replace(markdownInside, (found, _name, language?: string, code?: string, inline?: string) => {
    if (code !== undefined) return `<pre data-language="${language}">${asText(code)}</pre>`
    if (inline) return `<nw-markdown>${asText(inline)}</nw-markdown>`
    return found.startsWith('<') ? found : found.trim() ? '<br>• ' : '<br>'
  })
  const page = new DOMParser().parseFromString(`<body>${marked}`, 'text/html')
  for (const table of page.querySelectorAll('table')) table.setAttribute('role', 'table')
  keepAddresses(page)
  return page
}

/** The ends of tags that a text still has. */
export const leftTags = (text: string): string[] => (text.replace(/\\</g, '').match(anyTag) ?? []).filter((tag) => tag.startsWith('</'))

/** The text as a browser shows it, with entities left out. */
export const withoutTheirMarks = (text: string): string => text.replace(anyTag, ' ').replace(/&#?\w+;/g, ' ')

export const addressesIn = (text: string): string[] => (text.match(anyTag) ?? []).flatMap((tag) => attributeOf(tag, 'href') ?? attributeOf(tag, 'src') ?? []).filter((address) => !address.startsWith('#'))
