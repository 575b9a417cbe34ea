// Arranges the pages of handbooks as their tables of contents say.
import { hasScheme } from './addresses'
import type { Finder } from './linkTargets'
import { type Folders, tryRead } from '../read/folders'
import { handbookIn, handbookMarkdown, titleOfName } from '../convert/formats/handbook'
import {
  categoryIn,
  type Contents,
  docusaurusContents,
  type Entry,
  listedContents,
  mkDocsContents,
} from '../convert/formats/navigation'
import type { Found } from '../convert/note'
import { around, folderOf, nameOf, plainly, resolved, stemOf } from '../read/paths'
import { type Problem, someOf } from '../report/problem'
import type { Source } from '../read/source'
import { ownersOf, type Placed } from './tree'

type Page = Placed & Pick<Found, 'isUntitled'>

const readers: [RegExp, (text: string) => Contents][] = [
  [/^SUMMARY\.md$/, (text) => listedContents(text.replace(/^\s*# .*/, ''))],
  [/^_Sidebar\.md$/, (text) => listedContents(handbookMarkdown(text, 'GitHub'))],
  [/^mkdocs\.ya?ml$/, mkDocsContents],
  [/^sidebars\.(?:js|ts|json)$/, docusaurusContents],
]

/** A table of contents while it is read. */
interface List {
  path: string
  /** The folder of its pages. */
  root: string
  /** The paths of all its pages. */
  listed: Set<string>
  /** The entries that lead to no page. */
  lost: Entry[]
}

/** Sets the parents, positions and missing titles of pages, and knows what else the tables of contents give. */
export class Arrangement {
  /** Sections that have no page. They become notes as folders do. */
  readonly sections: Placed[] = []
  /** Folders that only hold all pages of a handbook, such as `docs`. */
  readonly wrappers = new Set<string>()
  /** The files that say nothing but what the tree now shows. */
  readonly used = new Set<string>()
  readonly problems: Problem[] = []
  private readonly pages: Map<string, Page>
  private readonly owners: Map<string, Page>
  private readonly ofFolders = new Map<string, Partial<Placed>>()
  private readonly placed = new Set<string>()

  constructor(
    pages: Page[],
    private readonly finder: Finder,
    private readonly folders: Folders,
  ) {
    this.pages = new Map(pages.map((page) => [page.path, page]))
    this.owners = ownersOf(pages)
  }

  async read(sources: Source[]): Promise<this> {
    for (const source of sources) {
      if (/^_category_\.(?:json|ya?ml)$/.test(nameOf(source.path))) await this.readCategory(source)
      if (stemOf(source.path) === 'docusaurus.config') this.used.add(source.path)
      if (nameOf(source.path) === '.order') await this.readOrder(source)
    }
    for (const source of sources) {
      const [, read] = readers.find(([name]) => name.test(nameOf(source.path))) ?? []
      // A note of Noteworks may have such a title.
      if (read && (!source.path.endsWith('.md') || this.pages.has(source.path))) await this.readContents(source, read)
    }
    return this
  }

  /** A folder with the title and position that its handbook gives it. */
  described(folder: Placed): Placed {
    const handbook = handbookIn(around(folder.path), this.folders)
    return { ...folder, title: handbook ? titleOfName(folder.title, handbook) : folder.title, ...this.ofFolders.get(folder.path) }
  }

  private async readCategory(source: Source): Promise<void> {
    const { title, position } = (await tryRead(source, categoryIn)) ?? {}
    const [folder, owner] = [folderOf(source.path), this.owners.get(folderOf(source.path))]
    this.ofFolders.set(folder, { position, ...(title ? { title } : {}) })
    if (owner) Object.assign(owner, { position: position ?? owner.position, title: (owner.isUntitled && title) || owner.title })
    this.used.add(source.path)
  }

  /** Azure DevOps lists the pages of each folder. */
  private async readOrder(source: Source): Promise<void> {
    for (const [position, name] of ((await tryRead(source, (text) => text.split('\n'))) ?? []).entries()) {
      const page = this.pages.get(`${folderOf(source.path)}${name.trim()}.md`)
      if (page) page.position = position
    }
  }

  private async readContents(source: Source, read: (text: string) => Contents): Promise<void> {
    const { path } = source
    const contents = await tryRead(source, read)
    const root = await this.rootOf(path, contents)
    if (root !== folderOf(path) || this.folders.at(`${around(root)}.gitbook.yaml`)) this.wrappers.add(root)
    if (!contents) {
      if (!this.pages.has(path)) this.used.add(path)
      return void this.problems.push({ path, why: 'partly', cause: 'contents' })
    }
    const lost: Entry[] = []
    const before = this.placed.size
    this.place(contents.entries, root, { path, root, lost, listed: new Set(this.pagesIn(contents.entries, root)) })
    const isNote = this.pages.has(path)
    if (!isNote || (this.placed.size > before && !lost.length && !contents.hasText)) this.used.add(path)
    if (!isNote && lost.length) this.problems.push({ path, why: 'missing', cause: 'noTarget', detail: someOf(lost.map(({ link, title }) => link?.address ?? title)) })
  }

  /** The folder of the pages that a table of contents names. */
  private async rootOf(path: string, contents?: Contents): Promise<string> {
    const folder = folderOf(path)
    const config = nameOf(path).startsWith('sidebars.') && this.folders.beside(path).find((other) => stemOf(other.path) === 'docusaurus.config')
    const named = config && (await tryRead(config, (text) => /\bdocs: *\{[^{}]*?\bpath: *['"]([^'"]+)/.exec(text)?.[1]))
    const pages = resolved(folder, contents?.pages ?? (nameOf(path).startsWith('sidebars.') ? named || 'docs' : ''))
    return pages && `${pages}/`
  }

  private pageOf({ link }: Entry, root: string): Page | undefined {
    return link?.to && !hasScheme(link.address) ? this.pages.get(this.finder.find(link, `${root}_`) ?? '') : undefined
  }

  private pagesIn(entries: Entry[], root: string): string[] {
    return entries.flatMap((entry) => [this.pageOf(entry, root)?.path ?? [], this.pagesIn(entry.below, root)].flat())
  }

  /** A page that is listed twice stays at its first place. */
  private place(entries: Entry[], parent: string, list: List): void {
    for (const entry of entries) {
      const { title, below } = entry
      // A section may begin with its own page.
      const first = !entry.link && below[0] && !below[0].below.length ? this.pageOf(below[0], list.root) : undefined
      const isOwn = first && (plainly(first.title) === plainly(title) || (first.isIndex && first.isUntitled))
      const page = this.pageOf(entry, list.root) ?? (isOwn ? first : undefined)
      const note = page ?? this.sectionFor(entry, list)
      if (!page && (entry.link || (!note && !entry.folder && !below.length))) list.lost.push(entry)
      if (note && !this.placed.has(note.path)) {
        Object.assign(note, { parent, position: this.placed.size, title: (page?.isUntitled && title) || note.title })
        this.placed.add(note.path)
      }
      this.place(below, note?.path ?? parent, list)
    }
  }

  /** A section stands for the folder of its pages if it can, so that it also gets those that are not listed. */
  private sectionFor(entry: Entry, { path, root, listed }: List): Placed | undefined {
    const pages = this.pagesIn([entry], root).filter((page) => !this.placed.has(page))
    const given = entry.folder === undefined ? undefined : `${resolved(root, entry.folder)}/`
    if (!entry.title || (!pages.length && !given)) return undefined
    const foldersAround = (place: string): string[] => (place.length > root.length ? [place, ...foldersAround(around(place))] : [])
    const candidates = foldersAround(folderOf(pages[0] ?? ''))
    const isNamed = (folder: string) => plainly(nameOf(folder.slice(0, -1))) === plainly(entry.title)
    const own = entry.below.flatMap((one) => this.pageOf(one, root)?.path ?? [])
    const folder = given ?? candidates.filter(isNamed).at(-1) ?? candidates.find((one) => (own.length ? own : pages).every((page) => page.startsWith(one)))
    const owner = this.owners.get(folder ?? '')
    if (folder && owner && (given || isNamed(folder)) && !listed.has(owner.path) && !this.placed.has(owner.path)) return owner
    const isFree = folder && folder !== root && !owner && !this.placed.has(folder)
    // The path gives the note its id, so it is made of the title, and not of a number that new sections would change.
    let place = isFree ? folder : `${path}/${entry.title.replaceAll('/', ' ')}/`
    while (this.placed.has(place)) place = `${place.slice(0, -1)}+/`
    const section = { path: place, title: entry.title, isFolder: true }
    this.sections.push(section)
    return section
  }
}
