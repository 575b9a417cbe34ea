import { aliasesFor, hasScheme } from './addresses'
import { isIndex, withoutNumber } from '../convert/formats/handbook'
import { endingOf, folderOf, nameOf, resolved } from '../read/paths'
import type { Link } from '../convert/links'

const loosely = (path: string) => path.normalize('NFC').toLowerCase().replace(/\s/g, ' ')

/** Finds what a link leads to. People spell capitals and accents in links as they like. */
export class Finder {
  private readonly exact = new Index((path) => path.normalize('NFC'))
  private readonly loose = new Index(loosely)
  private readonly aliases = new Map<string, string[]>()

  constructor(paths: Iterable<string>) {
    const all = [...paths]
    for (const index of [this.exact, this.loose]) {
      for (const path of all) index.add(path)
      for (const path of all) if (isIndex(path) && /\.(?:mdx?|html)$/.test(path)) index.addAs(folderOf(path).slice(0, -1), path)
    }
  }

  /** Gives a note another name. */
  alias(name: string, path: string): void {
    const others = this.aliases.get(loosely(name))
    if (!others) this.aliases.set(loosely(name), [path])
    else if (others.at(-1) !== path) others.push(path)
  }

  /** If a link is found only by its text, others with its address lead to the same note. */
  learn(link: Link, from: string): void {
    const [id, byText] = link.byName ? [] : aliasesFor(link)
    const path = byText && !this.aliases.has(loosely(id!)) && this.named(byText, from)
    if (path) this.alias(id!, path)
  }

  /** `from` is the path of the note with the link. */
  find(link: Link, from: string): string | undefined {
    const { to, byName, address } = link
    const byAlias = () => aliasesFor(link).reduce<string | undefined>((path, name) => path ?? this.named(name, from, byName), undefined)
    if (!byName && hasScheme(address)) return byAlias()
    if (!to) return from
    // Pages add a query to the paths of pictures, and Google Keep names them with another ending.
    const bare = to.replace(/\?.*/, '')
    const spellings = new Set([to, bare, bare.replace(/\.jpeg$/i, '.jpg'), bare.replace(/\.jpg$/i, '.jpeg')])
    for (const spelling of spellings) {
      const path = this.near(spelling, byName, from)
      if (path) return path
    }
    const end = resolved('', to)
    const path = byAlias() ?? this.exact.endingIn(end) ?? this.loose.endingIn(end)
    return path ?? (byName ? undefined : (this.onSite(bare, from) ?? (to.startsWith('/') ? undefined : this.loose.onlyOneNamed(nameOf(end)))))
  }

  /** Handbooks also link to the addresses that pages have on their site: without the ending, with a language, or by a slug. */
  private onSite(to: string, from: string): string | undefined {
    const page = to.replace(/^@site|^\/[a-z]{2}(?:-[a-z]{2})?(?=\/.)|(?:\/index)?\.(?:html|mdx?)$|\/_?index$/gi, '')
    const end = resolved('', page)
    const path = page === to || !end ? undefined : (this.near(page, false, from) ?? this.loose.endingIn(end))
    return path ?? (endingOf(page) && page === to ? undefined : this.named(`slug:${withoutNumber(nameOf(end))}`, from))
  }

  private near(to: string, byName: boolean | undefined, from: string): string | undefined {
    const beside = resolved(folderOf(from), to)
    const fromTop = resolved(from.slice(0, from.indexOf('/') + 1), to)
    // As in Obsidian, a name means the file in the outermost folder before the one beside the note.
    for (const place of byName || to.startsWith('/') ? [fromTop, beside, to] : [beside, fromTop, to]) {
      const path = this.exact.at(place) ?? this.loose.at(place)
      if (path) return path
    }
    return undefined
  }

  /** Of several notes, a name means the only one in the same folder. If `anyOne`, it means the first otherwise. */
  private named(name: string, from: string, anyOne = false): string | undefined {
    const all = this.aliases.get(loosely(name)) ?? []
    const near = all.length > 1 ? all.filter((path) => folderOf(path) === folderOf(from)) : all
    return near.length === 1 ? near[0] : anyOne ? all[0] : undefined
  }
}

/** Paths in one spelling, with and without their endings. */
class Index {
  private readonly byPath = new Map<string, string>()
  private readonly byName = new Map<string, { key: string; path: string }[]>()

  constructor(private readonly spelled: (path: string) => string) {}

  add(path: string): void {
    const whole = this.spelled(path)
    for (const key of new Set([whole, whole.replace(/\.[a-z0-9]+$/i, '')])) {
      // `Plan` means a note anywhere before `Plan.pdf` beside the link, and `Plan.md` means itself before `Plan.md.md`.
      const other = this.byPath.get(key)
      const wins = key === whole ? !other || this.spelled(other) !== whole : !other && /\.(?:mdx?|markdown)$/i.test(path)
      if (wins) this.byPath.set(key, path)
      this.name(key, path)
    }
  }

  /** Lets another path lead to a file, unless it leads to one already. */
  addAs(other: string, path: string): void {
    const key = this.spelled(other)
    if (this.byPath.has(key)) return
    this.byPath.set(key, path)
    this.name(key, path)
  }

  private name(key: string, path: string): void {
    const others = this.byName.get(nameOf(key))
    if (others) others.push({ key, path })
    else this.byName.set(nameOf(key), [{ key, path }])
  }

  at(path: string): string | undefined {
    return this.byPath.get(this.spelled(path))
  }

  endingIn(end: string): string | undefined {
    const wanted = `/${this.spelled(end)}`
    return this.byName.get(nameOf(wanted))?.find(({ key }) => `/${key}`.endsWith(wanted))?.path
  }

  onlyOneNamed(name: string): string | undefined {
    return this.byName.get(this.spelled(name))?.length === 1 ? this.endingIn(name) : undefined
  }
}
