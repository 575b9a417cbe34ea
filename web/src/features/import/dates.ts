import type { Found } from './found'

/** Which number comes first in dates such as 04/03/2021. */
export type Order = 'day' | 'month'

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const clock = /(?:T|,? +(?:at +)?)(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d+))?)? *([ap]m)? *(Z|UTC|GMT|[+-]\d\d:?\d\d)?$/i
const numbers = /^(\d\d?)[./-] ?(\d\d?)[./-] ?(\d{4})$/

/** The year, month and day of a date without a time. */
function dayOf(text: string, order?: Order): number[] | undefined {
  const iso = /^(\d{4})[./-](\d\d?)[./-](\d\d?)$/.exec(text)
  if (iso) return iso.slice(1).map(Number)
  const [a, b, year] = numbers.exec(text)?.slice(1).map(Number) ?? []
  if (year) {
    const first = orderOf(text) ?? (a === b ? 'day' : order)
    return first && (first === 'day' ? [year, b!, a!] : [year, a!, b!])
  }
  const named = /^(?:[a-z]+, )?(?:(\d\d?)(?:st|nd|rd|th|\.)? ([a-z]+)|([a-z]+)\.? (\d\d?)(?:st|nd|rd|th)?),? (\d{4})$/i.exec(text)
  return named ? [Number(named[5]), months.indexOf((named[2] ?? named[3]!).slice(0, 3).toLowerCase()) + 1, Number(named[1] ?? named[4])] : undefined
}

/**
 * A valid date, or undefined. Without a time zone it is local time. Engines guess differently at what is
 * not written here, so they are not asked.
 */
export function dateOf(value: unknown, order?: Order): Date | undefined {
  const text = String(value).trim()
  const date = typeof value === 'number' || /^\d{13}$/.test(text) ? new Date(Number(value)) : read(text, order)
  return date && date.getFullYear() >= 1900 ? date : undefined
}

function read(text: string, order?: Order): Date | undefined {
  const [time = '', hours = '0', minutes = '0', seconds = '0', fraction = '0', half, zone] = clock.exec(text) ?? []
  const [year = 0, month = 0, day = 0] = dayOf(text.slice(0, text.length - time.length), order) ?? []
  if (year < 1900 || new Date(year, month - 1, day).getMonth() !== month - 1) return undefined
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hours)
  const parts = [year, month - 1, day, hour, Number(minutes), Number(seconds), Math.round(Number(`0.${fraction}`) * 1000)] as const
  if (!zone) return new Date(...parts)
  const [, sign, offset = '0', offsetMinutes = '0'] = /([+-])(\d\d):?(\d\d)/.exec(zone) ?? []
  return new Date(Date.UTC(...parts) - (sign === '-' ? -1 : 1) * (Number(offset) * 60 + Number(offsetMinutes)) * 60_000)
}

/** Whether a text is a date with day and month as numbers, in either order. */
export const hasOrder = (text: string): boolean => numbers.test(text.replace(clock, ''))

/** The order of such a date, if its numbers allow only one. */
export function orderOf(text: string): Order | undefined {
  const [a = 0, b = 0] = numbers.exec(text.replace(clock, ''))?.slice(1).map(Number) ?? []
  return a > 12 === b > 12 ? undefined : a > 12 ? 'day' : 'month'
}

/** The note with those of the dates that are valid. */
export const withDates = (note: Found, created: unknown, updated: unknown, order?: Order): Found => ({
  ...note,
  createdAt: dateOf(created, order) ?? note.createdAt,
  updatedAt: dateOf(updated, order) ?? note.updatedAt,
})
