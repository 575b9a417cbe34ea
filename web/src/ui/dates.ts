import { withRegion } from '@/i18n/region'

const hour = 3_600
const day = 24 * hour

const formats = new Map<string, Intl.DateTimeFormat>()

/** Making a format takes longer than drawing the rest of a row in a list. */
function formatOf(language: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = language + JSON.stringify(options)
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat(withRegion(language), options))
  return formats.get(key)!
}

/** The number of midnights between two times. Rounding covers days with a clock change. */
const daysBetween = (then: number, now: number) => Math.round((new Date(now).setHours(0, 0, 0, 0) - new Date(then).setHours(0, 0, 0, 0)) / (day * 1000))

/** A short relative date: 5 min. ago, yesterday, 3 Mar, 3 Mar 2024. */
export function relativeDate(iso: string, now: number, language: string, justNow: string): string {
  const then = Date.parse(iso)
  const seconds = Math.max(0, (now - then) / 1000)
  if (seconds < 60) return justNow
  const style = language === 'en' ? 'narrow' : 'short' // in many languages, the narrow one is "-3 min"
  const ago = new Intl.RelativeTimeFormat(language, { numeric: 'auto', style })
  if (seconds < hour) return ago.format(-Math.floor(seconds / 60), 'minute')
  if (seconds < day) return ago.format(-Math.floor(seconds / hour), 'hour')
  if (seconds < 7 * day) return ago.format(-daysBetween(then, now), 'day')
  const sameYear = new Date(then).getFullYear() === new Date(now).getFullYear()
  return formatOf(language, { day: 'numeric', month: 'short', year: sameYear ? undefined : 'numeric' }).format(then)
}

/** A date with seconds, for logs. */
export const exactDate = (iso: string, language: string) =>
  formatOf(language, { dateStyle: 'medium', timeStyle: 'medium' }).format(Date.parse(iso))

export const fullDate = (iso: string, language: string) =>
  formatOf(language, { dateStyle: 'full', timeStyle: 'short' }).format(Date.parse(iso))

export const shortDate = (iso: string, language: string) =>
  formatOf(language, { dateStyle: 'medium', timeStyle: 'short' }).format(Date.parse(iso))

/** The times of a filter's dates. Those are days of the browser's time zone; `to` is the last one. */
export function periodOf(from: string, to: string): { from?: string; to?: string } {
  const end = new Date(`${to}T00:00`)
  end.setDate(end.getDate() + 1)
  const timeOf = (date: Date) => (isNaN(date.getTime()) ? undefined : date.toISOString())
  return { from: timeOf(new Date(`${from}T00:00`)), to: timeOf(end) }
}

export const dayOf = (iso: string, language: string) =>
  formatOf(language, { dateStyle: 'medium' }).format(Date.parse(iso))
