// Reads the values of a block. Each is text, so `no`, `007` and `1.10` stay as they are.
import { isMap, isScalar, isSeq, parseDocument, type Scalar } from 'yaml'
import { formatDay, formatTime, isDay } from '../markdown/day'
import { type Block, type Entry, findBlock, maxSize } from '../markdown/frontMatter'
import { markdownOfText } from '../markdown/text'
import { isTime, linkIn, textsOf, type Value, webLinkIn } from './value'

export const isTooLarge = (block: string): boolean => new TextEncoder().encode(block).length > maxSize

export interface Property {
  name: string
  /** Missing for other YAML than a text or a list of texts. */
  value?: Value
  /** The YAML behind the name. */
  source: string
}

/** The keys of a block in their order. Of a doubled key, the first counts. */
export function propertiesIn({ text, entries }: Block): Property[] {
  const isRead = !isTooLarge(text)
  const first = new Map<string, Entry>()
  for (const entry of entries) if (!first.has(entry.name)) first.set(entry.name, entry)
  return [...first.values()].map(({ name, valueAt, to, head }) => {
    const source = text.slice(valueAt, to)
    return { name, value: isRead ? valueOf(source, head) : undefined, source: source.trim() }
  })
}

/** A value that begins with a star and is no alias. */
const emphasis = /^\*[\w-]*[^\w-]/

/** What is not valid YAML is a text. */
function valueOf(source: string, head: string): Value | undefined {
  const options = { schema: 'failsafe', logLevel: 'silent', uniqueKeys: false, prettyErrors: false } as const
  const { errors, contents } = parseDocument(`key:${source}`, options)
  if (errors.length || emphasis.test(head)) return source.replace(/[ \t\r\n]+/g, ' ').replace(/^ | $/g, '')
  if (!isMap(contents) || contents.items.length !== 1) return undefined
  const node = contents.items[0]!.value
  const isText = (one: unknown): one is Scalar<string | null> => isScalar(one) && !one.anchor && !one.tag
  if (isText(node)) return node.value ?? ''
  if (!isSeq(node) || node.anchor || node.tag) return undefined
  const items: unknown[] = node.items
  return items.every(isText) ? items.map(({ value }) => value ?? '') : undefined
}

/** A value as one line of Markdown. */
export function markdownOf(value: Value | undefined): string {
  function written(text: string): string {
    if (linkIn(text) || (text.startsWith('[') && webLinkIn(text))) return text
    if (isDay(text)) return formatDay(text)
    return markdownOfText(isTime(text) ? formatTime(text) : text, 'line')
  }
  return textsOf(value)
    .map((text) => written(text.replace(/\s+/g, ' ')))
    .join(', ')
}

/** Replaces the block of a note by a Markdown list, for paper and for the history. */
export function withPropertyList(text: string): string {
  const block = findBlock(text)
  const item = ({ name, value, source }: Property) =>
    `+ **${markdownOfText(name, 'link')}**: ${markdownOf(value ?? source)}\n`
  return block.text ? `${propertiesIn(block).map(item).join('')}\n${text.slice(block.text.length)}` : text
}
