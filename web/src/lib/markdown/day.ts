// A day is written as YYYY-MM-DD, and is the same in every time zone.
import { withRegion } from '../../i18n/region'

const dayLength = 86_400_000
const dayAt = (time: number): string => new Date(time).toISOString().slice(0, 10)

/** Whether a text is a possible day from the year 1000. */
export function isDay(text: string): boolean {
  const time = /^[1-9]\d{3}-\d\d-\d\d$/.test(text) ? Date.parse(text) : NaN
  return !isNaN(time) && dayAt(time) === text
}

/** The day in the browser's time zone. */
export const today = (now: number = Date.now()): string => dayAt(now - new Date(now).getTimezoneOffset() * 60_000)

export const addDays = (day: string, days: number): string => dayAt(Date.parse(day) + days * dayLength)

export const daysBetween = (from: string, to: string): number => (Date.parse(to) - Date.parse(from)) / dayLength

export const sinceMonday = (day: string): number => (new Date(day).getUTCDay() + 6) % 7

/** In a shorter month, it returns the last day. */
export function addMonths(day: string, months: number): string {
  const date = new Date(day)
  const [year, month] = [date.getUTCFullYear(), date.getUTCMonth() + months]
  return dayAt(Math.min(Date.UTC(year, month, date.getUTCDate()), Date.UTC(year, month + 1, 0)))
}

const formats = new Map<string, Intl.DateTimeFormat>()
const usual: Intl.DateTimeFormatOptions = { day: 'numeric', month: 'short', year: 'numeric' }

/** A day in the language of the page, and the format of the reader's region. */
export function formatDay(day: string, options: Intl.DateTimeFormatOptions = usual): string {
  return formatOf({ ...options, timeZone: 'UTC' }).format(Date.parse(day))
}

/** A day with a time, in the reader's time zone. */
export const formatTime = (time: string): string =>
  formatOf({ dateStyle: 'medium', timeStyle: 'short' }).format(Date.parse(time))

function formatOf(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const language = document.documentElement.lang || 'en'
  const key = language + JSON.stringify(options)
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(withRegion(language), options))
  return formats.get(key)!
}
