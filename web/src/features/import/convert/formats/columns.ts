// Makes properties of the columns of a table. A column gets a type only if each of its cells fits it.
// Dates become ISO 8601; 04/05/2031 is one only if other cells show which number is the day. Notion's Yes and No, and
// a spreadsheet's TRUE and FALSE, become checkboxes. Numbers and amounts stay as they are written.
import { splitItems } from '@/lib/properties/cell'
import type { Value } from '@/lib/properties/value'
import { orderOf } from '../dates'
import type { Loss } from '../note'
import { datesInCell } from './cellDates'

export interface Cell {
  text: string
  /** What the text stands for, if the source says so. */
  value?: Value
}

export type Values = (readonly [name: string, value: Value])[]

export interface Typed {
  names: string[]
  /** Without the empty cells. */
  rows: Values[]
  losses: Loss[]
}

/** How a program writes checkboxes and lists. */
export interface Dialect {
  flags: readonly [checked: string, unchecked: string]
  isList: (different: string[]) => boolean
}

interface Column {
  values: Value[]
  /** The last days of ranges. */
  ends?: string[]
  /** It has dates that do not show which number is the day. */
  isUnclear?: boolean
  /** Its cells were split, although the source does not say that they are lists. */
  isSplit?: boolean
}

function dateColumn(texts: string[]): Column {
  const numeric = texts.flatMap((text) => text.match(/\b\d\d?[./-] ?\d\d?[./-] ?\d{4}/g) ?? [])
  const orders = [...new Set(numeric.flatMap((text) => orderOf(text) ?? []))]
  const isInDoubt = (text: string) => String(datesInCell(text, 'day')) !== String(datesInCell(text, 'month'))
  if (numeric.length && orders.length !== 1 && texts.some(isInDoubt)) return { values: texts, isUnclear: true }
  const dates = texts.map((text) => datesInCell(text, orders[0] ?? 'day') ?? [])
  return { values: dates.map(([start = '']) => start), ends: dates.map(([, end = '']) => end) }
}

function columnOf(cells: Cell[], { flags, isList }: Dialect): Column {
  const texts = cells.map(({ text }) => text)
  const different = [...new Set(texts.filter(Boolean))]
  const isDeclared = cells.some(({ value }) => value !== undefined)
  if (different.every((text) => flags.includes(text)) && !cells.some(({ text, value }) => value === text)) {
    return { values: cells.map(({ text, value }) => value ?? (text && String(text === flags[0]))) }
  }
  if (isDeclared) return { values: cells.map(({ text, value }) => value ?? text) }
  if (different.every((text) => datesInCell(text, 'day'))) return dateColumn(texts)
  return isList(different)
    ? { values: texts.map((text) => text && splitItems(text)), isSplit: true }
    : { values: texts }
}

const naming = (cause: Loss['cause'], columns: string[]): Loss[] =>
  columns.length ? [{ why: 'partly', cause, detail: columns.join(', '), isInText: true }] : []

const propertyName = (name: string) => name.replaceAll('"', "'").replaceAll('\\', '/').replace(/\s+/g, ' ').trim()

/** `head` and `rows` are without the titles. A range gets a second property, such as `Due end` beside `Due`. */
export function typedColumns(head: string[], rows: Cell[][], dialect: Dialect): Typed {
  const used = new Set<string>()
  function reserve(wanted: string): string {
    let name = wanted
    for (let count = 2; used.has(name.toLowerCase()); count++) name = `${wanted} ${count}`
    used.add(name.toLowerCase())
    return name
  }
  const width = rows.reduce((most, { length }) => Math.max(most, length), head.length)
  const names = Array.from({ length: width }, (_, at) => reserve(propertyName(head[at] ?? '') || `Column ${at + 2}`))
  const columns = new Map<string, Value[]>()
  const [unclear, lists]: [string[], string[]] = [[], []]
  for (const [at, name] of names.entries()) {
    const cells = rows.map((row) => row[at] ?? { text: '' })
    const { values, ends, isUnclear, isSplit } = columnOf(cells, dialect)
    columns.set(name, values)
    if (ends?.some(Boolean)) columns.set(reserve(`${name} end`), ends)
    if (isUnclear) unclear.push(name)
    if (isSplit) lists.push(name)
  }
  const valuesAt = (at: number) => [...columns].map(([name, values]) => [name, values[at]!] as const)
  return {
    names: [...columns.keys()],
    rows: rows.map((_, at) => valuesAt(at).filter(([, value]) => value.length)),
    losses: [...naming('dateColumn', unclear), ...naming('listColumn', lists)],
  }
}
