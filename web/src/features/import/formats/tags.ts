// HTML in Markdown. A tag without its counterpart is text, as in "use a <div>".
import { markdownOf } from '../../paste/convert'
import { destination } from '../../paste/links'
import type { Masked } from '../code'
import { attributeOf } from '../links'

const between = (mark: string) => (inside: string) => inside.replace(/\S(?:.*\S)?/g, (line) => mark + line + mark)
const asItIs = (inside: string) => inside
const asBlock = (inside: string) => `\n${inside.replace(/^[ \t]+/gm, '').trim()}\n`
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
const pairOf = (names: string) => new RegExp(`(?<!\\\\)(<(${names})(?:\\s[^<>]*)?>)([^<]*(?:<(?!/?\\2[\\s>])[^<]*)*)</\\2>`, 'gi')
const patterns = pairs.map(([names, rewrite]) => [pairOf(names), rewrite] as const)
const block = new RegExp(`^ {0,3}<(${blocks})[\\s>](?:(?!^<\\1[\\s>])[^])*?(?:^</\\1>|</\\1>[ \\t]*(?=\\n\\n|\\n?(?![^])))`, 'gim')
const anyTag = new RegExp(`</?(?:${[...pairs.map(([names]) => names), blocks, 'li|dt|dd|t[rhd]|thead|tbody|tfoot|caption|col|colgroup|source|hr|br|img'].join('|')})(?:[\\s/][^<>]*)?>`, 'gi')

/** How deep tags of one kind may be nested. */
const rounds = 5

export function withoutTags(text: Masked): void {
  if (!text.text.includes('</')) return
  text.replace(block, (html) => (html.length > 100_000 || /\]\(|\[\[|(?:src|href)="(?!http|#)/.test(html) ? html : text.hide(`${markdownOf(text.shown(html))}\n`)))
  text.replace(/^<hr ?\/?>$/gim, () => '\n---')
  for (let round = 0, before = ''; round < rounds && before !== text.text; round++) {
    before = text.text
    for (const [pattern, rewrite] of patterns) text.replace(pattern, (_, tag, _name, inside) => rewrite(inside, tag))
  }
}

/** The text as a browser shows it, with entities left out. */
export const withoutTheirMarks = (text: string): string => text.replace(anyTag, ' ').replace(/&#?\w+;/g, ' ')

export const addressesIn = (text: string): string[] => (text.match(anyTag) ?? []).flatMap((tag) => attributeOf(tag, 'href') ?? attributeOf(tag, 'src') ?? [])
