import Papa from 'papaparse'
import type { Row } from '@/api/gen/note'
import { guarded, joinItems } from '@/lib/properties/cell'
import { title } from '@/lib/properties/filter'
import { isTime, linkIn, textsOf } from '@/lib/properties/value'
import type { View } from '@/lib/properties/view'
import { cellOf, namesIn } from './rows'
import { propertyLabel } from './words'

/** Without it, Excel does not read UTF-8. */
const byteOrderMark = '\ufeff'

/** The addresses of the people, notes and files in rows. */
export const addressesIn = (rows: Row[]): Set<string> =>
  new Set(rows.flatMap((row) => Object.values(row.properties).flat()).flatMap((text) => linkIn(text)?.address ?? []))

/** The same moment with the hour that the reader sees. Without an offset, a time is the same for everybody. */
function inReadersZone(time: string): string {
  const [, clock] = /^(.*T[\d:.]+)(?:Z|[+-]\d\d:\d\d)$/.exec(time) ?? []
  if (!clock) return time
  const minutes = -new Date(time).getTimezoneOffset()
  const local = new Date(Date.parse(time) + minutes * 60_000).toISOString().replace('Z', '').slice(0, clock.length)
  const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16)
  return `${local}${minutes < 0 ? '-' : '+'}${offset}`
}

/** A view without chosen columns gets all properties. People, notes and files are their present names. */
export function csvOf(view: View, rows: Row[], nameAt: (address: string) => string | undefined): string {
  function shownAs(text: string): string {
    const link = linkIn(text)
    if (link) return nameAt(link.address) || link.label
    return isTime(text) ? inReadersZone(text) : text
  }
  const shown = view.columns.length ? view.columns : namesIn(rows).sort()
  const names = [...new Set([title, view.groupBy?.property ?? view.date ?? title, ...shown])]
  const lists = new Set(names.filter((name) => rows.some((row) => textsOf(cellOf(row, name)).length > 1)))
  function cell(row: Row, name: string): string {
    const texts = textsOf(cellOf(row, name)).map((text) => (name === title ? text : shownAs(text)))
    return guarded(lists.has(name) ? joinItems(texts) : (texts[0] ?? ''))
  }
  const head = names.map((name) => guarded(propertyLabel(view, name)))
  const body = rows.map((row) => names.map((name) => cell(row, name)))
  return byteOrderMark + Papa.unparse([head, ...body], { quotes: true })
}
