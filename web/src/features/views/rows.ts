import type { Row, RowList } from '@/api/gen/note'
import type { PropertiesApi } from '@/api/properties'
import { today } from '@/lib/markdown/day'
import { builtIn, created, type Filter, title, updated } from '@/lib/properties/filter'
import { identityOf, textsOf, type Value, valueIn } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'

/** How many rows a table has at first, and how many cards a column. */
export const [firstRows, firstCards] = [50, 20]
/** As in the API. */
const maxPage = 100

/** How many rows are wanted in a table, or in some columns of a board. */
export interface Wanted {
  rows: number
  cards: [column: string, count: number][]
}

export async function readRows(
  api: PropertiesApi,
  parent: string,
  view: View,
  wanted: Wanted,
  signal?: AbortSignal,
): Promise<RowList> {
  const sort = JSON.stringify(view.sort)
  const most = view.limit ?? Infinity

  async function first(count: number, filters: Filter[]): Promise<RowList> {
    const items: Row[] = []
    for (let cursor: string | undefined; ;) {
      const limit = Math.min(maxPage, count - items.length)
      const page = await api.rows(parent, { filter: JSON.stringify(filters), sort, limit, cursor }, signal)
      items.push(...page.items)
      if (!page.nextCursor || items.length >= count) return { ...page, items, count: Math.min(page.count, most) }
      cursor = page.nextCursor
    }
  }

  const { filters, groupBy } = view
  if (!groupBy || view.limit) return first(Math.min(groupBy ? maxPage * 10 : wanted.rows, most), filters)
  const query = { filter: JSON.stringify(filters), sort, groupBy: groupBy.property, limit: firstCards }
  const board = await api.rows(parent, query, signal)
  for (const [value, count] of wanted.cards) {
    const column = await first(count, [...filters, { property: groupBy.property, operator: 'equals', value }])
    board.items.push(...column.items)
  }
  return { ...board, items: [...new Map(board.items.map((row) => [row.id, row])).values()] }
}

export function cellOf(row: Row, property: string): Value | undefined {
  if (property === title) return row.title
  if (property === created) return today(Date.parse(row.createdAt))
  return property === updated ? today(Date.parse(row.updatedAt)) : valueIn(row.properties, property)
}

export const namesIn = (rows: Row[]): string[] => rows.flatMap(({ properties }) => Object.keys(properties))

/** The properties that are shown beside the title. A table without chosen ones has a few of those that exist. */
export function shownProperties({ columns, groupBy }: View, existing: string[]): string[] {
  const few = 8
  if (columns.length || groupBy) return columns.filter((name) => name !== title)
  return [...new Set(existing)]
    .filter((name) => !builtIn.includes(name))
    .sort()
    .slice(0, few)
}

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
