// Dates in the cells of a table. Any text may stand there, so each of its parts must be understood.
import { isDay } from '@/lib/markdown/day'
import { dayOf, type Order } from '../dates'
import { plainly } from '../../read/paths'

/** In English, German, French, Spanish, Portuguese, Italian and Dutch, without accents. */
const months = `january janvier enero janeiro gennaio januari february fevrier febrero fevereiro febbraio februari
  march mars marzo marco maart mrz mrt aprile avril abril mayo maio maggio mei june juin junio junho giugno
  july juillet julio julho luglio augustus aout agosto september septembre septiembre setembro settembre
  october oktober octobre octubre outubro ottobre november novembre noviembre novembro
  december dezember decembre diciembre dezembro dicembre`.split(/\s+/)

const isDateWord = (word: string) =>
  /^(?:st|nd|rd|th|de|[年月日년월일])$/.test(word) ||
  (word.length > 2 && months.some((month) => month.startsWith(plainly(word))))

/** Hours from UTC of the zones that Notion writes by name. */
const zones: Record<string, string> = {
  PST: '-8',
  PDT: '-7',
  MST: '-7',
  MDT: '-6',
  CST: '-6',
  CDT: '-5',
  EST: '-5',
  EDT: '-4',
  CET: '+1',
  CEST: '+2',
  MEZ: '+1',
  MESZ: '+2',
  JST: '+9',
}

const clock = /(?:^|T|,? )(\d\d?)(:[0-5]\d(?::[0-5]\d(?:\.\d+)?)?)(?: ?([ap])m)? ?(\(.+\)|Z|UTC|[+-]\d\d:\d\d)?$/i
const twoDigits = (number: number | string) => String(number).padStart(2, '0')

/** The parts of `2031-05-25T15:30+02:00`. Each may be empty. */
interface Moment {
  day: string
  time: string
  offset: string
}

function offsetOf(zone: string): string | undefined {
  const name = zone.replace(/[()]/g, '')
  if (/^(?:Z|UTC|GMT)$/.test(name)) return 'Z'
  const [, sign, hours = '', minutes = '00'] = /^(?:GMT|UTC)?([+-])(\d\d?)(?::(\d\d))?$/.exec(zones[name] ?? name) ?? []
  return sign && `${sign}${twoDigits(hours)}:${minutes}`
}

function dayIn(text: string, order: Order): string | undefined {
  const day = dayOf(text, order)?.map(twoDigits).join('-')
  const isPlausible = day && isDay(day) && day > '1600' && day < '2200' // part numbers look like dates, too
  return isPlausible && (text.match(/\p{L}+/gu) ?? []).every(isDateWord) ? day : undefined
}

function momentOf(text: string, order: Order): Moment | undefined {
  const [time = '', hours = '0', minutes, half, zone = ''] = clock.exec(text) ?? []
  const before = text.slice(0, text.length - time.length)
  const day = before && dayIn(before, order)
  const offset = zone && offsetOf(zone)
  if (!text || day === undefined || offset === undefined || Number(hours) > (half ? 12 : 23)) return undefined
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : hours
  return { day, time: time && `T${twoDigits(hour)}${minutes}`, offset }
}

/** A date, or the two of a range, as in ISO 8601. Undefined for other texts. `order` decides in case of doubt. */
export function datesInCell(text: string, order: Order): string[] | undefined {
  if (text.length > 120) return undefined
  const parts = text.replace(/^@/, '').replace(/\s+/g, ' ').split(' → ')
  const moments = parts.flatMap((part) => momentOf(part, order) ?? [])
  const [start, end] = moments
  if (!start?.day || parts.length > 2 || moments.length < parts.length) return undefined
  // A range may name its day and its zone only once.
  const zone = start.offset || end?.offset || ''
  return moments.map(({ day, time, offset }) => (day || start.day) + time + (time && (offset || zone)))
}
