import type { Found } from './found'
import { idFor } from './id'
import type { Known } from './known'
import { datesOf, isTooLong } from './limits'

/** Gives each note of one import an id of its own, and the same one in every import. */
export class Identities {
  private readonly given = new Set<string>()
  private readonly timesSeen = new Map<string, number>()

  constructor(
    private readonly user: string,
    private readonly known: Known,
  ) {}

  idOf(found: Found): string {
    const byPath = idFor(`${this.user} ${found.path}`)
    const wanted = found.key === undefined ? (this.byExport(found) ?? byPath) : this.byKey(found, byPath)
    const id = this.given.has(wanted) ? byPath : wanted
    this.given.add(id)
    return id
  }

  /** Whether the note with this id begins with another text. Only the words before a link can tell. */
  differs(found: Found, id: string): boolean {
    const there = this.known.get(id)
    return !!there && id !== found.id && beginningOf(there.excerpt) !== beginningOf(found.body) && !isTooLong(found.body)
  }

  private byExport({ id }: Found): string | undefined {
    return id === undefined || this.known.has(id) ? id : idFor(`${this.user} ${id}`)
  }

  /** Workspaces also hold such notes with ids made of their paths. The date tells whether it is this one. */
  private byKey(found: Found, byPath: string): string {
    const key = idFor(`${this.user} ${found.key}`)
    const times = (this.timesSeen.get(key) ?? 0) + 1
    this.timesSeen.set(key, times)
    const there = this.known.get(byPath)
    if (!there) return idFor(`${key} ${times}`)
    const stated = found.createdAt ?? found.updatedAt
    const isUndated = !stated || stated.getTime() > Date.now()
    return isUndated || Date.parse(there.createdAt) === datesOf(found).createdAt.getTime() ? byPath : idFor(`${key} ${times}`)
  }
}

const beginningOf = (text: string) => text.slice(0, 200).split(/!?\[(?![ x]\])/)[0]!.slice(0, 190).trim()
