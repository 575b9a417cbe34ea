import Papa from 'papaparse'
import { markdownOfText } from '../../paste/convert'
import { type Found, stemOf } from '../found'
import { foldersOf, nameIn } from './markdown'

/** Reads a table, as Notion exports databases. It is as wide as its widest row. */
export function tableNote(path: string, text: string, changedAt?: Date): Found {
  const [head = [], ...rows] = rowsOf(text)
  const columns = Array.from({ length: rows.reduce((width, { length }) => Math.max(width, length), head.length) })
  const line = (cells: string[]) => `| ${columns.map((_, at) => markdownOfText((cells[at] ?? '').trim()).replaceAll('|', '\\|').replaceAll('\n', '<br>')).join(' | ')} |`
  return {
    path,
    title: nameIn(stemOf(path)),
    body: [line(head), `|${columns.map(() => ' --- |').join('')}`, ...rows.map(line)].join('\n'),
    tags: foldersOf(path),
    updatedAt: changedAt,
  }
}

/** The rows of a CSV file. Its first line tells the separator, since others may have decimal commas. */
export function rowsOf(text: string): string[][] {
  const { delimiter } = Papa.parse(text.split('\n', 1)[0]!, { delimitersToGuess: [',', ';', '\t'] }).meta
  return Papa.parse<string[]>(text, { delimiter, newline: '\n', skipEmptyLines: true }).data
}
