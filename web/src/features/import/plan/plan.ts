import { dateOf, type Order, orderOf } from '../convert/dates'
import { exactLinksIn } from '../convert/exportedLinks'
import { isTooLong } from '../convert/limits'
import { type Link, linksIn, listedIn } from '../convert/links'
import { type Found, type Loss, placeOf, Rank, paragraphs } from '../convert/note'
import { holdsNotes, isCompanion, isPlainCsv, notesIn } from '../convert/notes'
import { linksInProperties } from '../convert/properties'
import { Folders, type Reading } from '../read/folders'
import { folderOf, nameOf, resolved } from '../read/paths'
import { pause } from '../read/pause'
import type { Opened, Source } from '../read/source'
import { unknownKind } from '../read/unsupported'
import { LeftOut, type Problem, someOf, whyOf } from '../report/problem'
import { needsTarget } from './addresses'
import { Arrangement } from './contents'
import { digestOf } from './id'
import { startsOf } from './legacyIds'
import { Finder } from './linkTargets'
import { arranged, type Branch, type Placed } from './tree'

type Traits = Pick<
  Found,
  'id' | 'key' | 'anchors' | 'createdAt' | 'updatedAt' | 'isTable' | 'isDraft' | 'hiddenComments' | 'isForComments'
>

/** A note of the export, wherever it will go. Its text is read again when it is sent. */
export interface Planned extends Placed, Traits {
  /** Missing for a folder. */
  source?: Source
  /** Of its content in the export. A folder has none. */
  digest?: string
  /** How its excerpt may begin, and the front matter of a row. They identify the notes that 0.7.0 has imported. */
  starts?: string[]
  properties?: string
  /** It may get files. */
  hasFiles?: boolean
  /** What the report says if it is imported. */
  problems?: Problem[]
}

/** What the files hold. */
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
  /** Of the files that cannot be read as they are. */
  problems: Problem[]
  unusedFiles: Problem[]
}

/** A note while it is planned. */
interface Read
  extends Planned, Pick<Found, 'rank' | 'aliases' | 'typedDates' | 'blocks' | 'linksAreNames' | 'isUntitled'> {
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
  { sources, problems }: Opened,
  reading: Reading,
  progress: (share: number) => void,
  signal?: AbortSignal,
): Promise<Plan> {
  const folders = new Folders(sources, reading)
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
        all.push(readOf(found, source))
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
  for (const note of all)
    [note.targets, note.listed] = [note.links, note.lines].map((links) =>
      links.flatMap((link) => finder.find(link, note.path) ?? []),
    )

  const linked = linkedFiles(all, others)
  markLinksToUnpublished(all, linked)
  const isPacked = (source?: Source): boolean => !!source && (linked.has(source.path) || isPacked(source.archive))
  const contents = await new Arrangement(
    all.filter(({ rank, source }) => rank === Rank.markdown && !isPacked(source)),
    finder,
    folders,
  ).read(sources.filter((source) => !isPacked(source)))
  // A table of contents that a note links to stays a note.
  const targets = new Set(all.flatMap(({ path, targets = [] }) => targets.filter((target) => target !== path)))
  const isDone = ({ path }: Source) => contents.used.has(path) && !targets.has(path)
  const isLeftOut = (file: Source) => file.isArchive || file.isHidden || isPacked(file) || isDone(file)
  const files = [...others, ...all.filter(({ path }) => linked.has(path)).map(({ source }) => source)].filter(
    (file) => linked.has(file.path) || !isLeftOut(file),
  )
  all = all.filter(({ source }) => !isPacked(source) && !isDone(source))

  const described = (folder: Placed) => contents.described(folder)
  const tree = arranged<Planned>([...all, ...contents.sections], described, contents.wrappers)
  const orders = new Set(
    all.flatMap(({ typedDates = {} }) => Object.values(typedDates).flatMap((text) => orderOf(text) ?? [])),
  )
  const plan: Plan = {
    folders,
    finder,
    tree,
    notes: new Map(tree.map(({ note }) => [note.path, note])),
    files: new Map(files.map((file) => [file.path, file])),
    blocks: blocksOf(all),
    order: orders.size === 1 ? [...orders][0] : undefined,
    held,
    unusedFiles: [],
    problems: [...problems, ...failures, ...contents.problems].filter(
      ({ path }) => !isPacked(folders.at(path.split(': ')[0]!)),
    ),
  }
  const failed = new Set(plan.problems.map(({ path }) => path))
  for (const { path } of files) if (failed.has(path)) plan.files.delete(path)
  for (const note of all) {
    note.problems = problemsOf(note, plan)
    note.hasFiles ||= note.targets!.some((path) => plan.files.has(path))
  }
  plan.problems.push(...guessedEncodings(all, folders))
  plan.unusedFiles = leftOut(
    [...plan.files.values()].filter(({ path }) => !linked.has(path)),
    sources,
    all,
    failed,
  )
  return plan
}

/**
 * Whether a note may link to a hidden file, as to GitBook's `.gitbook/assets`. Hidden notes, the trash and files such
 * as `.env` stay out.
 */
const isHiddenAsset = ({ path, isHidden }: Source) =>
  !!isHidden && !nameOf(path).startsWith('.') && !/\.md$|(?:^|\/)(?:\.trash|logseq)\//i.test(path)

/** The files that notes of Noteworks link to. They stay files, whatever is in them and whatever they are called. */
function attachedToOurs(notes: Read[], folders: Folders): Set<Source> {
  const ours = notes.filter(({ rank }) => rank === Rank.ours)
  const sources = new Set(ours.map(({ source }) => source))
  const linked = ours.flatMap(({ path, links }) =>
    links.flatMap(({ to }) => (/(?:^|\/)files\/[^/]+$/.test(to) && folders.at(resolved(folderOf(path), to))) || []),
  )
  return new Set(linked.filter((source) => !sources.has(source)))
}

/** Keeps what planning needs of a note, and not its text. */
function readOf(found: Found, source: Source): Read {
  const { body, properties = '', cells, attachments = [], losses = [] } = found
  const { id, path, key, title, rank, aliases, parent, position, anchors, blocks, linksAreNames } = found
  const { isFolder, isTable, isNoTag, isIndex, isUntitled, isDraft, hiddenComments, isForComments } = found
  const { createdAt, updatedAt, typedDates } = found
  const all = [...(found.isExact ? exactLinksIn : linksIn)(body), ...linksInProperties(found)]
  const links = all.filter(({ address, byName }) => !address.startsWith('attachment:') && !(byName && found.isExact))
  return {
    ...{ source, id, path, key, title, rank, aliases, parent, position, anchors, blocks, linksAreNames },
    ...{ isFolder, isTable, isNoTag, isIndex, isUntitled, isDraft, hiddenComments, isForComments },
    ...{ createdAt, updatedAt, typedDates, links, losses },
    lines: links.length > 1 || isIndex ? listedIn(body) : [],
    digest: isFolder ? undefined : digestOf(cells ?? properties + withHiddenComments(found)),
    starts: startsOf(found),
    properties: key === undefined ? undefined : properties,
    hasFiles: attachments.length > 0 || losses.length > 0 || isTooLong(properties + body),
  }
}

/** The text as 0.8.0 imported it. Ids are derived from it. */
const withHiddenComments = ({ body, hiddenComments }: Found) =>
  hiddenComments ? paragraphs(body, `<details><summary>Comments</summary>\n\n${hiddenComments}\n\n</details>`) : body

/** An encoding that the person chose is named only if it does not fit. */
function guessedEncodings(notes: Read[], { notUnicode, reading }: Folders): Problem[] {
  return [...new Set(notes.map(({ source }) => source))].flatMap((source): Problem[] => {
    const { assumed, hasInvalid } = notUnicode.get(source) ?? {}
    if (!assumed || (reading.encoding && !hasInvalid)) return []
    return [
      { path: source.path, why: 'partly', cause: reading.encoding ? 'wrongEncoding' : 'encoding', detail: assumed },
    ]
  })
}

/** The files that notes link to. Among them are those that would be notes if no surer note linked to them. */
function linkedFiles(notes: Read[], others: Source[]): Set<string> {
  const ranks = new Map([
    ...others.map(({ path }) => [path, -1] as const),
    ...notes.map(({ path, rank }) => [path, rank] as const),
  ])
  const linked = new Set<string>()
  for (const { path, rank, targets = [], source } of [...notes].sort((a, b) => b.rank - a.rank)) {
    if (linked.has(path)) continue
    for (const target of targets) if (ranks.get(target)! < rank && target !== source.archive?.path) linked.add(target)
  }
  return linked
}

/** A note that links to a file with unpublished text is a draft, because visitors could download that file. */
function markLinksToUnpublished(notes: Read[], files: Set<string>): void {
  const unpublished = notes.filter(
    ({ path, isDraft, hiddenComments }) => files.has(path) && (isDraft || hiddenComments),
  )
  const paths = new Set(unpublished.map(({ path }) => path))
  for (const note of notes) note.isDraft ||= note.targets?.some((path) => paths.has(path))
}

function blocksOf(notes: Read[]): Plan['blocks'] {
  const entries = notes.flatMap(({ path, blocks = {} }) =>
    Object.entries(blocks).map(
      ([id, text]) => [id.length === 36 ? `^${id}` : `${path}^${id}`, { path, text }] as const,
    ),
  )
  return new Map(entries)
}

function problemsOf(note: Read, { finder, blocks, order }: Plan): Problem[] {
  const losses = [...note.losses]
  const hasTarget = (link: Link) =>
    link.to || !link.byName ? finder.find(link, note.path) : blocks.has(link.part) || blocks.has(note.path + link.part)
  const dead = note.links.filter((link) => !link.isOptional && needsTarget(link) && !hasTarget(link))
  const isFile = ({ isPicture, to, byName }: Link) => isPicture && (!byName || /\.\w+$/.test(to))
  for (const what of new Set(dead.filter(isFile).map(({ to }) => to))) losses.push({ what, why: 'missing' })
  const names = dead
    .filter((link) => !isFile(link) && !(note.linksAreNames && link.byName && link.to))
    .map(({ to, text, address }) => (/^\w+:/.test(address) && text) || to || address)
  if (names.length) losses.push({ why: 'missing', cause: 'noTarget', detail: someOf(names) })
  const typed = [note.typedDates?.createdAt, note.typedDates?.updatedAt]
  const undecided = typed.flatMap((text) => (text && !dateOf(text, order) ? text : []))
  if (undecided.length) losses.push({ why: 'partly', cause: 'date', detail: someOf(undecided) })
  return losses.map(({ what, ...loss }) => ({ ...loss, path: placeOf(note, what) }))
}

/** Names the files that nothing links to. Of an export without any note, it says so once. */
function leftOut(files: Source[], sources: Source[], notes: Read[], failed: Set<string>): Problem[] {
  const exportOf = (source: Source): string => (source.archive ? exportOf(source.archive) : source.path.split('/')[0]!)
  const isExplained = new Set(
    [
      ...notes.map(({ source }) => source),
      ...sources.filter(({ path }) => failed.has(path)),
      ...files.filter(({ path }) => unknownKind(path)),
    ].map(exportOf),
  )
  // Loose files may belong to the notes that were chosen with them.
  const isEmpty = (file: Source) =>
    !isExplained.has(exportOf(file)) &&
    (!notes.length || exportOf(file) !== file.path || /\.(?:json|xml)$/.test(file.path))
  const empty = [...new Set(files.filter(isEmpty).map(exportOf))].map((path): Problem => ({
    path,
    why: 'unreadable',
    cause: 'noNotes',
  }))
  return [
    ...empty,
    ...files
      .filter((file) => !isEmpty(file))
      .map(({ path }): Problem => unknownKind(path) ?? { path, why: 'notLinked' }),
  ]
}

/** Whether there are CSV files whose rows can become notes. */
export const hasTables = ({ tree }: Plan): boolean => tree.some(({ note }) => isPlainCsv(note.path))
