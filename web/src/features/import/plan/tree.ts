import type { Found } from '../convert/note'
import { around, folderOf, nameIn, nameOf, notionFoldersOf, notionIdOf } from '../read/paths'

/** What decides the place of a note. */
export interface Placed extends Pick<Found, 'path' | 'title' | 'parent' | 'position' | 'isFolder' | 'isNoTag' | 'isIndex'> {
  /** The notes that it links to, in this order. */
  targets?: string[]
  /** Those among them whose links have a line to themselves. */
  listed?: string[]
}

/** A note in its tree. */
export interface Branch<T> {
  note: T
  above?: Branch<T>
}

/** Notion wraps each part of an export in a folder, and Google all of it. GitBook has one for shared parts. */
const isWrapper = (folder: string) => /(?:^|\/)(?:(?:[\w-]+_)?Export(?:Block)?-[0-9a-f-]{36}(?:-Part-\d+)?|Takeout|\.gitbook)\/$/.test(folder)
const isNotebook = (folder: string) => /\.enex\/$/i.test(folder)

/**
 * Arranges notes as their folders and pages are. A folder is the note of its name, or gets a new one from
 * `newFolder`. The outermost folder is none if it holds everything, and neither are `wrappers`. Returns each
 * note before those below it.
 */
export function arranged<T extends Placed>(notes: T[], newFolder: (folder: Placed) => T, wrappers: ReadonlySet<string>): Branch<T>[] {
  const byPath = new Map(notes.map((note) => [note.path, note]))
  const owners = ownersOf(notes)
  const outermost = new Set(notes.map(({ path, parent = path }) => parent.slice(0, parent.indexOf('/') + 1)).filter((folder) => folder && !isNotebook(folder)))
  for (const [folder, { isIndex }] of owners) if (isIndex && (wrappers.has(folder) || (!around(folder) && outermost.size < 2))) owners.delete(folder)
  const children = new Map<T | undefined, T[]>()
  const parents = new Map<T, T | undefined>()

  function add(note: T, place: string) {
    let parent = noteAt(place, note)
    // Pages that name each other as their parents.
    for (let above = parent; above; above = parents.get(above)) if (above === note) parent = undefined
    parents.set(note, parent)
    if (!children.get(parent)?.push(note)) children.set(parent, [note])
  }

  function noteAt(place: string, below: T): T | undefined {
    const known = byPath.get(place) ?? owners.get(place)
    if (!place || (known && known !== below)) return known
    if (!place.endsWith('/')) return noteAt(folderOf(place), below)
    const isOutermost = !around(place) && !isNotebook(place)
    if (known || isWrapper(place) || wrappers.has(place) || (isOutermost && outermost.size < 2)) return noteAt(around(place), below)
    const title = nameIn(nameOf(place.slice(0, -1)).replace(/\.(?:enex|bear2bk)$/i, ''))
    const folder = newFolder({ path: place, title, isFolder: true, isNoTag: isOutermost || isNotebook(place) })
    byPath.set(place, folder)
    add(folder, around(place))
    return folder
  }

  for (const note of notes) add(note, note.parent ?? folderOf(note.path))
  const all: Branch<T>[] = []
  const below = (above?: Branch<T>) => inOrder(children.get(above?.note) ?? [], owners, above?.note).map((note) => ({ note, above })).reverse()
  for (const left = below(); left.length; ) {
    all.push(left.pop()!)
    for (const branch of below(all.at(-1))) left.push(branch)
  }
  return all
}

/** The notes that folders belong to: `Plan.md` beside `Plan/`, `Plan/Plan.md`, or `Plan/README.md`. Notion may leave the id out of the folder. */
export function ownersOf<T extends Placed>(notes: T[]): Map<string, T> {
  const owners = new Map<string, T>()
  const stem = (path: string) => path.replace(/(?:(?<=[0-9a-f]{32})_all)?\.\w+$/, '')
  const folders = new Set<string>()
  for (const { path } of notes) for (let at = folderOf(path); at && !folders.has(at); at = around(at)) folders.add(at)
  const ways = [
    (path: string) => nameOf(stem(path)) === nameOf(folderOf(path).slice(0, -1)) && around(folderOf(path)) && folderOf(path),
    (path: string) => notionFoldersOf(path).find((folder) => folders.has(folder)),
    (path: string) => `${stem(path)}/`,
  ]
  for (const isLast of [false, true]) for (const note of notes) if (note.isIndex && nameOf(note.path).includes('index') === isLast) owners.set(folderOf(note.path), note)
  for (const way of ways) for (const note of notes) if (!note.isFolder) owners.set(way(note.path) || '', note)
  owners.delete('')
  return owners
}

/**
 * By the order of the export, then as the parent lists them, then as it mentions them, then by name: 2 comes
 * before 10. The start page of a handbook is first.
 */
function inOrder<T extends Placed>(notes: T[], owners: Map<string, T>, parent?: T): T[] {
  const linked = new Map([...new Set([...(parent?.listed ?? []), ...((!parent?.isIndex && parent?.targets) || [])])].map((path, at) => [path, at]))
  const last = Number.MAX_SAFE_INTEGER
  function nameFor(note: T): string {
    const { path, title, isIndex, isFolder } = note
    // Notion writes its pages in their order.
    if (notionIdOf(path) || (isIndex && owners.get(folderOf(path)) !== note)) return ''
    // Numbers before the names of files give an order, which the titles may lack.
    const file = nameOf(isIndex || isFolder ? folderOf(path).slice(0, -1) : path)
    return (/^\d+[-_. ]/.test(file) && !/^\d/.test(title) ? file : title).normalize('NFKD').toLowerCase().replace(/\d+/g, (number) => number.padStart(20, '0'))
  }
  const keyed = notes.map((note) => ({ note, position: note.position ?? last, link: linked.get(note.path) ?? last, name: nameFor(note) }))
  return keyed.sort((a, b) => a.position - b.position || a.link - b.link || Number(a.name > b.name) - Number(a.name < b.name)).map(({ note }) => note)
}
