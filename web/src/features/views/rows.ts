import type { PropertyOffer, Row, RowList } from '@/api/gen/note'
import type { PropertiesApi } from '@/api/properties'
import { addDays, today } from '@/lib/markdown/day'
import { builtIn, created, title, updated, verification } from '@/lib/properties/filter'
import { identityOf, spellingIn, textsOf, type Value, valueIn } from '@/lib/properties/value'
import { maxFilters, type View } from '@/lib/properties/view'
import { type ApiFilter, apiFilter, currentViewer } from './filters'
import { stateOf } from '../trust/state'

/** How many rows a table has at first, and how many cards a column. */
export const [firstRows, firstCards] = [50, 20]
/** As in the API. */
export const maxPage = 100
const maxInMonth = 500

/** How many rows are wanted in a table, or in some columns of a board. */
export interface Wanted {
  rows: number
  cards: [column: string, count: number][]
  /** The first and the last day of a calendar. Without them, it is read like a table. */
  days?: [string, string]
}

/** `owner` is the note that has the view. */
export async function readRows(
  api: PropertiesApi,
  owner: string,
  view: View,
  wanted: Wanted,
  signal?: AbortSignal,
): Promise<RowList> {
  const parent = view.from?.id ?? owner
  const viewer = currentViewer()
  const asked = { sort: JSON.stringify(view.sort), timeZone: viewer.timeZone, deep: view.from?.deep, noTemplates: true }
  const most = view.limit ?? Infinity

  async function first(count: number, filters: ApiFilter[]): Promise<RowList> {
    const items: Row[] = []
    for (let cursor: string | undefined; ;) {
      const limit = Math.min(maxPage, count - items.length)
      const page = await api.rows(parent, { ...asked, filter: JSON.stringify(filters), limit, cursor }, signal)
      items.push(...page.items)
      if (!page.nextCursor || items.length >= count) return { ...page, items, count: Math.min(page.count, most) }
      cursor = page.nextCursor
    }
  }

  const { groupBy } = view
  const filters = view.filters.map((filter) => apiFilter(filter, viewer))
  if (view.date && wanted.days) {
    const [property, [from, to]] = [view.date, wanted.days]
    filters.push({ property, operator: 'after', value: addDays(from, -1) })
    filters.push({ property, operator: 'before', value: addDays(to, 1) })
    return first(Math.min(maxInMonth, most), filters)
  }
  if (!groupBy || view.limit) return first(Math.min(groupBy ? maxPage * 10 : wanted.rows, most), filters)
  const query = { ...asked, filter: JSON.stringify(filters), groupBy: groupBy.property, limit: firstCards }
  const board = await api.rows(parent, query, signal)
  for (const [value, count] of wanted.cards) {
    const { property } = groupBy
    const inColumn: ApiFilter[] = [...filters, { property, operator: 'equals', value }]
    // An empty value equals false, but has its own column.
    if (value === 'false' && inColumn.length < maxFilters) inColumn.push({ property, operator: 'empty', not: true })
    const column = await first(count, inColumn)
    board.items.push(...column.items)
  }
  return { ...board, items: [...new Map(board.items.map((row) => [row.id, row])).values()] }
}

export function cellOf(row: Row, property: string): Value | undefined {
  if (property === title) return row.title
  if (property === verification) return row.verification && stateOf(row.verification)
  if (property === created) return today(Date.parse(row.createdAt))
  return property === updated ? today(Date.parse(row.updatedAt)) : valueIn(row.properties, property)
}

/** Names that differ only in case count once, unless a note has both. */
export function namesIn(rows: Row[]): string[] {
  const names = new Set<string>()
  for (const { properties } of rows) {
    const fresh = Object.keys(properties).filter((name) => !names.has(name))
    if (!fresh.length) continue
    const covered = new Set([...names].map((name) => spellingIn(properties, name)))
    for (const name of fresh) if (!covered.has(name)) names.add(name)
  }
  return [...names]
}

/** The properties that are shown beside the title. A table without chosen ones has all that exist. */
export function shownProperties({ columns, groupBy, date }: View, existing: string[]): string[] {
  if (columns.length || groupBy || date) return columns.filter((name) => name !== title)
  return [...new Set(existing)].filter((name) => !builtIn.includes(name)).sort()
}

/** The shown properties that may be written into the block unasked, because all its readers see them. */
export function sharedProperties(view: View, sharedOffers: PropertyOffer[]): string[] {
  const names = sharedOffers.map(({ name }) => name)
  return shownProperties(view, names)
}

/** The properties of the rows, and those that the view names. */
export function propertiesOf({ columns, sort, filters }: View, offers: PropertyOffer[]): string[] {
  const used = [...columns, ...[...sort, ...filters].map(({ property }) => property)]
  return [...new Set([...offers.map(({ name }) => name), ...used])].filter((name) => !builtIn.includes(name))
}

/** The property that a new board groups by. */
export const likelyGroup = (names: string[]): string | undefined =>
  names.find((name) => /^status$/i.test(name)) ??
  names.find((name) => /status|^(?:state|stage|phase|zustand)$/i.test(name)) ??
  names[0]

export interface Column {
  /** Empty for the cards without a value. */
  value: string
  cards: Row[]
  count: number
}

/** The columns of a board. `shown` are the listed rows with the changes that the server's list lacks. */
export function columnsOf({ groupBy, groupOrder }: View, listed: RowList, shown: Row[]): Column[] {
  const valuesOf = (row: Row) => {
    const texts = textsOf(cellOf(row, groupBy!.property))
    return texts.length ? texts : ['']
  }
  const found = [...(listed.groups ?? []).map(({ value }) => value), ...shown.flatMap(valuesOf)]
  const others = groupBy!.descending ? found.toReversed() : found
  const values = new Map<string, string>()
  for (const value of ['', ...groupOrder, ...others])
    if (!values.has(identityOf(value))) values.set(identityOf(value), value)

  const columns = [...values].map(([identity, value]) => {
    const cardsIn = (rows: Row[]) => rows.filter((row) => valuesOf(row).some((text) => identityOf(text) === identity))
    const [cards, loaded] = [cardsIn(shown), cardsIn(listed.items).length]
    const all = listed.groups?.find((group) => identityOf(group.value) === identity)?.count ?? loaded
    return { value, cards, count: all - loaded + cards.length }
  })
  return columns.filter(({ value, count }) => value || count || columns.length === 1)
}

/** The value of a card after its move between two columns. The other items of a list stay. */
export function movedValue(value: Value | undefined, from: string, to: string): Value {
  if (!Array.isArray(value)) return to
  const stays = (text: string) => identityOf(text) !== identityOf(from) && identityOf(text) !== identityOf(to)
  return to ? [...value.filter(stays), to] : value.filter(stays)
}

/** A note's new place among its siblings. Null makes it the first. */
export interface Placement {
  id: string
  after: string | null
}

export function withPlacement(rows: Row[], { id, after }: Placement): Row[] {
  const others = rows.filter((row) => row.id !== id)
  const at = others.findIndex((row) => row.id === after) + 1
  return others.toSpliced(at, 0, ...rows.filter((row) => row.id === id))
}
