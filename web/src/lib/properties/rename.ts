// Lets the views of a note's own children follow a renamed property or value.
import type { Filter } from './filter'
import { isSameName } from './value'
import { changeView, differences, readViews, type Settings } from './view'

export interface Renaming {
  property: string
  /** Without it, the property itself is renamed. */
  value?: string
  to: string
}

/** `noteId` has the block. */
export function renameInViews(source: string, renaming: Renaming, noteId?: string): string {
  const renamed = renaming.value === undefined ? withProperty : withValue
  return readViews(source).reduce((text, view, index) => {
    const isOwn = !('refused' in view) && (!view.from || view.from.id === noteId)
    const change = isOwn ? differences(view, renamed(view, renaming)) : {}
    return Object.keys(change).length ? changeView(text, index, change) : text
  }, source)
}

function withProperty(settings: Settings, { property, to }: Renaming): Partial<Settings> {
  const { groupBy, date, columns, sort, filters } = settings
  const nameFor = (name: string) => (isSameName(name, property) ? to : name)
  const renamed = <T extends { property: string }>(one: T): T => ({ ...one, property: nameFor(one.property) })
  return {
    groupBy: groupBy && renamed(groupBy),
    date: date && nameFor(date),
    columns: [...new Set(columns.map(nameFor))],
    sort: sort.map(renamed),
    filters: filters.map(renamed),
  }
}

function withValue({ groupBy, groupOrder, filters }: Settings, { property, value, to }: Renaming): Partial<Settings> {
  const isGrouped = groupBy && isSameName(groupBy.property, property)
  const asksForIt = (filter: Filter) => isSameName(filter.property, property) && filter.value === value
  return {
    groupOrder: isGrouped ? [...new Set(groupOrder.map((text) => (text === value ? to : text)))] : groupOrder,
    filters: filters.map((filter) => (asksForIt(filter) ? { ...filter, value: to } : filter)),
  }
}
