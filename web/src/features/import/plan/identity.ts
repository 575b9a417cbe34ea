import { excerptOf } from '@/lib/markdown/plain'
import type { Found } from '../convert/note'
import { plainly } from '../read/paths'
import { idFor } from './id'
import type { Deleted, Known } from './existing'
import { datesOf, isTooLong } from '../convert/limits'

/**
 * A new note has one id in a tree and another one without. An import that was undone in one way can then be
 * repeated in the other. A note that is here already has its id in both.
 */
export interface Identity {
  flatId: string
  treeId: string
  isKnown: boolean
}

/** Gives each note of one import an id of its own, and the same one in every import. */
export class Identities {
  private readonly given = new Set<string>()
  private readonly timesSeen = new Map<string, number>()

  constructor(
    private readonly user: string,
    private readonly known: Known,
    private readonly deleted: Deleted,
  ) {}

  of(found: Found): Identity {
    const byPath = idFor(`${this.user} ${found.path}`)
    const wanted = found.key === undefined ? (this.byExport(found) ?? byPath) : this.byKey(found, byPath)
    const id = this.given.has(wanted) ? byPath : wanted
    this.given.add(id)
    return this.identityOf(id)
  }

  ofFolder(path: string): Identity {
    return this.identityOf(idFor(`${this.user} ${path}`))
  }

  /**
   * Gives other ids to the notes that are in the trash below one that this import does not bring back.
   * Each note comes before those below it.
   */
  leaveInTrash(notes: Identity[]): void {
    const coming = new Set<string>()
    const staysThere = (id: string) => {
      const parent = this.deleted.trashedParents.get(id)
      return !!parent && !coming.has(parent)
    }
    for (const note of notes) {
      while ([note.flatId, note.treeId].some(staysThere)) Object.assign(note, this.successorOf(note.flatId))
      coming.add(note.flatId).add(note.treeId)
    }
  }

  private successorOf(flatId: string): Identity {
    return this.identityOf(idFor(`${flatId} again`))
  }

  private identityOf(flatId: string): Identity {
    const treeId = idFor(`${flatId} in a tree`)
    const known = [flatId, treeId].find((id) => this.known.has(id))
    if (!known && [flatId, treeId].some((id) => this.deleted.ids.has(id))) return this.successorOf(flatId)
    return { flatId: known ?? flatId, treeId: known ?? treeId, isKnown: !!known }
  }

  /** Whether the note with this id begins with another text. Only the words before a link can tell. */
  differs(found: Found, id: string): boolean {
    const there = this.known.get(id)
    const whole = (found.properties ?? '') + found.body
    if (!there || id === found.id || isTooLong(whole)) return false
    return ![found.body, found.start ?? found.body, excerptOf(whole)].some((text) => beginsAlike(there.excerpt, text))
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

/** Only letters and digits count, because earlier versions wrote other marks. Links and files change the text. */
function beginsAlike(excerpt: string, body: string): boolean {
  const [there, found] = [excerpt, body].map((text) => text.slice(0, 200).split(/!?\[(?![ x]\])|\(\(|[<`^%@]/))
  const [a, b] = [plainly(there![0]!), plainly(found![0]!)]
  const isCut = found!.length > 1 || body.length > 190
  return isCut ? a.startsWith(b) || (b.startsWith(a) && (there!.length > 1 || excerpt.length > 190)) : a === b
}
