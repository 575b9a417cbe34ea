// The filters of a view, in the syntax of Obsidian's Bases. Only those that the API has are understood.

/** The operators that compare a date with `today()`. */
const daySigns = { today: '==', beforeToday: '<', untilToday: '<=', afterToday: '>', fromToday: '>=' }
type DayOperator = keyof typeof daySigns
export const dayOperators = Object.keys(daySigns) as DayOperator[]

export interface Filter {
  property: string
  operator: 'equals' | 'contains' | 'empty' | 'me' | DayOperator
  value?: string
  not?: boolean
}

/** What every note has. The API takes these names, too. */
export const [title, created, updated] = ['file.name', 'file.ctime', 'file.mtime']
/** Our own addition to those of Obsidian. */
export const verification = 'file.verification'
export const builtIn: readonly string[] = [title, created, updated, verification]

/** The filter for the children of the note. */
export const scope = 'file.inFolder(this.file.folder)'

/** Another note whose children are the rows, or any note with all notes below it. */
export interface Source {
  id: string
  deep: boolean
}

/** It names the note as values do, but without a title, because all readers of the block get its text. */
export function scopeOf(from: Source | undefined): string {
  if (!from) return scope
  return from.deep ? `file.inFolder("[](/n/${from.id})")` : `file.folder == "[](/n/${from.id})"`
}

const noteAsFolder = String.raw`["']\[\]\(([^()]+)\)["']`
const otherScope = new RegExp(String.raw`^file\.(?:inFolder\(${noteAsFolder}\)|folder==${noteAsFolder})$`)
/** For a source that was not imported with its view. */
const noNote = '00000000-0000-0000-0000-000000000000'

/** The source that one of `conditionsIn` names. */
export function sourceIn(one: unknown): Source | undefined {
  const [, below, parent] = (typeof one === 'string' && otherScope.exec(one.replace(/\s/g, ''))) || []
  const address = below ?? parent
  return address ? { id: /^\/n\/([0-9a-f-]{36})$/.exec(address)?.[1] ?? noNote, deep: !!below } : undefined
}

/** A part of a view that Noteworks does not have. The message is that part. */
export class Unknown extends Error {}

/** The property that `status`, `note.status` or `file.name` stands for. Undefined for a formula, for example. */
export function propertyOf(id: string): string | undefined {
  if (id === 'file.basename') return title
  if (builtIn.includes(id)) return id
  return /^(?:file|formula|this)\./.test(id) ? undefined : id.replace(/^note\./, '') || undefined
}

export const idOf = (property: string): string =>
  !builtIn.includes(property) && /^(?:file|formula|this|note)\./.test(property) ? `note.${property}` : property

const word = String.raw`[\p{L}_][\p{L}\p{N}_]*`
const text = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`
const literal = String.raw`${text}|-?\d+(?:\.\d+)?|true|false|me\(\)|today\(\)`
const subject = String.raw`(file\.(?:(?:base)?name|[cm]time|verification)|(?:note\.)?${word})|note\[(${text})\]`
const test = String.raw`\s*([=!]=|[<>]=?)\s*(${literal})|\.contains\(\s*(${literal})\s*\)|\.isEmpty\(\)`
const condition = new RegExp(String.raw`^(!?)\s*(?:${subject})(?:${test})$`, 'u')
const reserved = /^(?:file|formula|this|note|true|false|null)$/

function unquoted(source: string): string {
  if (!/^["']/.test(source)) return source
  const controls: Record<string, string> = { n: '\n', t: '\t' }
  return source.slice(1, -1).replace(/\\(.)/g, (_, character: string) => controls[character] ?? character)
}

const inQuotes = (value: string) => `"${value.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`

function filterOf(source: string): Filter {
  const [, opposite] = /^!\(([^!].*)\)$/.exec(source.trim()) ?? []
  if (opposite) return readFilter({ not: [opposite] })
  const [all, negated, id, name, comparison, equal, part] = condition.exec(source.trim()) ?? []
  if (!all || (negated && comparison) || reserved.test(id ?? '')) throw new Unknown(source)
  const property = name ? unquoted(name) : propertyOf(id!)!
  const not = !!negated || comparison === '!='
  if (equal === 'today()') {
    return { property, operator: dayOperators.find((one) => daySigns[one] === comparison) ?? 'today', not }
  }
  if (part === 'today()' || /[<>]/.test(comparison ?? '')) throw new Unknown(source)
  if ((equal ?? part) === 'me()') return { property, operator: 'me', not }
  if (equal) return { property, operator: 'equals', value: unquoted(equal), not }
  return part ? { property, operator: 'contains', value: unquoted(part), not } : { property, operator: 'empty', not }
}

/** The expressions that must all hold. `or` is understood only with one part. */
export function conditionsIn(filters: unknown): unknown[] {
  if (!filters) return []
  if (typeof filters !== 'object' || Object.keys(filters).length !== 1) return [filters]
  const { and, or, not } = filters as Record<string, unknown>
  if (Array.isArray(and)) return and.flatMap(conditionsIn)
  if (Array.isArray(not)) return not.map((one: unknown) => ({ not: [one] }))
  return Array.isArray(or) && or.length === 1 ? conditionsIn(or[0]) : [filters]
}

export const isScope = (one: unknown): boolean =>
  (typeof one === 'string' && one.replace(/\s/g, '') === scope) || !!sourceIn(one)

/** Reads one of `conditionsIn`. Throws `Unknown`. */
export function readFilter(one: unknown): Filter {
  if (typeof one === 'string') return filterOf(one)
  const { not } = one as { not?: unknown }
  if (!Array.isArray(not) || typeof not[0] !== 'string') throw new Unknown(JSON.stringify(one))
  const filter = filterOf(not[0])
  return { ...filter, not: !filter.not }
}

export function writeFilter({ property, operator, value = '', not }: Filter): string {
  const isBare = builtIn.includes(property) || (new RegExp(`^${word}$`, 'u').test(property) && !reserved.test(property))
  const name = isBare ? property : `note[${inQuotes(property)}]`
  const given = /^(?:true|false|-?[1-9]\d{0,14}|0)$/.test(value) ? value : inQuotes(value)
  if (operator === 'equals') return `${name} ${not ? '!=' : '=='} ${given}`
  const negation = not ? '!' : ''
  if (operator === 'empty') return `${negation}${name}.isEmpty()`
  if (operator === 'contains') return `${negation}${name}.contains(${inQuotes(value)})`
  if (operator === 'me') return `${negation}${name}.contains(me())`
  const comparison = `${name} ${daySigns[operator]} today()`
  return not ? `!(${comparison})` : comparison
}
