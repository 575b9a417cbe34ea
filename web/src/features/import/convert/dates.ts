import type { Found } from './note'
import { plainly } from '../read/paths'

/** Which number comes first in dates such as 04/03/2021. */
export type Order = 'day' | 'month'

/** How the names of the months begin in the languages of Europe that wikis are translated into, without accents. */
const months = [
  'jan|ene|gen|sty|led|tammi|янв', 'feb|fev|lut|uno|helmi|фев', 'mar|mrz|mrt|maa|bre|мар', 'apr|abr|avr|kwi|dub|huhti|апр', 'may|mai|mag|mei|maj|kve|touko|ма[ия]', 'jun|juin|giu|cze|cvn|kesa|июн',
  'jul|juil|lug|lip|cvc|heina|июл', 'aug|ago|aou|sie|srp|elo|авг', 'sep|set|wrz|zar|syys|сен', 'oct|okt|out|ott|paz|rij|loka|окт', 'nov|lis|marras|ноя', 'dec|dez|dic|des|gru|pro|joulu|дек',
].map((starts) => new RegExp(`^(?:${starts})`))

/** From 1; 0 if the name is none of a month. The last match counts, because `marras` begins as March does. */
const monthOf = (name: string) => months.map((starts) => starts.test(plainly(name))).lastIndexOf(true) + 1

const clock = /(?:T|,? +(?:at +)?)(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d+))?)? *([ap]m)? *(Z|UTC|GMT|[+-]\d\d:?\d\d)?$/i
const numbers = /^(\d\d?)[./-] ?(\d\d?)[./-] ?(\d{4})$/

/** The year, month and day of a date without a time. */
export function dayOf(text: string, order?: Order): number[] | undefined {
  const iso = /^(\d{4}) ?[./年년-] ?(\d\d?) ?[./月월-] ?(\d\d?) ?[日일]?$/.exec(text)
  if (iso) return iso.slice(1).map(Number)
  const [a, b, year] = numbers.exec(text)?.slice(1).map(Number) ?? []
  if (year) {
    const first = orderOf(text) ?? (a === b ? 'day' : order)
    return first && (first === 'day' ? [year, b!, a!] : [year, a!, b!])
  }
  const eastern = /^(\d\d?)[月월] (\d\d?), (\d{4})$/.exec(text)
  if (eastern) return [eastern[3], eastern[1], eastern[2]].map(Number)
  const named = /^(?:\p{L}+, )?(?:(\d\d?)(?:st|nd|rd|th|\.)? (?:de )?(\p{L}+)\.?(?: de)?|(\p{L}+)\.? (\d\d?)(?:st|nd|rd|th)?),? (\d{4})$/iu.exec(text)
  return named ? [Number(named[5]), monthOf(named[2] ?? named[3]!), Number(named[1] ?? named[4])] : undefined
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
