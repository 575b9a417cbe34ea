// The front matter that Noteworks writes: its own keys, and then the properties of the note.
import { findBlock } from '@/lib/markdown/frontMatter'

const ownKeys = 'id|title|tags|position|owner|pinned|archived|created|updated|comments'
const ownKey = new RegExp(`^(?:${ownKeys})$`)
/** A property with the name of such a key has one more of these before it. */
const prefix = 'property_'
const prefixed = new RegExp(`^(?:${prefix})+(?:${ownKeys})$`, 'i')

/** Splits an exported note into the same file without its properties, and these. Undefined for other files. */
export function splitExported(text: string): { file: string; properties?: string } | undefined {
  const block = findBlock(text)
  const headOf = (name: string) => block.entries.find((entry) => entry.name === name)?.head ?? ''
  const isOurs = /^[0-9a-f-]{36}$/.test(headOf('id')) && headOf('title').startsWith('"')
  if (!isOurs || !headOf('created') || !headOf('updated')) return undefined

  let [own, properties] = ['', block.text]
  for (const { name, from, to } of block.entries.toReversed()) {
    const lines = properties.slice(from, to)
    const isOwn = ownKey.test(name)
    const kept = isOwn ? '' : prefixed.test(name) ? lines.replace(prefix, '') : lines
    properties = properties.slice(0, from) + kept + properties.slice(to)
    if (isOwn) own = lines + own
  }
  return {
    file: `---\n${own}---\n${text.slice(block.text.length)}`,
    properties: findBlock(properties).text || undefined,
  }
}
