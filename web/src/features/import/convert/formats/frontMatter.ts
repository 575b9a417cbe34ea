import { isMap, isNode, parseDocument } from 'yaml'
import { findBlock } from '@/lib/markdown/frontMatter'
import { fencedSection, splitSections } from './sections'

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

/** The fields between two lines `---` at the start of a text. A slip in one does not affect the others. */
export class FrontMatter {
  /** The text below the fields. */
  readonly rest: string
  readonly exists: boolean
  private readonly yaml: string
  /** Further sections are only kept. */
  private readonly further: string[]
  private readonly fields: Field[]

  constructor(text: string) {
    const { sections, rest } = splitSections(text)
    this.rest = rest
    this.exists = sections.length > 0
    this.yaml = sections[0] ?? ''
    this.further = sections.slice(1)
    this.fields = fieldsIn(this.yaml) ?? fieldsOneByOne(this.yaml)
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

  /** Whether a field keeps the page off its site. */
  get isDraft(): boolean {
    return this.texts().some(([name, value]) => marksDraft(name, value))
  }

  /** The fields that have one text as their value. */
  texts(): [name: string, text: string][] {
    return this.fields.flatMap(({ name, value }) => (typeof value === 'string' ? [[name, value] as [string, string]] : []))
  }

  /** The lines that were not taken. */
  left(): string {
    const gone = this.fields.filter((field) => field.isTaken)
    return [0, ...gone.map(({ to }) => to)].map((from, at) => this.yaml.slice(from, gone[at]?.from)).join('').replace(/^\n+/, '').trimEnd()
  }

  /** The same as the front matter of a note. If they are no block, all lines stay: their keys keep them private. */
  properties(): string | undefined {
    // Without quotes, YAML reads Obsidian's [[Note]] as a list in a list.
    const bareLink = /\[\[(?<=^[^\s#][^\n[]{0,200}: +..|^ *- +..)[^[\]\n]+\]\](?= *$)/gm
    const lines = this.left().replace(bareLink, (link) => JSON.stringify(link))
    const block = fencedSection(lines)
    const first = findBlock(block).text === block ? block : lines && fencedSection(this.yaml)
    return first + this.further.map(fencedSection).join('') || undefined
  }
}

/** The fields of Hugo, Jekyll, Docusaurus, GitBook, Wiki.js, Obsidian Publish, Quartz and Logseq. */
export function marksDraft(name: string, value: string): boolean {
  if (/^(?:drafts?|hidden|private|unlisted)$/i.test(name)) return /^(?:true|yes|on|1)$/i.test(value.trim())
  return /^(?:(?:dg-)?publish|(?:is)?published|public)$/i.test(name) && /^(?:false|no|off|0)$/i.test(value.trim())
}

/** A text, or a list of texts. */
export function textsOf(value: unknown): string[] | undefined {
  const list: unknown[] = [value].flat(3)
  return list.every((one) => typeof one === 'string') ? list : undefined
}

/** Reads each key with its continuations alone. One line that is no YAML is a text. */
function fieldsOneByOne(yaml: string): Field[] {
  const entries = yaml.matchAll(/^([^\s#:][^\n:]*):(?!\S)(.*(?:\n+(?:[ \t\]}]|- ).*)*)\n?/gm)
  return [...entries].map(({ 0: lines, 1: name = '', 2: source = '', index: from }) => {
    const typed = source.trim()
    const asText = { name, typed, value: typed.includes('\n') ? undefined : typed, hasComment: false }
    return { ...(fieldsIn(lines)?.[0] ?? asText), from, to: from + lines.length }
  })
}

function fieldsIn(yaml: string): Field[] | undefined {
  try {
    // This schema has no numbers, so 007 stays 007.
    const all = parseDocument(yaml, { schema: 'failsafe', uniqueKeys: false, logLevel: 'silent', prettyErrors: false })
    if (all.errors.length || !isMap(all.contents) || all.contents.flow) return undefined
    return all.contents.items.map(({ key, value }) => {
      const [from, keyEnd] = key.range
      const end = isNode(value) ? value.range[1] : keyEnd
      const to = yaml.indexOf('\n', Math.max(end - 1, keyEnd)) + 1 || yaml.length
      const typed = yaml.slice(keyEnd, to).replace(/^\s*:/, '').trim()
      const hasComment = /(?:^|\s)#/.test(typed.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, '""'))
      return { name: String(key), value: isNode(value) ? (value.toJS(all) as unknown) : '', from, to, typed, hasComment }
    })
  } catch {
    return undefined
  }
}
