// Compares the structure of a note with that of its source: headings, tables, pictures and order.
import type { Token } from 'markdown-it'
import type { Loss, Structure } from '../convert/note'
import { someOf } from './problem'
import { textOf, wordsIn } from './words'

/** The headings and tables that the reader of this app shows. */
export function structureOf(tokens: Token[]): Omit<Structure, 'pictures'> {
  const { headings, tables }: Omit<Structure, 'pictures'> = { headings: [], tables: [] }
  for (const [at, { type, tag }] of tokens.entries()) {
    const text = () => textOf(tokens.slice(at + 1, at + 2)).trim()
    if (type === 'heading_open') headings.push({ level: Number(tag[1]), text: text() })
    else if (type === 'table_open') tables.push([])
    else if (type === 'tr_open') tables.at(-1)!.push([])
    else if (type === 'th_open' || type === 'td_open') tables.at(-1)!.at(-1)!.push(text())
  }
  return { headings, tables }
}

/** What a note lacks of the structure of its source. Its title may stand for a heading. */
export function lostStructure(source: Structure, note: Structure, title: string): Loss[] {
  const headings = lacking(
    source.headings.filter(({ text }) => !isWithin(text, title)),
    note.headings,
    (wanted, there) => wanted.level === there.level && isWithin(wanted.text, there.text),
  )
  const tables = lacking(source.tables.map(shapeOf), note.tables.map(shapeOf), (wanted, there) => wanted.rows <= there.rows && wanted.columns <= there.columns && isWithin(wanted.start, there.start))
  const losses: Loss[] = []
  if (headings.length) losses.push({ why: 'partly', cause: 'headings', detail: someOf(headings.map(({ text }) => text)) })
  if (tables.length) losses.push({ why: 'partly', cause: 'tables', detail: someOf(tables.map(({ start }) => start)) })
  if (note.pictures < source.pictures) losses.push({ why: 'partly', cause: 'pictures', detail: String(source.pictures - note.pictures) })
  return losses
}

/** Rows without words do not count. `start` is the first cell with words. */
function shapeOf(table: string[][]): { rows: number; columns: number; start: string } {
  const hasWords = (cell: string) => /[\p{L}\p{N}]/u.test(cell)
  const rows = table.filter((row) => row.some(hasWords))
  return { rows: rows.length, columns: rows.reduce((width, { length }) => Math.max(width, length), 0), start: rows[0]?.find(hasWords) ?? '' }
}

/** How many items a search for a counterpart looks at. It bounds the time for a note that has lost all of them. */
const reach = 200

/** The wanted items that have no counterpart of their own. */
function lacking<T>(wanted: T[], there: T[], matches: (wanted: T, there: T) => boolean): T[] {
  const left = [...there]
  return wanted.filter((one) => {
    const at = left.slice(0, reach).findIndex((other) => matches(one, other))
    return at < 0 || !left.splice(at, 1)
  })
}

/** Whether a text has all letters and digits of a part, in their order. */
function isWithin(part: string, whole: string): boolean {
  const letters = wordsIn(whole).join('')
  let at = 0
  return [...wordsIn(part).join('')].every((letter) => (at = letters.indexOf(letter, at) + 1) > 0)
}

/** The first passage that comes earlier in a note than in its source. Passages are three words that both have once. */
export function lostOrder(source: string[], note: string[]): Loss[] {
  const places = passagesIn(note)
  let last = -1
  for (const [passage, at] of passagesIn(source)) {
    const place = at < 0 ? -1 : (places.get(passage) ?? -1)
    if (place >= 0 && place < last) return [{ why: 'partly', cause: 'order', detail: passage }]
    last = Math.max(last, place)
  }
  return []
}

/** The place of each passage, or -1 if it has several. */
function passagesIn(words: string[]): Map<string, number> {
  const places = new Map<string, number>()
  for (let at = 0; at + 2 < words.length; at++) {
    const passage = `${words[at]} ${words[at + 1]} ${words[at + 2]}`
    places.set(passage, places.has(passage) ? -1 : at)
  }
  return places
}
