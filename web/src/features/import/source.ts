import type { Entry, FileEntry } from '@zip.js/zip.js'
import { folderOf, stemOf } from './found'
import { type Problem, whyOf } from './problem'
import { checkSize } from './size'
import { contentOf, unpack } from './unpack'
import { ZipLister } from './zip'

/** A file that somebody chose, or one inside a zip file. */
export interface Source {
  /** With folders: `Work/Plan.md`. */
  path: string
  size: number
  changedAt?: Date
  /** What its zip file says about it. */
  comment?: string
  /** The content, to read it in parts. */
  read(): Promise<Blob>
  /** The same in memory, which is faster for many small files. Throws if it is too large for that. */
  bytes(): Promise<Uint8Array<ArrayBuffer>>
}

/** Zip files inside zip files, at most so deep. */
const deepest = 3

/** Lists the files in what somebody chose. `tell` hears of those that are left out. */
export async function openSources(chosen: readonly File[], tell: (problem: Problem) => void): Promise<Source[]> {
  const found = new Map<string, Source>()

  async function add(source: Source, zips: ZipLister, depth: number): Promise<void> {
    const { path } = source
    if (isClutter(path)) return
    if (isHidden(path)) return /\.md$/i.test(path) ? tell({ path, why: 'hidden' }) : undefined
    if (/\.zip$/i.test(path) && depth < deepest) return addAllIn(source, zips, depth + 1).catch((err: unknown) => tell({ path, why: whyOf(err) }))
    if (found.has(path)) return tell({ path, why: 'twice' })
    found.set(path, source)
  }

  async function addAllIn({ path, read }: Source, zips: ZipLister, depth: number): Promise<void> {
    const zip = await read()
    const entries = await zips.entriesOf(zip)
    const folder = rootOf(path, entries)
    for (const entry of entries) {
      if (entry.directory) continue
      const inside = within(entry.filename)
      if (!inside || entry.encrypted) tell({ path: `${path}: ${entry.filename}`, why: inside ? 'unreadable' : 'outside' })
      else await add(packed(folder + inside, entry, zip), zips, depth)
    }
  }

  for (const file of chosen) await add(loose(file), new ZipLister(file.size), 0)
  return [...found.values()]
}

const loose = (file: File): Source => ({
  path: file.webkitRelativePath || file.name,
  size: file.size,
  changedAt: new Date(file.lastModified),
  read: () => Promise.resolve(file),
  async bytes() {
    checkSize(file.size)
    return new Uint8Array(await file.arrayBuffer())
  },
})

const packed = (path: string, entry: FileEntry, zip: Blob): Source => ({
  path,
  size: entry.uncompressedSize,
  changedAt: entry.lastModDate,
  comment: entry.comment,
  read: () => contentOf(entry, zip),
  async bytes() {
    checkSize(entry.uncompressedSize)
    return unpack(entry, zip)
  },
})

/** Files that systems leave behind. */
const isClutter = (path: string) => /(?:^|\/)(?:\._|__MACOSX\/|Thumbs\.db$|desktop\.ini$)/i.test(path)
/** Settings, deleted notes and earlier versions, which programs keep beside the notes. */
const isHidden = (path: string) => /(?:^|\/)(?:\.|logseq\/(?:bak|version-files)\/)/.test(path)

/**
 * The folder that a zip file stands for. If all is in one folder inside, that is it, as if it had been
 * chosen itself. A copy has the same: `notes (1).zip`.
 */
function rootOf(path: string, entries: Entry[]): string {
  const outermost = new Set(entries.map(({ filename }) => /^[^/\\]*[/\\]|/.exec(filename)![0]).filter((folder) => !isClutter(folder) && !isHidden(folder)))
  return folderOf(path) + (outermost.size === 1 && !outermost.has('') ? '' : `${stemOf(path).replace(/ ?\(\d+\)$/, '')}/`)
}

/** The path of an entry; undefined if it leaves the zip file. */
function within(path: string): string | undefined {
  const parts = path.replaceAll('\\', '/').split('/').filter((part) => part && part !== '.')
  return parts.length && !parts.includes('..') ? parts.join('/') : undefined
}
