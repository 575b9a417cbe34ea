import { type Folders, tryRead } from './folders'
import { appleNote, isAppleList } from './formats/apple'
import { isDocmostList, withDocmostDates } from './formats/docmost'
import { evernoteNotes } from './formats/evernote'
import { htmlNote } from './formats/html'
import { keepNote, keepRecord } from './formats/keep'
import { isLogseq, logseqNote } from './formats/logseq'
import { markdownNote } from './formats/markdown'
import { isMemosRecord, memoNote } from './formats/memos'
import { withOutlineDates } from './formats/outline'
import { tableNote } from './formats/table'
import { wordNote } from './formats/word'
import { endingOf, type Found } from './found'
import { fitted } from './limits'
import type { Source } from './source'
import { textOf } from './text'

/** Whether a file may hold notes. Others are attached to the notes that link to them. */
export const holdsNotes = ({ path }: Source): boolean => /^(?:md|markdown|mdown|txt|html?|enex|json|csv|docx)$/.test(endingOf(path))

/** Whether a file only describes or repeats the notes in other files. */
export async function isCompanion(source: Source, folders: Folders): Promise<boolean> {
  switch (endingOf(source.path)) {
    case 'html': // Google Takeout writes each note twice
      return !!(await tryRead(folders.twinOf(source.path, 'json'), keepRecord))
    case 'json':
      return (await isDocmostList(source, folders)) || isMemosRecord(source, folders)
    case 'csv':
      return isAppleList(source, folders)
    default:
      return false
  }
}

/** The notes in a file. Throws if it cannot be read, or only a part of it. */
export async function* notesIn(source: Source, folders: Folders): AsyncGenerator<Found> {
  if (endingOf(source.path) === 'enex') {
    for await (const note of evernoteNotes(source.path, await source.read())) yield fitted(note)
    return
  }
  const note = await noteIn(source, folders)
  if (note) yield fitted(withOutlineDates(await withDocmostDates(note, folders), source))
}

async function noteIn({ path, changedAt, bytes }: Source, folders: Folders): Promise<Found | undefined> {
  if (endingOf(path) === 'docx') return wordNote(path, await bytes(), changedAt)
  const text = textOf(await bytes())
  switch (endingOf(path)) {
    case 'json':
      return keepNote(path, text)
    case 'csv':
      return tableNote(path, text, changedAt)
    case 'html':
    case 'htm':
      return htmlNote(path, text, changedAt)
    case 'txt':
      return (await appleNote(path, text, folders, changedAt)) ?? markdownNote(path, text, changedAt)
    default:
      return (await memoNote(path, text, folders)) ?? (isLogseq(path, text, folders) ? logseqNote : markdownNote)(path, text, changedAt)
  }
}
