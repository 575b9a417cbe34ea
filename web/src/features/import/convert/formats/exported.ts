// The front matter that Noteworks writes: its own keys, and then the properties of the note.
import { findBlock } from '@/lib/markdown/frontMatter'

const ownKeys = 'id|title|tags|position|owner|pinned|archived|unpublished|created|updated|comments'
const ownKey = new RegExp(`^(?:${ownKeys})$`)
/** A property with the name of such a key has one more of these before it. */
const prefix = 'property_'
const prefixed = new RegExp(`^(?:${prefix})+(?:${ownKeys})$`, 'i')

/** The name that a property had before the export. */
export const withoutPrefix = (name: string): string => (prefixed.test(name) ? name.slice(prefix.length) : name)

export interface Exported {
  /** A block with the keys of the export. */
  own: string
  /** The other lines of the block, with the closing fence. */
  properties: string
  body: string
}

/** Undefined for other files than exported notes. */
export function splitExported(text: string): Exported | undefined {
  const block = findBlock(text)
  const headOf = (name: string) => block.entries.find((entry) => entry.name === name)?.head ?? ''
  const isOurs = /^[0-9a-f-]{36}$/.test(headOf('id')) && headOf('title').startsWith('"')
  if (!isOurs || !headOf('created') || !headOf('updated')) return undefined

  let [own, properties, end] = ['', '', text.indexOf('\n') + 1]
  for (const { name, from, to } of block.entries) {
    const lines = text.slice(from, to)
    properties += text.slice(end, from)
    if (ownKey.test(name)) own += lines
    else properties += prefixed.test(name) ? lines.replace(prefix, '') : lines
    end = to
  }
  return {
    own: `---\n${own}---\n`,
    properties: properties + block.text.slice(end),
    body: text.slice(block.text.length),
  }
}

/** The block of the note. `unread` has the lines of own keys whose values were not understood. */
export function blockOf({ properties }: Exported, unread: string): string | undefined {
  return findBlock(`---\n${unread && `${unread}\n`}${properties}`).text || undefined
}
