// Changes one property in a text, as the note service does. Comments, order and all other YAML stay.
import { type Block, blockScalar, comment, type Entry, fence, findBlock, fourthDash } from '../markdown/frontMatter'
import { attachedSection } from '../markdown/withheld'
import { isTooLarge, propertiesIn } from './read'
import type { Value } from './value'

/** In characters. */
export const maxName = 100

const special = /["\\\p{Cc}\u2028\u2029\ufeff\ufffe\uffff]/gu
const number = /^-?(?:0|[1-9]\d{0,14})(?:\.\d*[1-9])?$/
/** What is YAML's syntax, and what other programs would change, such as `no` and `007`. */
const needsQuotes = /^[^\p{L}\p{N}]|: | #|[: ]$|^(?:y|n|yes|no|on|off|null|\d[\d_.:a-fox]*)$/iu
const quotedText = /([[,:-][ \t]*|^[ \t]*)(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')/g

export const isName = (name: string): boolean =>
  !!name && !/^ | $/.test(name) && [...name].length <= maxName && name.search(special) < 0

/**
 * Returns the text with another value, or without the property. Returns undefined if the name is not valid,
 * if the key has other YAML, if the block would be too large, or if it would not be read as it was set.
 */
export function setProperty(text: string, name: string, value: Value | undefined): string | undefined {
  const before = findBlock(text)
  const rest = text.slice(before.text.length)
  const entry = before.entries.find((one) => one.name === name)
  const isAllowed = entry ? propertiesIn({ ...before, entries: [entry] })[0]!.value !== undefined : isName(name)
  if (!isAllowed) return undefined
  let block: string
  if (value === undefined) block = entry ? removed(before, entry) : before.text
  else block = entry ? replaced(before, entry, value) : added(before, name, value)
  if (isTooLarge(block) || !readsBack(before, block, name, value)) return undefined
  return (block || inPlaceOfBlock(rest)) + rest
}

/** Keeps the text below a removed block from becoming one, and from being published. */
function inPlaceOfBlock(rest: string): string {
  if (findBlock(rest).text) return fourthDash
  return attachedSection(rest, 0) ? `${fourthDash}${fence}\n` : ''
}

/** Whether `changed` is a block that has the value, and all other keys as they were. */
function readsBack(before: Block, changed: string, name: string, value: Value | undefined): boolean {
  const after = findBlock(changed)
  const others = ({ text, entries }: Block) =>
    entries.filter((one) => one.name !== name).map(({ from, to }) => text.slice(from, to))
  const got = propertiesIn({ ...after, entries: after.entries.filter((one) => one.name === name) })[0]?.value
  const hasValue = value === undefined ? !got : JSON.stringify(got) === JSON.stringify(value)
  return after.text === changed && hasValue && others(after).join('') === others(before).join('')
}

/** The block for these names and values, and those of them that `setProperty` refuses. */
export function blockWith<T extends readonly [string, Value, ...unknown[]]>(all: T[]): { block: string; refused: T[] } {
  let block = ''
  const refused: T[] = []
  for (const one of all) {
    const next = setProperty(block, one[0], one[1])
    if (next === undefined) refused.push(one)
    else block = next
  }
  return { block, refused }
}

function added({ text }: Block, name: string, value: Value): string {
  const lines = `${scalar(name, false)}:${written(value, false, [])}`
  const end = text.lastIndexOf(fence)
  return text ? text.slice(0, end) + lines + text.slice(end) : `${fence}\n${lines}${fence}\n`
}

function replaced({ text }: Block, { head, valueAt, to }: Entry, value: Value): string {
  const lines = text.slice(valueAt, to).replace(quotedText, '$1""').split('\n')
  const [first = '', ...others] = lines.map((line) => comment.exec(line)?.[0] ?? '')
  const comments = blockScalar.test(head) ? [first] : [first, ...others.filter(Boolean)]
  return text.slice(0, valueAt) + written(value, head.startsWith('['), comments) + text.slice(to)
}

/** Also removes doubles of the key. With the last key the block goes, unless it has comments. */
function removed(block: Block, entry: Entry): string {
  const doubles = block.entries.filter(({ name }) => name === entry.name)
  const text = doubles.reduceRight((left, { from, to }) => left.slice(0, from) + left.slice(to), block.text)
  if (doubles.length < block.entries.length) return text
  return text.includes('#') ? replaced(block, entry, '') : ''
}

/** What follows a key's colon, with the last line break. The first comment is that of the key's line. */
function written(value: Value, inBrackets: boolean, [beside = '', ...below]: string[]): string {
  let [head, items] = ['', [] as string[]]
  if (typeof value === 'string') head = value && ` ${scalar(value, false)}`
  else if (inBrackets || !value.length) head = ` [${value.map((text) => scalar(text, true)).join(', ')}]`
  else items = value.map((text) => `- ${scalar(text, false)}`)
  return `${head}${beside}\n${[...items, ...below].map((line) => `  ${line.trimStart()}\n`).join('')}`
}

function scalar(text: string, inBrackets: boolean): string {
  const isPlain = !!text && !needsQuotes.test(text) && text.search(special) < 0
  if (number.test(text) || (isPlain && !(inBrackets && /[,[\]{}?:]/.test(text)))) return text
  return `"${text.replace(special, escape)}"`
}

function escape(character: string): string {
  if ('"\\\n'.includes(character)) return JSON.stringify(character).slice(1, -1)
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
}
