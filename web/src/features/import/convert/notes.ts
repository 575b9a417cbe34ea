import { checked } from '../report/check'
import type { Folders } from '../read/folders'
import { appleNote, isAppleList } from './formats/apple'
import { bundleNote, isBundled, isBundleRecord } from './formats/bundle'
import { confluenceNote, isConfluence, isConfluenceStyle } from './formats/confluence'
import { isDocmostList, withDocmostFields } from './formats/docmost'
import { evernoteNotes } from './formats/evernote'
import { FrontMatter } from './formats/frontMatter'
import { handbookOf } from './formats/handbook'
import { htmlNote, parsed } from './formats/html'
import { isJoplinRecord, joplinNote } from './formats/joplin'
import { isTakeoutCopy, keepNote } from './formats/keep'
import { isLogseq, isLogseqSetting, logseqNote } from './formats/logseq'
import { markdownNote } from './formats/markdown'
import { isMemosRecord, memoNote } from './formats/memos'
import { asNotionPage, isNotionContents, isNotionCopy, isNotionHtml, notionHtmlNote } from './formats/notion'
import { cellOfText, type NamedCells, splitLines } from './formats/notionCells'
import { databaseAround } from './formats/notionDatabase'
import { asRow, notionTableNote, rowsWithoutPage } from './formats/notionRows'
import { withTemplateTag } from './formats/obsidian'
import { withOutlineFields } from './formats/outline'
import { pageNote, wikiJsHtmlNote } from './formats/page'
import { csvNotes } from './formats/rows'
import { tableNote } from './formats/table'
import { withTaskLosses } from './formats/tasks'
import { wordNote } from './formats/word'
import { type Found, Rank } from './note'
import { endingOf, notionIdOf } from '../read/paths'
import { unknownKind } from '../read/unsupported'
import { fitted } from './limits'
import { withPropertyLosses } from './properties'
import { withCommentNotes } from './threads'
import type { Source } from '../read/source'

/** Whether a file may hold notes. Others are attached to the notes that link to them. */
export const holdsNotes = ({ path }: Source): boolean =>
  /^(?:mdx?|markdown|mdown|txt|html?|enex|json|csv|docx)$/.test(endingOf(path)) && !unknownKind(path)

export const isPlainCsv = (path: string): boolean => endingOf(path) === 'csv' && !notionIdOf(path)

/** Whether a file only describes or repeats the notes in other files. */
export async function isCompanion(source: Source, folders: Folders): Promise<boolean> {
  const { path } = source
  if ([isNotionCopy, isBundleRecord, isLogseqSetting, isConfluenceStyle].some((is) => is(path, folders))) return true
  switch (endingOf(path)) {
    case 'md':
      return isJoplinRecord(path, folders)
    case 'json':
      return (await isDocmostList(source, folders)) || isMemosRecord(source, folders)
    case 'csv':
      return isAppleList(source, folders)
    case 'html':
      return (await isNotionContents(source, folders)) || isTakeoutCopy(path, folders)
    default:
      return isTakeoutCopy(path, folders)
  }
}

/** The notes in a file, each compared with its source. Throws if it cannot be read, or only a part of it. */
export async function* notesIn(source: Source, folders: Folders): AsyncGenerator<Found> {
  if (endingOf(source.path) === 'enex') {
    for await (const note of evernoteNotes(source.path, await source.read())) yield finished(note)
    return
  }
  const dated = (row: Found) => finished({ ...row, updatedAt: source.changedAt })
  if (folders.reading.hasRowNotes && isPlainCsv(source.path)) {
    for (const note of csvNotes(source.path, await folders.textOf(source))) yield dated(note)
    return
  }
  const found = await noteIn(source, folders)
  if (!found) return
  const read = await withTemplateTag(found, folders)
  const page = notionIdOf(source.path) ? asNotionPage(read) : read
  const note = withOutlineFields(await withDocmostFields(page, folders), source, folders)
  // The date of a copied file may be older than the one written in it.
  const { createdAt } = note
  const changedAt = createdAt && source.changedAt && createdAt > source.changedAt ? createdAt : source.changedAt
  yield* withCommentNotes({ ...note, updatedAt: note.updatedAt ?? changedAt }).map(finished)
  for await (const row of rowsWithoutPage(note, folders)) yield dated(row)
}

function finished(note: Found): Found {
  const isDraft = note.isDraft || /(?:^|\/)_drafts\//.test(note.path)
  return withPropertyLosses(withTaskLosses(checked(fitted({ ...note, isDraft }))))
}

async function noteIn(source: Source, folders: Folders): Promise<Found | undefined> {
  const { path, bytes } = source
  if (endingOf(path) === 'docx') return wordNote(path, await bytes())
  const text = await folders.textOf(source)
  const note = await noteOfText(path, text, folders)
  if (!note || note.isExact) return note
  const isWebPage = /^html?$/.test(endingOf(path))
  return {
    ...note,
    isDraft: note.isDraft || draftInJson.test(text) || (isWebPage && new FrontMatter(text).isDraft),
    // The note lacks the comments of a web page, but its original has them.
    hasFrontMatter: note.hasFrontMatter || (isWebPage && text.includes('<!--')),
  }
}

/** Hugo's front matter may be JSON. */
const draftInJson = /^\{\s*\n[^]{0,2000}?"draft"\s*:\s*true/

async function noteOfText(path: string, text: string, folders: Folders): Promise<Found | undefined> {
  if (isBundled(path, folders)) return bundleNote(path, text, folders)
  switch (endingOf(path)) {
    case 'json':
      return keepNote(path, text)
    case 'csv':
      return notionIdOf(path) ? notionTableNote(path, text, folders) : tableNote(path, text)
    case 'html':
    case 'htm': {
      if (handbookOf(path, text, folders) === 'Wiki.js') return wikiJsHtmlNote(path, text)
      const page = await parsed(text)
      return (isNotionHtml(page) ? notionHtmlNote : isConfluence(page) ? confluenceNote : htmlNote)(path, page, folders)
    }
    case 'txt':
      return (
        (await appleNote(path, text, folders)) ??
        { ...markdownNote(path, text, { isPlain: true }), rank: Rank.document }
      )
    default:
      return (
        (await joplinNote(path, text, folders)) ??
        (await memoNote(path, text, folders)) ??
        (isLogseq(path, text, folders) ? logseqNote(path, text, folders) : rowOrPageNote(path, text, folders))
      )
  }
}

async function rowOrPageNote(path: string, text: string, folders: Folders): Promise<Found> {
  const database = await databaseAround(path, folders)
  if (!database) return pageNote(path, text, folders)
  const row = database.pages.get(path)
  const { rest, lines } = splitLines(text, database.table.head, row && database.table.rows[row.position - 1])
  const own: NamedCells = lines.map(([name, value]) => [name, cellOfText(value, path, folders)])
  return asRow(pageNote(path, rest, folders), own, database)
}
