import { isMap, isNode, parseDocument } from 'yaml'
import { fenced } from '@/lib/paste/code'
import { findBlock } from '@/lib/markdown/frontMatter'
import { isTooLarge } from '@/lib/properties/read'
import { paragraphs } from '../found'

interface Field {
  name: string
  /** Texts as they were typed, in lists and objects. */
  value: unknown
  /** Where its lines are. */
  from: number
  to: number
  /** The text after its name. */
  typed: string
  hasComment: boolean
  isTaken?: boolean
}

/** The fields between two lines `---` at the start of a text. Without valid fields, all of it is text. */
export class FrontMatter {
  /** The text below the fields. */
  readonly rest: string
  private readonly yaml: string
  private readonly fields: Field[]

  constructor(text: string) {
    const [all = '', yaml = ''] = /^\uFEFF?---[ \t]*\n(?:([^]*?)\n)??(?:---|\.\.\.)[ \t]*(?:\n|$)/.exec(text) ?? []
    this.fields = fieldsIn(yaml)
    this.yaml = this.fields.length ? yaml : ''
    // Obsidian leaves empty front matter when the last property is removed.
    const isValid = this.fields.length || (all && /^\s*(?:\{\s*\}\s*)?$/.test(yaml))
    this.rest = isValid ? text.slice(all.length) : text.replace(/^\uFEFF/, '')
  }

  has(...names: string[]): boolean {
    return names.every((name) => this.fields.some((field) => field.name === name))
  }

  /** Returns the first of these fields that `read` understands, and leaves it in the text. Names are in lower case. */
  peek<T>(read: (value: unknown, typed: string) => T | undefined, ...names: string[]): T | undefined {
    const field = this.find(read, names)
    return field && read(field.value, field.typed)
  }

  /** The same, but it is no longer in the text, unless it has a comment. */
  take<T>(read: (value: unknown, typed: string) => T | undefined, ...names: string[]): T | undefined {
    const field = this.find(read, names)
    if (field) field.isTaken = !field.hasComment
    return field && read(field.value, field.typed)
  }

  private find(read: (value: unknown, typed: string) => unknown, names: string[]): Field | undefined {
    return names.flatMap((name) => this.fields.filter((field) => field.name.toLowerCase() === name)).find(({ value, typed }) => read(value, typed) !== undefined)
  }

  /** The fields that have one text as their value. */
  texts(): [name: string, text: string][] {
    return this.fields.flatMap(({ name, value }) => (typeof value === 'string' ? [[name, value] as [string, string]] : []))
  }

  /** The lines that were not taken. */
  left(isLeft: (field: Field) => boolean = () => true): string {
    const gone = this.fields.filter((field) => field.isTaken || !isLeft(field))
    return [0, ...gone.map(({ to }) => to)].map((from, at) => this.yaml.slice(from, gone[at]?.from)).join('').replace(/^\n+/, '').trimEnd()
  }

  /** The same as the block of a note. Undefined if they cannot be one. */
  properties(): string | undefined {
    // Without quotes, YAML reads Obsidian's [[Note]] as a list in a list.
    const bareLink = /\[\[(?<=^[^\s#][^\n[]{0,200}: +..|^ *- +..)[^[\]\n]+\]\](?= *$)/gm
    const lines = this.left().replace(bareLink, (link) => JSON.stringify(link))
    const block = `---\n${lines}\n---\n`
    return findBlock(block).text === block && !isTooLarge(block) ? block : undefined
  }

  /** The same as Markdown: a block of code, and a list of the fields with links, which code cannot have. */
  others(): string {
    const linked = this.fields.filter(({ value, isTaken, hasComment }) => !isTaken && !hasComment && textsOf(value)?.some((text) => /\[\[.+\]\]|\]\(.+\)/.test(text)))
    const code = this.left((field) => !linked.includes(field))
    return paragraphs(linked.map(({ name, value }) => `- ${name}: ${textsOf(value)!.join(', ')}`).join('\n'), code && fenced(code, 'yaml'))
  }
}

/** A text, or a list of texts. */
export function textsOf(value: unknown): string[] | undefined {
  const list: unknown[] = [value].flat(3)
  return list.every((one) => typeof one === 'string') ? list : undefined
}

function fieldsIn(yaml: string): Field[] {
  try {
    // This schema has no numbers, so 007 stays 007.
    const all = parseDocument(yaml, { schema: 'failsafe', uniqueKeys: false, logLevel: 'silent' })
    if (all.errors.length || !isMap(all.contents) || all.contents.flow) return []
    return all.contents.items.map(({ key, value }) => {
      const [from, keyEnd] = key.range
      const end = isNode(value) ? value.range[1] : keyEnd
      const to = yaml.indexOf('\n', Math.max(end - 1, keyEnd)) + 1 || yaml.length
      const typed = yaml.slice(keyEnd, to).replace(/^\s*:/, '').trim()
      const hasComment = /(?:^|\s)#/.test(typed.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, '""'))
      return { name: String(key), value: isNode(value) ? (value.toJS(all) as unknown) : '', from, to, typed, hasComment }
    })
  } catch {
    return []
  }
}
