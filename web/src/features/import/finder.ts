import { aliasesFor, hasScheme } from './addresses'
import { folderOf, nameOf } from './found'
import type { Link } from './links'

const loosely = (path: string) => path.normalize('NFC').toLowerCase().replace(/\s/g, ' ')

/** Finds what a link leads to. People spell capitals and accents in links as they like. */
export class Finder {
  private readonly exact = new Index((path) => path.normalize('NFC'))
  private readonly loose = new Index(loosely)
  private readonly aliases = new Map<string, string[]>()

  constructor(paths: Iterable<string>) {
    for (const path of paths) for (const index of [this.exact, this.loose]) index.add(path)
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
    return byAlias() ?? this.exact.endingIn(end) ?? this.loose.endingIn(end) ?? (byName || to.startsWith('/') ? undefined : this.loose.onlyOneNamed(nameOf(end)))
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
      // `Plan` means a note anywhere before `Plan.pdf` beside the link.
      if (!this.byPath.has(key) && (key === whole || /\.md$/i.test(path))) this.byPath.set(key, path)
      const others = this.byName.get(nameOf(key))
      if (others) others.push({ key, path })
      else this.byName.set(nameOf(key), [{ key, path }])
    }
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

function resolved(folder: string, to: string): string {
  const parts: string[] = []
  for (const part of (folder + to).split('/')) {
    if (part === '..') parts.pop()
    else if (part && part !== '.') parts.push(part)
  }
  return parts.join('/')
}
