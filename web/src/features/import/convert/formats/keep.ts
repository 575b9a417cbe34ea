import { linkTo } from '@/lib/markdown/links'
import { markdownOfText } from '@/lib/markdown/text'
import { destination } from '@/lib/paste/links'
import { dateOf } from '../dates'
import { type Folders, tryRead } from '../../read/folders'
import { type Found, paragraphs, Rank } from '../note'
import { endingOf, nameOf, stemOf } from '../../read/paths'
import { linkToFile } from '../links'
import { LeftOut } from '../../report/problem'

/** A note of Google Keep, as Google Takeout writes it. */
interface KeepNote {
  title?: string
  textContent?: string
  listContent?: { text: string; isChecked: boolean }[]
  labels?: { name: string }[]
  attachments?: { filePath: string; mimetype: string }[]
  annotations?: { url?: string; title?: string; description?: string }[]
  isPinned?: boolean
  isArchived?: boolean
  isTrashed?: boolean
  createdTimestampUsec?: number
  userEditedTimestampUsec?: number
}

/** Undefined if the text is something else. */
function keepRecord(text: string): KeepNote | undefined {
  try {
    const note = JSON.parse(text) as KeepNote
    return 'userEditedTimestampUsec' in note ? note : undefined
  } catch {
    return undefined
  }
}

/** Google Takeout writes each note twice, and adds a list of labels and a page about itself. */
export async function isTakeoutCopy(path: string, folders: Folders): Promise<boolean> {
  if (/(?:^|\/)Takeout\/[^/]+\.html$/.test(path)) return true
  if (nameOf(path) === 'Labels.txt') return !!(await tryRead(folders.beside(path).find((source) => endingOf(source.path) === 'json'), keepRecord))
  return endingOf(path) === 'html' && !!(await tryRead(folders.twinOf(path, 'json'), keepRecord))
}

/** Reads a note of Google Keep; undefined if the file is something else. */
export function keepNote(path: string, text: string): Found | undefined {
  const note = keepRecord(text)
  if (!note) return undefined
  if (note.isTrashed) throw new LeftOut('trashed')
  const parts = [
    note.textContent && markdownOfText(note.textContent),
    note.listContent?.map((item) => `- [${item.isChecked ? 'x' : ' '}] ${markdownOfText(item.text)}`).join('\n'),
    note.annotations?.flatMap(({ url, title, description = '' }) => (url ? `${linkTo(title || url, destination(url))} ${markdownOfText(description)}`.trim() : [])).join('\n'),
    note.attachments?.map(({ filePath }) => linkToFile(filePath)).join('\n'),
  ]
  return {
    path,
    rank: Rank.exported,
    parent: path.replace(/(?:(?:Takeout\/)?[^/]*\/)?[^/]*$/, ''),
    position: note.createdTimestampUsec,
    title: note.title || (note.textContent || note.listContent?.length ? '' : stemOf(path)),
    body: paragraphs(...parts),
    tags: note.labels?.map(({ name }) => name) ?? [],
    createdAt: dateOf((note.createdTimestampUsec ?? 0) / 1000 || undefined),
    updatedAt: dateOf((note.userEditedTimestampUsec ?? 0) / 1000 || undefined),
    pinned: note.isPinned,
    archived: note.isArchived,
    seen: { text: [note.textContent, ...(note.listContent ?? []).map((item) => item.text)].join('\n'), addresses: [] },
  }
}
