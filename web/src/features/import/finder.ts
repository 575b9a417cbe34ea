import { folderOf, nameOf } from './found'

/** Finds what a link leads to. People spell capitals and accents in links as they like. */
export class Finder {
  private readonly exact = new Index((path) => path.normalize('NFC'))
  private readonly loose = new Index((path) => path.normalize('NFC').toLowerCase())

  /** `aliases` are other names of notes, with their paths. */
  constructor(paths: Iterable<string>, aliases: Iterable<[string, string]> = []) {
    for (const path of paths) for (const index of [this.exact, this.loose]) index.add(path)
    for (const [name, path] of aliases) this.loose.alias(name, path)
  }

  /** `from` is the path of the note with the link. */
  find(to: string, byName: boolean, from: string): string | undefined {
    const beside = resolved(folderOf(from), to)
    const fromTop = resolved(from.slice(0, from.indexOf('/') + 1), to)
    // As in Obsidian, a name means the file in the outermost folder before the one beside the note.
    for (const place of byName ? [fromTop, beside, to] : [beside, fromTop, to]) {
      const path = this.exact.at(place) ?? this.loose.at(place)
      if (path) return path
    }
    const end = resolved('', to)
    return this.exact.endingIn(end) ?? this.loose.endingIn(end) ?? (byName ? undefined : this.loose.onlyOneNamed(nameOf(end)))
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

  alias(name: string, path: string): void {
    if (!this.at(name)) this.byPath.set(this.spelled(name), path)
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
