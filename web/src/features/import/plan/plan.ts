import { needsTarget } from './addresses'
import { Arrangement } from './contents'
import { dateOf, type Order, orderOf } from '../convert/dates'
import { exactLinksIn } from '../convert/exportedLinks'
import { Finder } from './linkTargets'
import { Folders } from '../read/folders'
import { type Found, type Loss, placeOf, Rank } from '../convert/note'
import { folderOf, nameOf, resolved } from '../read/paths'
import { Identities, type Identity } from './identity'
import { unknownKind } from '../read/unsupported'
import type { Deleted, Known } from './existing'
import { type Link, linksIn, listedIn } from '../convert/links'
import { pause } from '../read/pause'
import { LeftOut, type Problem, someOf, whyOf } from '../report/problem'
import { linksInProperties } from '../convert/properties'
import { holdsNotes, isCompanion, isPlainCsv, notesIn } from '../convert/notes'
import type { Opened, Source } from '../read/source'
import { arranged, type Branch, type Placed } from './tree'

/** A note that will be imported. Its text is read again then. */
export interface Planned extends Placed, Identity, Pick<Found, 'key' | 'anchors'> {
  /** Missing for a folder. */
  source?: Source
  /** Those that the report names already. */
  losses?: Loss[]
}

/** What will be imported. */
export interface Plan {
  folders: Folders
  finder: Finder
  /** All notes, each before those below it. */
  tree: Branch<Planned>[]
  /** The same by their paths. */
  notes: Map<string, Planned>
  /** Other files, by their paths. */
  files: Map<string, Source>
  /** The paragraphs that notes can quote, by `<path>^<id>`, and by their id alone if that is a UUID. */
  blocks: Map<string, { path: string; text: string }>
  /** The order of day and month, if the dates of the export show it. */
  order?: Order
  /** The notes of the first files, which need not be converted again, by their paths. */
  held: Map<string, Found>
  problems: Problem[]
}

/** A note while it is planned. */
interface Read extends Planned, Pick<Found, 'rank' | 'aliases' | 'typedDates' | 'blocks' | 'linksAreNames' | 'isUntitled'> {
  source: Source
  links: Link[]
  /** Those that have a line to themselves. */
  lines: Link[]
  losses: Loss[]
}

/** Bytes of the files whose notes stay in memory. */
const mostHeld = 32 << 20

/** Looks through all files. Throws the reason of `signal` when it aborts. */
export async function planFor(
  { sources, problems, hasRowNotes }: Opened & { hasRowNotes?: boolean },
  user: string,
  known: Known,
  deleted: Deleted,
  progress: (share: number) => void,
  signal?: AbortSignal,
): Promise<Plan> {
  const folders = new Folders(sources, hasRowNotes)
  const identities = new Identities(user, known, deleted)
  const held = new Map<string, Found>()
  const failures: Problem[] = []
  let [all, others, room] = [[] as Read[], [] as Source[], mostHeld]

  for (const [seen, source] of sources.entries()) {
    progress(seen / sources.length)
    if (source.isHidden || (await isCompanion(source, folders))) continue
    const before = all.length
    const isHeld = holdsNotes(source) && source.size <= room
    if (isHeld) room -= source.size
    try {
      for await (const found of holdsNotes(source) ? notesIn(source, folders) : []) {
        if (isHeld) held.set(found.path, found)
        all.push(readOf(found, source, identities))
        await pause(signal)
      }
    } catch (err) {
      const explanation = err instanceof LeftOut ? err.explanation : undefined
      failures.push({ path: source.path, why: all.length > before ? 'damaged' : whyOf(err), ...explanation })
    }
    await pause(signal)
    if (all.length === before) others.push(source)
  }

  const attached = attachedToOurs(all, folders)
  all = all.filter(({ source }) => !attached.has(source))
  others = [...new Set([...others, ...attached, ...sources.filter(isHiddenAsset)])]

  const finder = new Finder(new Set([...all.map(({ path }) => path), ...others.map(({ path }) => path)]))
  for (const { path, aliases } of all) for (const name of aliases ?? []) finder.alias(name, path)
  for (const { path, links } of all) for (const link of links) finder.learn(link, path)
  for (const note of all) [note.targets, note.listed] = [note.links, note.lines].map((links) => links.flatMap((link) => finder.find(link, note.path) ?? []))

  const linked = linkedFiles(all, others)
  const isPacked = (source?: Source): boolean => !!source && (linked.has(source.path) || isPacked(source.archive))
  const contents = await new Arrangement(all.filter(({ rank, source }) => rank === Rank.markdown && !isPacked(source)), finder, folders).read(sources.filter((source) => !isPacked(source)))
  // A table of contents that a note links to stays a note.
  const targets = new Set(all.flatMap(({ path, targets = [] }) => targets.filter((target) => target !== path)))
  const isDone = ({ path }: Source) => contents.used.has(path) && !targets.has(path)
  const isLeftOut = (file: Source) => file.isArchive || file.isHidden || isPacked(file) || isDone(file)
  const files = [...others, ...all.filter(({ path }) => linked.has(path)).map(({ source }) => source)].filter((file) => linked.has(file.path) || !isLeftOut(file))
  all = all.filter(({ source }) => !isPacked(source) && !isDone(source))

  const asNote = (folder: Placed): Planned => ({ ...folder, ...identities.ofFolder(folder.path) })
  const tree = arranged<Planned>([...all, ...contents.sections.map(asNote)], (folder) => asNote(contents.described(folder)), contents.wrappers)
  identities.leaveInTrash(tree.map(({ note }) => note))
  const orders = new Set(all.flatMap(({ typedDates = {} }) => Object.values(typedDates).flatMap((text) => orderOf(text) ?? [])))
  const plan: Plan = {
    folders,
    finder,
    tree,
    notes: new Map(tree.map(({ note }) => [note.path, note])),
    files: new Map(files.map((file) => [file.path, file])),
    blocks: blocksOf(all),
    order: orders.size === 1 ? [...orders][0] : undefined,
    held,
    problems: [...problems, ...failures, ...contents.problems].filter(({ path }) => !isPacked(folders.at(path.split(': ')[0]!))),
  }
  const failed = new Set(plan.problems.map(({ path }) => path))
  for (const { path } of files) if (failed.has(path)) plan.files.delete(path)
  plan.problems = [...plan.problems, ...all.flatMap((note) => problemsOf(note, plan)), ...leftOut([...plan.files.values()].filter(({ path }) => !linked.has(path)), sources, all, failed)]
  return plan
}

/** Whether a note may link to a hidden file, as to GitBook's `.gitbook/assets`. Hidden notes, the trash and files such as `.env` stay out. */
const isHiddenAsset = ({ path, isHidden }: Source) => !!isHidden && !nameOf(path).startsWith('.') && !/\.md$|(?:^|\/)(?:\.trash|logseq)\//i.test(path)

/** The files that notes of Noteworks link to. They stay files, whatever is in them and whatever they are called. */
function attachedToOurs(notes: Read[], folders: Folders): Set<Source> {
  const ours = notes.filter(({ rank }) => rank === Rank.ours)
  const sources = new Set(ours.map(({ source }) => source))
  const linked = ours.flatMap(({ path, links }) => links.flatMap(({ to }) => (/(?:^|\/)files\/[^/]+$/.test(to) && folders.at(resolved(folderOf(path), to))) || []))
  return new Set(linked.filter((source) => !sources.has(source)))
}

function readOf(found: Found, source: Source, identities: Identities): Read {
  const { path, key, title, rank, aliases, parent, position, isFolder, isNoTag, isIndex, isUntitled, anchors, blocks, typedDates, linksAreNames } = found
  const identity = identities.of(found)
  const losses = !identity.isKnown ? (found.losses ?? []) : identities.differs(found, identity.flatId) ? [{ why: 'differs' as const }] : []
  const all = [...(found.isExact ? exactLinksIn : linksIn)(found.body), ...linksInProperties(found)]
  const links = all.filter(({ address, byName }) => !address.startsWith('attachment:') && !(byName && found.isExact))
  const lines = links.length > 1 || isIndex ? listedIn(found.body) : []
  return { ...identity, source, path, key, title, rank, aliases, parent, position, isFolder, isNoTag, isIndex, isUntitled, anchors, blocks, typedDates, linksAreNames, links, lines, losses }
}

/** The files that notes link to. Among them are those that would be notes if no surer note linked to them. */
function linkedFiles(notes: Read[], others: Source[]): Set<string> {
  const ranks = new Map([...others.map(({ path }) => [path, -1] as const), ...notes.map(({ path, rank }) => [path, rank] as const)])
  const linked = new Set<string>()
  for (const { path, rank, targets = [], source } of [...notes].sort((a, b) => b.rank - a.rank)) {
    if (linked.has(path)) continue
    for (const target of targets) if (ranks.get(target)! < rank && target !== source.archive?.path) linked.add(target)
  }
  return linked
}

function blocksOf(notes: Read[]): Plan['blocks'] {
  const entries = notes.flatMap(({ path, blocks = {} }) => Object.entries(blocks).map(([id, text]) => [id.length === 36 ? `^${id}` : `${path}^${id}`, { path, text }] as const))
  return new Map(entries)
}

function problemsOf(note: Read, { finder, blocks, order }: Plan): Problem[] {
  const losses = note.losses.filter(({ why }) => !note.isKnown || why === 'differs')
  if (!note.isKnown) {
    const isDead = (link: Link) => needsTarget(link) && (link.to || !link.byName ? !finder.find(link, note.path) : !blocks.has(link.part) && !blocks.has(note.path + link.part))
    const dead = note.links.filter((link) => !link.isOptional && isDead(link))
    const isFile = ({ isPicture, to, byName }: Link) => isPicture && (!byName || /\.\w+$/.test(to))
    for (const what of new Set(dead.filter(isFile).map(({ to }) => to))) losses.push({ what, why: 'missing' })
    const names = dead.filter((link) => !isFile(link) && !(note.linksAreNames && link.byName && link.to)).map(({ to, text, address }) => (/^\w+:/.test(address) && text) || to || address)
    if (names.length) losses.push({ why: 'missing', cause: 'noTarget', detail: someOf(names) })
    const undecided = [note.typedDates?.createdAt, note.typedDates?.updatedAt].flatMap((text) => (text && !dateOf(text, order) ? text : []))
    if (undecided.length) losses.push({ why: 'partly', cause: 'date', detail: someOf(undecided) })
  }
  return losses.map(({ what, ...loss }) => ({ ...loss, path: placeOf(note, what) }))
}

/** Names the files that nothing links to. Of an export without any note, it says so once. */
function leftOut(files: Source[], sources: Source[], notes: Read[], failed: Set<string>): Problem[] {
  const exportOf = (source: Source): string => (source.archive ? exportOf(source.archive) : source.path.split('/')[0]!)
  const isExplained = new Set([...notes.map(({ source }) => source), ...sources.filter(({ path }) => failed.has(path)), ...files.filter(({ path }) => unknownKind(path))].map(exportOf))
  // Loose files may belong to the notes that were chosen with them.
  const isEmpty = (file: Source) => !isExplained.has(exportOf(file)) && (!notes.length || exportOf(file) !== file.path || /\.(?:json|xml)$/.test(file.path))
  const empty = [...new Set(files.filter(isEmpty).map(exportOf))].map((path): Problem => ({ path, why: 'unreadable', cause: 'noNotes' }))
  return [...empty, ...files.filter((file) => !isEmpty(file)).map(({ path }): Problem => unknownKind(path) ?? { path, why: 'notLinked' })]
}

/** The numbers for a preview. Folders are counted if they have a new note. */
export function countsOf({ tree, files }: Plan): { notes: number; known: number; folders: number; files: number } {
  const notes = tree.filter(({ note }) => !note.isFolder)
  const known = notes.filter(({ note }) => note.isKnown).length
  return { notes: notes.length - known, known, folders: wanted(tree, false).length - (notes.length - known), files: files.size }
}

/** Whether there are CSV files whose rows can become notes. */
export const hasTables = ({ tree }: Plan): boolean => tree.some(({ note }) => isPlainCsv(note.path))

/** The notes to write: the new ones, with the folders that they are in. */
export function wanted(tree: Branch<Planned>[], isFlat: boolean): Branch<Planned>[] {
  const needed = new Set<Branch<Planned>>()
  for (const branch of tree) {
    if (branch.note.isFolder || branch.note.isKnown) continue
    for (let at: Branch<Planned> | undefined = branch; at && !needed.has(at) && !at.note.isKnown; at = isFlat ? undefined : at.above) needed.add(at)
  }
  return tree.filter((branch) => needed.has(branch))
}
