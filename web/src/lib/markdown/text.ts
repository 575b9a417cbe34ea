// Turns text into the Markdown that shows it. A sign gets a backslash if its neighbours let it be a mark, so no
// parser is needed. services/api/markdown/escape.go has the rule for links, and both run its testdata/escape.json.

/** Where the text goes: into paragraphs, into a line in which no block can begin, or between a link's brackets. */
export type Place = 'paragraphs' | 'line' | 'link'

const signInLink = /[\\`*_[\]<>~$=|]|&(?=#?[a-zA-Z\d]+;)/g
const ofEmphasis = /(?<! )\*|\*(?! )|(?<![\p{L}\d])_|_(?![\p{L}\d])|~(?=~)|=(?==)/u
const ofOthers = /[`[]|\\(?![\p{L}\d ])|<(?! )|&(?=#?\w+;)/u
/** The signs that could be marks beside these neighbours. */
const sign = new RegExp(`${ofEmphasis.source}|${ofOthers.source}`, 'gu')

const unspaced = String.raw`[\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{sc=Hang}]`
const ofAddress = String.raw`(?:[^\s\p{Cc}<>\\"()[\]\p{Pi}\p{Pf}\u3000-\u303f\uff00-\uffef](?<![a-z\d]${unspaced}))`
const inSentence = String.raw`https?://(?:${ofAddress}|\(${ofAddress}*\)|\[${ofAddress}*\])+(?<![.,;:!?'*])`
/** An address in a sentence ends before its punctuation. One that is a whole line keeps it. */
const address = new RegExp(String.raw`(^https?://[^\s\p{Cc}<>\\]+$|${inSentence})`, 'imu')

/** The web addresses in a sentence. */
export const addressesIn = (text: string): RegExpExecArray[] => [...text.matchAll(new RegExp(inSentence, 'giu'))]

/** The addresses that a reader finds whole without angle brackets, if they stand between these neighbours. */
const simpleAddress = /^https?:\/\/[a-z\d](?:(?:[-_.:=&%+@,~]|\/?[?#]|\/[-~@]?)?[\p{LC}\d])*\/?$/iu
const beforeAddress = /(?:^|[\s(])$/
const afterAddress = /^[.,;:!?]?\)?[.,;:!?]?(?:\s|$)/

/** What stands before the sign that would begin a block. */
const beforeBlock =
  /^[ \t]*(?=[>|]|(?:#{1,6}|[-+*])(?:\s|$)|=[ \t]*$)|^[ \t]*\d{1,9}(?=[.)](?:\s|$))|^[ \t:]*(?=-[-|: \t]*$)/gm

/** Markdown that shows this text. Its web addresses become links, except within a link. */
export function markdownOfText(text: string, place: Place = 'paragraphs'): string {
  if (place === 'link') return text.replace(signInLink, '\\$&')
  const dollar = text.indexOf('$') === text.lastIndexOf('$') ? '$$' : '\\$$' // a formula needs two
  const parts = text.split(address).map((part, at, all) => {
    if (at % 2 === 0) return part.replace(sign, '\\$&').replaceAll('$', dollar)
    const standsApart = beforeAddress.test(all[at - 1]!) && afterAddress.test(all[at + 1]! + (all[at + 2] ?? ''))
    return standsApart && simpleAddress.test(part) ? part : `<${part}>`
  })
  const words = parts.join('')
  return place === 'line' ? words : withoutIndentation(words).replace(beforeBlock, '$&\\')
}

/** Indentation would make a paragraph code, so it becomes no-break spaces. */
const withoutIndentation = (text: string) =>
  text.replace(/^[ \t]*\S.*(?:\n[ \t]*\S.*)*/gm, (paragraph) =>
    paragraph.replace(/^(?: {4}| *\t)[ \t]*/, (indent) => indent.replaceAll('\t', '    ').replaceAll(' ', '\u00a0')),
  )

/** Markdown as it must be written in a cell of a table. */
export const inCell = (markdown: string): string =>
  markdown.replaceAll('\n', '<br>').replace(/\\.|\|/g, (sign) => (sign === '|' ? '\\|' : sign))

/** A table of cells that are Markdown. It is as wide as its widest row. */
export function markdownTable([head = [], ...rows]: string[][]): string {
  const columns = Array.from({ length: rows.reduce((width, { length }) => Math.max(width, length), head.length) })
  const line = (cells: string[]) => `| ${columns.map((_, at) => inCell(cells[at] ?? '')).join(' | ')} |`
  return columns.length ? [line(head), line(columns.map(() => '---')), ...rows.map(line)].join('\n') : ''
}
