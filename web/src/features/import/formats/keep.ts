import { linkTo } from '../../markdown/links'
import { markdownOfText } from '../../paste/convert'
import { dateOf, type Found, stemOf } from '../found'
import { linkToFile } from '../links'
import { LeftOut } from '../problem'

/** A note of Google Keep, as Google Takeout writes it. */
interface KeepNote {
  title?: string
  textContent?: string
  listContent?: { text: string; isChecked: boolean }[]
  labels?: { name: string }[]
  attachments?: { filePath: string; mimetype: string }[]
  annotations?: { url?: string; title?: string }[]
  isTrashed?: boolean
  createdTimestampUsec?: number
  userEditedTimestampUsec?: number
}

/** Undefined if the text is something else. */
export function keepRecord(text: string): KeepNote | undefined {
  try {
    const note = JSON.parse(text) as KeepNote
    return 'userEditedTimestampUsec' in note ? note : undefined
  } catch {
    return undefined
  }
}

/** Reads a note of Google Keep; undefined if the file is something else. */
export function keepNote(path: string, text: string): Found | undefined {
  const note = keepRecord(text)
  if (!note) return undefined
  if (note.isTrashed) throw new LeftOut('trashed')
  const parts = [
    note.textContent && markdownOfText(note.textContent),
    note.listContent?.map((item) => `- [${item.isChecked ? 'x' : ' '}] ${markdownOfText(item.text)}`).join('\n'),
    note.annotations?.flatMap(({ url, title }) => (url ? linkTo(title || url, url) : [])).join('\n'),
    note.attachments?.map(({ filePath }) => linkToFile(filePath)).join('\n'),
  ]
  return {
    path,
    title: note.title || (note.textContent || note.listContent?.length ? '' : stemOf(path)),
    body: parts.filter(Boolean).join('\n\n'),
    tags: note.labels?.map(({ name }) => name) ?? [],
    createdAt: dateOf((note.createdTimestampUsec ?? 0) / 1000 || undefined),
    updatedAt: dateOf((note.userEditedTimestampUsec ?? 0) / 1000 || undefined),
  }
}
