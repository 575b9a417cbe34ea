// Finds the page of each row. A CSV file has no ids, so titles and values must tell.
import { plainly } from '../../read/paths'
import type { Cell } from './columns'

/** A row or a page. */
interface Entry {
  at: number
  title: string
  values: string[]
}

/** Without addresses, which differ between a row and its page. */
const words = (text: string) => plainly(text.split('\n')[0]!.replace(/\([^\s()]*[/%][^\s()]*\)/g, ''))

const entryOf = ([title, ...cells]: Cell[], at: number): Entry => ({
  at,
  title: title?.text.replace(/\s+/g, ' ') || 'Untitled',
  values: cells.flatMap(({ text }, column) => (text ? `${column} ${words(text)}` : [])),
})

function grouped(entries: Set<Entry>, keyOf: (entry: Entry) => string): Map<string, Entry[]> {
  const groups = new Map<string, Entry[]>()
  for (const entry of entries) {
    const key = keyOf(entry)
    if (key && !groups.get(key)?.push(entry)) groups.set(key, [entry])
  }
  return groups
}

/** The pairs with the most equal values come first. Among very many, a row meets only the pages near it. */
function pairsOf(rows: Entry[], pages: Entry[]) {
  const pair = (row: Entry, page: Entry) => ({
    row,
    page,
    equal: row.values.filter((one) => page.values.includes(one)),
  })
  const pairs = rows.flatMap((row, at) => pages.slice(Math.max(at - 100, 0), at + 100).map((page) => pair(row, page)))
  return pairs.sort((a, b) => b.equal.length - a.equal.length)
}

/** The indexes of pages by those of their rows. Both have the same columns, of which the title is the first. */
export function matchPages(allRows: Cell[][], allPages: Cell[][]): Map<number, number> {
  const [rows, pages] = [new Set(allRows.map(entryOf)), new Set(allPages.map(entryOf))]
  const matches = new Map<number, number>()
  function matchBy(keyOf: (entry: Entry) => string, isSure: (rows: Entry[], pages: Entry[]) => boolean = () => true) {
    const byKey = grouped(pages, keyOf)
    for (const [key, group] of grouped(rows, keyOf)) {
      const candidates = byKey.get(key) ?? []
      for (const { row, page } of isSure(group, candidates) ? pairsOf(group, candidates) : []) {
        if (!rows.has(row) || !pages.has(page)) continue
        matches.set(row.at, page.at)
        rows.delete(row)
        pages.delete(page)
      }
    }
  }
  matchBy(({ title, values }) => [title, ...values].join('\n'))
  matchBy(({ title }) => title)
  matchBy(({ title }) => words(title))
  // The page `@Last Monday` has a date in its row.
  matchBy(
    ({ values }) => values.join('\n'),
    (some, others) => some.length === 1 && others.length === 1 && [...some, ...others].every(hasMention),
  )
  return matches
}

const hasMention = ({ title }: Entry) => title.includes('@')
