import type { FileEntry } from '@zip.js/zip.js'
import { folderOf, nameOf } from './paths'
import { pause } from './pause'
import { type Problem, whyOf } from '../report/problem'
import { checkSize } from './size'
import { tarEntries } from './tar'
import { contentOf, gunzipped, unpack } from './unpack'
import { ZipLister } from './zip'

/** A file that somebody chose, or one inside an archive. */
export interface Source {
  /** With folders: `Work/Plan.md`. */
  path: string
  size: number
  changedAt?: Date
  /** What its zip file says about it. */
  comment?: string
  /** The archive that it is in. */
  archive?: Source
  /** Its files are sources, too. */
  isArchive?: boolean
  /** It or a folder around it begins with a dot. It is no note, and not named if nothing links to it. */
  isHidden?: boolean
  /** The content, to read it in parts. */
  read(): Promise<Blob>
  /** The same in memory, which is faster for many small files. Throws if it is too large for that. */
  bytes(): Promise<Uint8Array<ArrayBuffer>>
}

/** The files in what somebody chose, and those that are left out. */
export interface Opened {
  sources: Source[]
  problems: Problem[]
}

/** Archives inside archives, at most so deep. */
const deepest = 3

const archiveEnding = /\.(?:(zip|bear2bk|textpack)|(tgz|tar\.gz)|tar|jex)$/i

/** Lists the files in what somebody chose. Throws the reason of `signal` when it aborts. */
export async function openSources(chosen: readonly File[], signal?: AbortSignal): Promise<Opened> {
  const found = new Map<string, Source>()
  const problems: Problem[] = []

  async function add(source: Source, zips: ZipLister, depth: number): Promise<unknown> {
    const { path } = source
    await pause(signal)
    if (isClutter(path)) return
    source.isHidden = isHidden(path)
    if (source.isHidden && /\.md$/i.test(path)) problems.push({ path, why: 'hidden' })
    if (found.has(path)) return !source.isHidden && problems.push({ path, why: 'twice' })
    source.isArchive = archiveEnding.test(path) && depth < deepest && !source.isHidden
    found.set(path, source)
    if (source.isArchive) await addAllIn(source, zips, depth + 1).catch((err: unknown) => problems.push({ path, why: whyOf(err) }))
  }

  async function addAllIn(archive: Source, zips: ZipLister, depth: number): Promise<void> {
    const entries = await entriesOf(archive, zips)
    const folder = rootOf(archive.path, entries)
    for (const entry of entries) {
      const inside = within(entry.path)
      if (!inside || entry.isLocked) problems.push({ path: `${archive.path}: ${entry.path}`, why: inside ? 'unreadable' : 'outside' })
      else await add({ ...entry, path: folder + inside, archive }, zips, depth)
    }
  }

  for (const file of chosen) await add(sourceOf(file.webkitRelativePath || file.name, file, new Date(file.lastModified)), new ZipLister(file.size), 0)
  return { sources: [...found.values()], problems }
}

/** The files of an archive, with their paths as they were written. */
async function entriesOf({ path, read }: Source, zips: ZipLister): Promise<(Source & { isLocked?: boolean })[]> {
  const [, isZip, isCompressed] = archiveEnding.exec(path)!
  const content = await read()
  if (isZip) return (await zips.entriesOf(content)).flatMap((entry) => (entry.directory ? [] : packed(entry, content)))
  const tar = isCompressed ? await gunzipped(content, zips.allowed) : content
  if (isCompressed) zips.count(tar.size)
  const entries: Source[] = []
  for await (const entry of tarEntries(tar)) entries.push(sourceOf(entry.path.replace(/^\.?\/+(?:\.\/)?/, ''), entry.content, entry.changedAt))
  return entries
}

const sourceOf = (path: string, content: Blob, changedAt: Date): Source => ({
  path,
  size: content.size,
  changedAt,
  read: () => Promise.resolve(content),
  async bytes() {
    checkSize(content.size)
    return new Uint8Array(await content.arrayBuffer())
  },
})

const packed = (entry: FileEntry, zip: Blob) => ({
  path: entry.filename,
  size: entry.uncompressedSize,
  changedAt: entry.lastModDate,
  comment: entry.comment,
  isLocked: entry.encrypted,
  read: () => contentOf(entry, zip),
  async bytes() {
    checkSize(entry.uncompressedSize)
    return unpack(entry, zip)
  },
})

/** Files that systems and tools leave behind. */
const isClutter = (path: string) => /(?:^|\/)(?:\._|__MACOSX\/|\.git\/|Thumbs\.db$|desktop\.ini$)/i.test(path)
/** Settings, deleted notes and earlier versions, which programs keep beside the notes. GitBook's shared parts are notes. */
const isHidden = (path: string) => /(?:^|\/)(?:\.(?!gitbook\/includes\/)|logseq\/(?:bak|version-files)\/)/.test(path)

/**
 * The folder that an archive stands for. If all is in one folder inside, that is it, as if it had been
 * chosen itself. A copy has the same: `notes (1).zip`.
 */
function rootOf(path: string, entries: Source[]): string {
  const outermost = new Set(entries.map((entry) => /^[^/\\]*[/\\]|/.exec(entry.path)![0]).filter((folder) => !isClutter(folder) && !folder.startsWith('.')))
  return folderOf(path) + (outermost.size === 1 && !outermost.has('') ? '' : `${nameOf(path).replace(archiveEnding, '').replace(/ ?\(\d+\)$/, '')}/`)
}

/** The path of an entry; undefined if it leaves the zip file. */
function within(path: string): string | undefined {
  const parts = path.replaceAll('\\', '/').split('/').filter((part) => part && part !== '.')
  return parts.length && !parts.includes('..') ? parts.join('/') : undefined
}
