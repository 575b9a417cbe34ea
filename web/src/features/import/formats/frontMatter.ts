import { parse, stringify } from 'yaml'
import { fenced } from '../../paste/code'

/** The fields between two lines `---` at the start of a text. Without valid fields, all of it is text. */
export class FrontMatter {
  /** The text below the fields. */
  readonly rest: string
  private readonly fields: Record<string, unknown>

  constructor(text: string) {
    const [all, yaml] = /^\uFEFF?---[ \t]*\n([^]*?)\n(?:---|\.\.\.)[ \t]*(?:\n|$)/.exec(text) ?? []
    const fields = yaml === undefined ? undefined : fieldsIn(yaml)
    this.fields = fields ?? {}
    this.rest = fields ? text.slice(all!.length) : text.replace(/^\uFEFF/, '')
  }

  has(...names: string[]): boolean {
    return names.every((name) => name in this.fields)
  }

  /** Removes and returns the first of these fields that `read` understands. */
  take<T>(read: (value: unknown) => T | undefined, ...names: string[]): T | undefined {
    for (const name of names) {
      const value = read(this.fields[name])
      if (value === undefined) continue
      this.fields[name] = undefined
      return value
    }
    return undefined
  }

  /** The fields that were not taken, as a block of code; empty if there are none. */
  others(): string {
    const left = Object.entries(this.fields).filter(([, value]) => value !== undefined && value !== null)
    return left.length ? fenced(stringify(Object.fromEntries(left), { lineWidth: 0 }).trimEnd(), 'yaml') : ''
  }
}

function fieldsIn(yaml: string): Record<string, unknown> | undefined {
  try {
    const fields: unknown = parse(yaml, { logLevel: 'error' })
    return typeof fields === 'object' && fields !== null && !Array.isArray(fields) ? (fields as Record<string, unknown>) : undefined
  } catch {
    return undefined
  }
}
