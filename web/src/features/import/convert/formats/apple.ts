import { markdownOfText } from '@/lib/markdown/text'
import { dateOf } from '../dates'
import type { Folders } from '../../read/folders'
import { type Found, paragraphs, Rank } from '../note'
import { endingOf, folderOf, nameOf, plainly, stemOf } from '../../read/paths'
import { linkToFile } from '../links'
import { LeftOut } from '../../report/problem'
import type { Source } from '../../read/source'
import { filledRows, splitCsv } from './csv'

/** Apple's copy of one's iCloud data lists the notes in this file. Each has a folder with its text and files. */
const listName = 'Notes Details.csv'

/** Stands in the text for a file, a drawing or a table. */
const placeholder = '\ufffc'

type Details = Pick<Found, 'createdAt' | 'updatedAt' | 'pinned'>

/** What the list says of the notes, by their titles. A title that several notes have gets nothing. */
function detailsIn(text: string): Map<string, Details> {
  const [head, ...rows] = filledRows(splitCsv(text, ','))
  if (head?.[1]?.trim() !== 'Created On') throw new Error('another table')
  const details = new Map<string, Details>()
  for (const [title = '', created = '', updated = '', pinned = ''] of rows) {
    details.set(title.trim(), details.has(title.trim()) ? {} : { createdAt: timeOf(created), updatedAt: timeOf(updated), pinned: pinned.trim() === 'Yes' })
  }
  return details
}

/** 05-31-2019 10:00:00, without a time zone */
const timeOf = (time: string) => dateOf(time.trim().replace(/^(\d\d)-(\d\d)-(\d{4}) (.*)$/, '$3-$1-$2T$4Z'))

export const isAppleList = async (source: Source, folders: Folders): Promise<boolean> => nameOf(source.path) === listName && !!(await folders.once(source, detailsIn))

/** Reads a note of Apple Notes; undefined if the file is something else. */
export async function appleNote(path: string, text: string, folders: Folders): Promise<Found | undefined> {
  const list = folders.above(path, listName)
  const details = list && (await folders.once(list, detailsIn))
  if (!details) return undefined
  const [outermost, ...inside] = folderOf(path).slice(folderOf(list.path).length).split('/')
  if (outermost === 'Recently Deleted') throw new LeftOut('trashed')

  const [first = '', ...rest] = text.trimStart().split('\n')
  const hasTitle = !!plainly(first) && !first.includes(placeholder)
  const title = hasTitle ? first.trim() : stemOf(path)
  const beside = folders.beside(path).map((source) => nameOf(source.path))
  const files = beside.filter((name) => endingOf(name) !== 'txt').sort(byNumber).map(linkToFile)
  const places = text.split(placeholder).length - 1
  // Notes of one title share a folder, and nothing says which file belongs where.
  const isAlone = beside.length === files.length + 1
  const isComplete = places <= files.length
  const body = markdownOfLines(hasTitle ? rest : [first, ...rest]).replaceAll(placeholder, () => (isAlone && files.shift()) || '')
  return {
    ...(details.get(title) ?? details.get(stemOf(path))),
    path,
    rank: Rank.exported,
    parent: folderOf(list.path) + inside.slice(0, -2).map((folder) => `${folder}/`).join(''),
    title,
    body: paragraphs(body, ...files),
    tags: text.match(/(?<=(?:^|\s)#)\d*\p{L}[\p{L}\p{N}_-]*/gu) ?? [],
    seen: { text, addresses: [], isSource: true },
    losses: isComplete ? [] : [{ why: 'partly' }],
  }
}

/** Attachment.png, Attachment-1.png, Attachment-2.png */
const byNumber = (a: string, b: string) => numberOf(a) - numberOf(b)
const numberOf = (name: string) => Number(/-(\d+)$/.exec(stemOf(name))?.[1] ?? 0)

/** An item of a list has its sign between two tabs. */
function markdownOfLines(lines: string[]): string {
  let inList = false
  const converted = lines.map((line) => {
    const [, tabs, sign, words] = /^\t(\t*)([✓◦•⁃]|\d+\.)\t(.*)$/.exec(line) ?? []
    const gap = inList && !sign && line.trim() ? '\n' : ''
    inList = !!sign
    if (!sign) return gap + markdownOfText(line.trim())
    return `${'    '.repeat(tabs!.length)}${{ '✓': '- [x]', '◦': '- [ ]', '•': '-', '⁃': '-' }[sign] ?? sign} ${markdownOfText(words!)}`
  })
  return converted.join('\n')
}
