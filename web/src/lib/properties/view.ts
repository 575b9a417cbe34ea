// Reads and changes the settings of tables, boards and calendars, in the syntax of Obsidian's Bases.
import { type Document, parseDocument } from 'yaml'
import {
  conditionsIn,
  type Filter,
  idOf,
  isScope,
  propertyOf,
  readFilter,
  scopeOf,
  type Source,
  sourceIn,
  Unknown,
  writeFilter,
} from './filter'
import { isTooLarge } from './read'

/** As in the API. */
export const [maxFilters, maxSorts] = [10, 3]

export interface Sort {
  property: string
  descending?: boolean
}

/** A calendar needs two more for its month. */
export const maxCalendarFilters = maxFilters - 2

export interface Settings {
  /** Missing for the children of the view's own note. */
  from?: Source
  /** Only a board has it. */
  groupBy?: Sort
  /** Only a calendar has it: the property with the days. */
  date?: string
  /** The first columns of a board. They show also without cards. */
  groupOrder: string[]
  /** The properties that are shown. Empty for a table that shows all. */
  columns: string[]
  sort: Sort[]
  filters: Filter[]
}

export interface View extends Settings {
  name: string
  limit?: number
  /** The names under which some properties are shown. */
  labels: Map<string, string>
  /** The properties that any view of the block groups by. */
  grouped: string[]
}

/** Why a view shows no rows. */
export interface Refusal {
  name: string
  refused: 'unreadable' | 'scope' | 'unknown'
  detail?: string
}

type Fields = Record<string, unknown>

const fieldsOf = (value: unknown): Fields => (value && typeof value === 'object' ? (value as Fields) : {})
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

/** A pretty error would read its whole line again. */
const parse = (source: string): Document =>
  parseDocument(source, { schema: 'failsafe', logLevel: 'silent', prettyErrors: false })

function contentOf(source: string): Fields | undefined {
  try {
    const document = isTooLarge(source) ? undefined : parse(source)
    return document && !document.errors.length ? fieldsOf(document.toJS({ maxAliasCount: 0 })) : undefined
  } catch {
    return undefined // it has an alias
  }
}

/** The views of a block. There is at least one. */
export function readViews(source: string): (View | Refusal)[] {
  const base = contentOf(source)
  if (!base) return [{ name: '', refused: 'unreadable' }]
  const views = listOf(base.views).map(fieldsOf)
  const grouped = views.flatMap(({ groupBy }) => propertyOf(textOf(fieldsOf(groupBy).property)) ?? [])
  return (views.length ? views : [{ type: 'table' }]).map((own: Fields) => {
    const name = textOf(own.name)
    const conditions = [base.filters, own.filters].flatMap(conditionsIn)
    if (!conditions.some(isScope)) return { name, refused: 'scope' }
    try {
      const filters = conditions.filter((one) => !isScope(one)).map(readFilter)
      return {
        ...settingsOf(own, filters),
        from: sourceOf(conditions),
        name,
        limit: Number(own.limit) || undefined,
        labels: labelsOf(base),
        grouped,
      }
    } catch (err) {
      if (!(err instanceof Unknown)) throw err
      return { name, refused: 'unknown', detail: err.message }
    }
  })
}

/** A view has one source. */
function sourceOf(conditions: unknown[]): Source | undefined {
  const [first, ...others] = conditions.filter(isScope).map(sourceIn)
  const second = others.map(scopeOf).find((other) => other !== scopeOf(first))
  if (second) throw new Unknown(second)
  return first
}

function settingsOf(own: Fields, filters: Filter[]): Settings {
  const sort = listOf(own.sort).map(sortOf)
  if (!['table', 'kanban', 'calendar'].includes(textOf(own.type))) throw new Unknown(`type: ${textOf(own.type)}`)
  const date = own.type === 'calendar' ? propertyOf(textOf(own.date)) : undefined
  if (own.type === 'calendar' && !date) throw new Unknown('type: calendar')
  const tooMany = filters[date ? maxCalendarFilters : maxFilters]
  if (tooMany) throw new Unknown(writeFilter(tooMany))
  // A table with groups has the same rows, in this order.
  if (own.type === 'table' && own.groupBy) sort.unshift(sortOf(own.groupBy))
  return {
    groupBy: own.type === 'kanban' ? sortOf(own.groupBy) : undefined,
    date,
    groupOrder: listOf(own.groupOrder).map(textOf),
    columns: [...new Set(listOf(own.order).flatMap((id) => propertyOf(textOf(id)) ?? []))],
    sort: sort.slice(0, maxSorts),
    filters,
  }
}

function sortOf(value: unknown): Sort {
  const { property: id, column, direction } = fieldsOf(value)
  const property = propertyOf(textOf(id ?? column))
  if (!property) throw new Unknown(textOf(id ?? column) || 'groupBy')
  return { property, descending: direction === 'DESC' }
}

function labelsOf({ properties }: Fields): Map<string, string> {
  const all = Object.entries(fieldsOf(properties))
  return new Map(all.map(([id, own]) => [propertyOf(id) ?? id, textOf(fieldsOf(own).displayName)]))
}

const writtenSort = ({ property, descending }: Sort) => ({
  property: idOf(property),
  direction: descending ? 'DESC' : 'ASC',
})

/** The chosen settings that a view does not have yet. */
export function differences(view: Settings, chosen: Partial<Settings>): Partial<Settings> {
  const differs = ([key, value]: [string, unknown]) =>
    JSON.stringify(value) !== JSON.stringify(view[key as keyof Settings])
  return Object.fromEntries(Object.entries(chosen).filter(differs))
}

/** Changes one view of a block. Other keys, and the comments outside of the changed ones, stay. */
export function changeView(source: string, index: number, change: Partial<Settings>): string {
  const document = parse(source)
  if (!listOf(contentOf(source)?.views).length) document.set('views', document.createNode([{ type: 'table' }]))
  function put(key: string, value: unknown): void {
    if (value && !(Array.isArray(value) && !value.length)) document.setIn(['views', index, key], value)
    else document.deleteIn(['views', index, key])
  }
  if ('groupBy' in change || 'date' in change) {
    put('type', change.groupBy ? 'kanban' : change.date ? 'calendar' : 'table')
    put('date', change.date && idOf(change.date))
    put('groupBy', change.groupBy && writtenSort(change.groupBy))
  }
  if (change.groupOrder) put('groupOrder', change.groupOrder)
  if (change.columns) put('order', change.columns.map(idOf))
  if (change.sort) {
    const sort = change.sort.map(writtenSort)
    const isTable = document.getIn(['views', index, 'type']) === 'table'
    if (isTable && document.hasIn(['views', index, 'groupBy'])) put('groupBy', sort.shift()) // as in settingsOf
    put('sort', sort)
  }
  if (change.filters || 'from' in change) changeConditions(document, index, change)
  return document.toString({ lineWidth: 0 }).trimEnd()
}

/** Only a source that all views have stays at the top, so that one view's conditions can change alone. */
function changeConditions(document: Document, index: number, change: Partial<Settings>): void {
  const base = fieldsOf(document.toJS())
  const views = listOf(base.views).map((view, at) => {
    const own = conditionsIn(fieldsOf(view).filters)
    const all = [...conditionsIn(base.filters), ...own]
    const scopes = at === index && 'from' in change ? [scopeOf(change.from)] : [...new Set(all.filter(isScope))]
    const filters =
      at === index && change.filters ? change.filters.map(writeFilter) : all.filter((one) => !isScope(one))
    return { own, scopes, filters }
  })
  const isShared = new Set(views.map(({ scopes }) => String(scopes))).size === 1
  if (isShared) document.set('filters', { and: views[0]!.scopes })
  else document.delete('filters')
  for (const [at, { own, scopes, filters }] of views.entries()) {
    const and = structuredClone(isShared ? filters : [...scopes, ...filters])
    if (!and.length) document.deleteIn(['views', at, 'filters'])
    else if (JSON.stringify(and) !== JSON.stringify(own)) document.setIn(['views', at, 'filters'], { and })
  }
}
