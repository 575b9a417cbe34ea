// The boxes and tabs of handbooks. All are first written as `:::kind`, and that becomes a callout.
import { linkTo } from '@/lib/markdown/links'
import { calloutOf } from '@/lib/paste/blocks'
import { destination } from '@/lib/paste/links'
import { fencedLines, type Masked } from '@/lib/markdown/masked'
import { decoded, nameOf } from '../../read/paths'
import { attributeOf } from '../links'

/** How deep boxes may be nested. */
const deepest = 10

export const indentOf = (line: string): string => /^[ \t]*/.exec(line)![0]
/** The line without this many spaces at its start. A tab is four. */
export const outdented = (line: string, spaces: number): string => (spaces > 0 ? line.replace(/^[ \t]+/, (indent) => indent.replaceAll('\t', '    ').slice(spaces)) : line)
const widthOf = (line: string) => indentOf(line).replaceAll('\t', '    ').length

/** A tab, or a block of code, has its title in a line above it. */
export const asLabel = (title = ''): string => (title.trim() ? `**${title.replaceAll('**', '').trim()}**` : '')

const indentedBox = /^[ \t]*(?:(!!!|\?\?\?\+?) ?([a-z][\w-]*)((?: +[^\s"]+)*)|===[+!]*)(?: +"(.*)")? *$/i

/** MkDocs: `!!! note "Title"`, `??? note` and `=== "Tab"`, with their content indented below them. */
export function withoutIndentedBoxes(source: string, depth = 0): string {
  if (depth > deepest || !/^[ \t]*(?:!!!|\?\?\?|===[+!]* ")/m.test(source)) return source
  const lines = source.split('\n')
  const isCode = fencedLines(lines)
  const made: string[] = []
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!
    const [found, mark, kind = '', more = '', quoted] = (!isCode[at] && indentedBox.exec(line)) || []
    let end = at + 1
    if (found && (mark || quoted)) for (let next = end; next < lines.length && (!lines[next]!.trim() || widthOf(lines[next]!) > widthOf(line) + 1); next++) if (lines[next]!.trim()) end = next + 1
    if (!found || (end === at + 1 && !(mark && quoted))) {
      made.push(line)
      continue
    }
    const own = lines.slice(at + 1, end)
    const spaces = Math.min(widthOf(line) + 4, widthOf(own.find((one) => one.trim()) ?? ''))
    const inside = withoutIndentedBoxes(own.map((one) => outdented(one, spaces)).join('\n'), depth + 1).replace(/^\n+/, '')
    const title = quoted ?? more.replace(/ +(?:inline|end)\b/g, '').trim()
    const fold = mark?.startsWith('?') ? `{fold=${mark.endsWith('+') ? '+' : '-'}}` : ''
    const box = mark ? `:::${kind.toLowerCase().replace(/[^a-z]/g, '')}[${title}]${fold}\n${inside}\n:::` : `${asLabel(title)}\n\n${inside}`
    if (made.at(-1)?.trim()) made.push('')
    made.push(box.replace(/^(?=.)/gm, indentOf(line)), ...(lines[end]?.trim() ? [''] : []))
    at = end - 1
  }
  return made.join('\n')
}

const linkFor = (address = '', name = address) => (address ? linkTo(name, destination(address)) : '')

/** What GitBook's tags become. The empty ones only arrange a page. */
const gitBookTags: Record<string, (tag: string) => string> = {
  hint: (tag) => `:::${attributeOf(tag, 'style') ?? 'info'}`,
  endhint: () => ':::',
  tab: (tag) => asLabel(attributeOf(tag, 'title')),
  code: (tag) => asLabel(attributeOf(tag, 'title')),
  embed: (tag) => [linkFor(attributeOf(tag, 'url')?.replace(/^<|>$/g, '')), attributeOf(tag, 'caption')].filter(Boolean).join('\n\n'),
  file: (tag) => [linkFor(attributeOf(tag, 'src'), decoded(nameOf(attributeOf(tag, 'src') ?? ''))), attributeOf(tag, 'caption')].filter(Boolean).join('\n\n'),
  'page-ref': (tag) => linkFor(attributeOf(tag, 'page'), ''),
  include: (tag) => tag.replace(/^[^"]*"([^"]+\.md)".*/, (_, path: string) => linkFor(path, '')),
}
const arranging = /^(?:end)?(?:tabs|tab|code|code-tabs|code-tabs-item|embed|file|content-ref|stepper|step|columns|column|raw)$/

/** GitBook: `{% hint style="info" %}` and its like, at the start or end of a line. Unknown ones stay. */
export function withoutGitBookTags(source: string): string {
  if (!source.includes('{%')) return source
  const lines = source.split('\n')
  const isCode = fencedLines(lines)
  const rewritten = (line: string) =>
    line.replace(/(?<!`)\{%-? *(@?[a-z-]+)(?:[^%{\n]|%(?!\})|\{(?!%))*%\}(?!`)/g, (tag, name: string) => {
      const known = name.startsWith('@') && attributeOf(tag, 'url') ? 'embed' : name // an integration
      const made = Object.hasOwn(gitBookTags, known) ? gitBookTags[known]!(tag) : arranging.test(known) ? '' : tag
      return made === tag || (tag === line.trim() && made.startsWith(':::')) ? made : `\n${made}\n`.replace(/\n(?=.)/g, `\n${indentOf(line)}`)
    })
  // The text of a card is the name of the file. Without a text, a link gets the title of its note.
  const isCard = (at: number) => /\{% *content-ref/.test(lines[at - 1] ?? '')
  return lines.map((line, at) => (isCode[at] ? line : isCard(at) ? line.replace(/\[[^\]]*\](?=\((?!http))/, '[]') : /^\s*\{%|%\}\s*$/.test(line) ? rewritten(line) : line)).join('\n')
}

/** In lines. */
const longestQuote = 200

/** Wiki.js: a quote with the line `{.is-warning}` below it. */
export function withoutQuoteClasses(text: Masked): void {
  if (!text.text.includes('{.is-')) return
  const lines = text.text.split('\n')
  for (const [at, line] of lines.entries()) {
    const [mark, kind] = /\{\.is-(info|success|warning|danger)[^{}]*\}\s*$/.exec(line) ?? []
    if (!mark) continue
    lines[at] = line.slice(0, -mark.length).replace(/^[\s>]*$/, '').trimEnd()
    // Lines of a quote may lack their sign, and code in it is hidden with the sign.
    let first = -1
    for (let from = lines[at] ? at : lines[at - 1]?.trim() ? at - 1 : at - 2; from >= Math.max(at - longestQuote, 0) && lines[from]!.trim() && !lines[from]!.includes('> [!'); from--) {
      if (/^\s*>/.test(text.shown(lines[from]))) first = from
      else if (first >= 0 && /^\s*(?:#|[-*] |\d+\. )/.test(lines[from]!)) break
    }
    if (first >= 0) lines[first] = `${indentOf(lines[first]!)}> [!${kind}]\n${lines[first]}`
  }
  text.text = lines.join('\n')
}

/** The line that begins or ends a box. */
export const container = /^[ \t]*:::+ *([a-z]*)(.*)$/gim

/** The title behind `:::kind`. Docusaurus has it in brackets, with attributes behind it. */
export const titleIn = (rest: string): string => (/^\[(.*)\](?:\{[^{}]*\})?\s*$/.exec(rest)?.[1] ?? rest.replace(/^\{[^{}]*\}/, '')).trim()

interface Box {
  start: string
  kind: string
  rest: string
  lines: string[]
}

/** Returns the whole text with callouts for `:::warning` … `:::`, as Outline, Docmost, HedgeDoc and Docusaurus write them. */
export function withoutContainers(text: Masked): string {
  if (!text.text.includes(':::')) return text.shown()
  const open: Box[] = [{ start: '', kind: '', rest: '', lines: [] }]
  const pattern = new RegExp(container.source, 'i')
  for (const line of text.text.split('\n')) {
    const [start, kind, rest = ''] = pattern.exec(line) ?? []
    if (kind && open.length < deepest) open.push({ start: text.shown(start), kind, rest: text.shown(rest), lines: [] })
    else if (start && !kind && !rest.trim() && open.length > 1) {
      const box = markdownFor(open.pop()!)
      open.at(-1)!.lines.push(box)
    } else open.at(-1)!.lines.push(text.shown(line))
  }
  return open.flatMap(({ start, lines }) => (start ? [start, ...lines] : lines)).join('\n').replace(/^([ \t]*(?:>.*|<\/details>))\n\n(\n|$(?![^]))/gm, '$1\n$2')
}

function markdownFor({ start, kind, rest, lines }: Box): string {
  const inside = lines.join('\n').split('\n').map((line) => outdented(line, widthOf(start))).join('\n').trim()
  const [title, fold = ''] = [titleIn(rest), /\{fold=(.)\}$/.exec(rest)?.[1]]
  const box = /^(?:spoiler|details)$/.test(kind) ? `<details><summary>${title}</summary>\n\n${inside}\n\n</details>` : calloutOf(kind, title, inside).replace(']', `]${fold}`)
  return `${box.replace(/^(?=.)/gm, indentOf(start))}\n`
}
