// The days of a calendar, and the notes on them.
import type { Row } from '@/api/gen/note'
import { addDays, addMonths, daysBetween, isDay, sinceMonday, today } from '@/lib/markdown/day'
import { isTime, textsOf, type Value } from '@/lib/properties/value'

/** The days of the whole weeks of a month, which is YYYY-MM. */
export function daysOf(month: string): string[] {
  const [first, last] = [`${month}-01`, addDays(addMonths(`${month}-01`, 1), -1)]
  const count = sinceMonday(first) + Number(last.slice(8)) + 6 - sinceMonday(last)
  return Array.from({ length: count }, (_, at) => addDays(first, at - sinceMonday(first)))
}

/** The day of a date, in the reader's time zone. Undefined for another text. */
function dayIn(text: string): string | undefined {
  if (isTime(text)) return today(Date.parse(text))
  return isDay(text) ? text : undefined
}

/** A note with a list of dates is on each of them. */
export function byDay(rows: Row[], valueOf: (row: Row) => Value | undefined): Map<string, Row[]> {
  const days = new Map<string, Row[]>()
  for (const row of rows) {
    for (const day of new Set(textsOf(valueOf(row)).map(dayIn))) {
      if (day) days.set(day, [...(days.get(day) ?? []), row])
    }
  }
  return days
}

/** A value after its move between two days. Times and the other items of a list stay. */
export function movedDate(value: Value, from: string, to: string): Value {
  const by = daysBetween(from, to)
  const moved = (text: string) => (dayIn(text) === from ? addDays(text.slice(0, 10), by) + text.slice(10) : text)
  return Array.isArray(value) ? [...new Set(value.map(moved))] : moved(value)
}
