import { Masked } from '@/lib/markdown/masked'
import { withDates } from '../dates'
import { type Folders, tryRead } from '../../read/folders'
import { type Found, Rank } from '../note'
import { around, folderOf, nameOf, stemOf } from '../../read/paths'
import { LeftOut } from '../../report/problem'
import { markdownNote } from './markdown'

/** What Bear adds to the `info.json` of a TextBundle. */
interface Bear {
  uniqueIdentifier?: string
  creationDate?: string
  modificationDate?: string
  pinned?: number
  archived?: number
  trashed?: number
  encrypted?: number
}

/** A TextBundle is a folder with `text.md`, `info.json` and the files of the note. */
export const isBundled = (path: string, folders: Folders): boolean =>
  /^text\.(?:md|markdown|txt)$/.test(nameOf(path)) && (/\.textbundle\/$/i.test(folderOf(path)) || !!folders.at(`${folderOf(path)}info.json`))

export function isBundleRecord(path: string, folders: Folders): boolean {
  if (nameOf(path) === 'info.json') return folders.beside(path).some((source) => isBundled(source.path, folders))
  return /^(?:tags|backup)\.json$/.test(nameOf(path)) && /\.bear2bk$/.test(folders.at(path)?.archive?.path ?? '')
}

/** Bear closes a tag of several words with a second sign: `#two words#`. */
const longTag = /(?<=^|\s)#([^\s#][^#\n]{0,60}[^\s#])#(?=\s|$)/g

/** Bear writes `[[Note/Heading]]`, and the size of a picture as a comment behind it. */
function commonLinks(source: string): string {
  const text = new Masked(source)
  text.replace(/\[\[[^[\]\n]+\]\]/g, (link) => link.replace(/(?<!\\)\//, '#').replaceAll('\\/', '/'))
  text.replace(/(?<=\))<!-- ?\{[^{}\n]*\} ?-->/g, () => '')
  return text.shown()
}

export async function bundleNote(path: string, text: string, folders: Folders): Promise<Found> {
  const bundle = folderOf(path)
  const bear = (await tryRead(folders.at(`${bundle}info.json`), (json) => (JSON.parse(json) as Record<string, Bear>)['net.shinyfrog.bear'])) ?? {}
  if (bear.trashed) throw new LeftOut('trashed')
  if (bear.encrypted) throw new LeftOut('unreadable')
  const note = markdownNote(path, bear.uniqueIdentifier ? commonLinks(text) : text, { name: stemOf(bundle.slice(0, -1)), headingIsTitle: 'any' })
  const long = [...text.matchAll(longTag)].map(([, tag]) => tag!)
  const found = {
    ...note,
    rank: Rank.exported,
    aliases: [note.title, bear.uniqueIdentifier ?? note.title],
    parent: around(bundle),
    tags: [...note.tags.filter((tag) => !long.some((other) => other.startsWith(`${tag} `))), ...long],
    pinned: !!bear.pinned,
    archived: !!bear.archived,
  }
  return withDates(found, bear.creationDate, bear.modificationDate)
}
