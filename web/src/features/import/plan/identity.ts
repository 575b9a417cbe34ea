// Finds the notes that earlier imports have made of the notes of an export, and gives ids to the others.
import type { Existing } from './existing'
import { contentFor, familyFor, formatId, lastAttempt, type NoteId, parseId } from './id'
import { beginsOtherwise, type LegacyNote, legacyNotesOf } from './legacyIds'
import type { Planned } from './plan'

/** The note of the workspace that stands for one of the export. */
export interface Match {
  id: string
  /** An import at this place has made it, or one of 0.7.0 at any place, or the export was made of it. */
  origin: 'import' | 'legacy' | 'export'
  isDeleted: boolean
  /** The export has another text now. */
  differs?: boolean
}

interface Imported extends NoteId {
  id: string
  isDeleted: boolean
}

/** The notes of the export that have one name, and those of the workspace that were made of that name. */
interface Family {
  id: string
  notes: Planned[]
  imported: Imported[]
  legacy: LegacyNote[]
}

export class Identities {
  readonly matches = new Map<Planned, Match>()
  /** The parts of the ids that notes get if they are created. */
  private readonly unused = new Map<Planned, Pick<NoteId, 'family' | 'content'>>()
  private attempt = 0
  /** An import of 0.7.0 went to this place, so its deleted notes were deleted from here. */
  private hasLegacy = false

  private constructor(private readonly existing: Existing) {}

  /** `place` is the id of the chosen note; undefined for the top. */
  static async of(notes: Planned[], existing: Existing, place: string | undefined): Promise<Identities> {
    const identities = new Identities(existing)
    const families = identities.familiesOf(notes, place)
    identities.hasLegacy = families.some(({ legacy }) => legacy.some(({ id }) => existing.isBelow(id, place)))
    identities.attempt = identities.attemptOf(families.flatMap(({ imported }) => imported))
    for (const family of families) await identities.match(family)
    return identities
  }

  newId(note: Planned, isDirect: boolean): string {
    return formatId({ ...this.unused.get(note)!, isDirect, attempt: this.attempt })
  }

  private familiesOf(notes: Planned[], place = 'the top'): Family[] {
    const { existing } = this
    const seen = new Set<string>()
    const named = notes.flatMap((note) => {
      // A second file with the same id is a copy, and a note of its own.
      const id = note.id !== undefined && !seen.has(note.id) ? note.id : undefined
      if (id) seen.add(id)
      if (!id || !existing.notes.has(id)) return { note, id }
      this.matches.set(note, { id, origin: 'export', isDeleted: false })
      return []
    })
    const own = [...existing.notes.values()].filter(({ createdBy }) => createdBy.id === existing.user)
    const ids = [...own.map(({ id }) => id), ...existing.deleted]
    const parsed = ids.map((id) => ({ ...parseId(id), id, isDeleted: existing.deleted.has(id) }))
    const imported = grouped(parsed, ({ family }) => family)
    const groups = grouped(named, ({ note, id }) =>
      familyFor(`${existing.user} ${place} ${note.key ?? id ?? note.path}`),
    )
    return [...groups].map(([id, group]) => ({
      id,
      notes: group.map(({ note }) => note),
      imported: imported.get(id) ?? [],
      legacy: legacyNotesOf(
        group.map(({ note, id }) => ({ ...note, id })),
        existing,
      ),
    }))
  }

  /** An import continues the last attempt while a note of that is left. Otherwise it begins anew. */
  private attemptOf(imported: Imported[]): number {
    const last = (some: Imported[]) => some.reduce((most, { attempt }) => Math.max(most, attempt), -1)
    const left = imported.filter(({ isDeleted }) => !isDeleted)
    if (left.length) return last(left)
    return this.hasLegacy ? Math.max(last(imported), 0) : Math.min(last(imported) + 1, lastAttempt)
  }

  /** Notes with equal content come first, so that rows with one title find theirs in any order. */
  private async match(family: Family): Promise<void> {
    const changed = this.matchEqual(family).filter((one) => this.counts(one))
    const unmatched = () => family.notes.filter((note) => !this.matches.has(note))
    const others: Match[] = [
      ...changed.map(({ id, isDeleted }): Match => ({ id, origin: 'import', isDeleted, differs: true })),
      ...family.legacy.map((one): Match => ({ ...one, origin: 'legacy' })),
    ]
    const left = await this.matchSimilarRows(unmatched(), others)
    const present = left.filter(({ isDeleted }) => !isDeleted)
    const deleted = left.filter(({ isDeleted, origin }) => isDeleted && (origin === 'import' || this.hasLegacy))
    const candidates = [...present, ...deleted]
    for (const [at, note] of unmatched().slice(0, candidates.length).entries()) this.pair(note, candidates[at]!)
  }

  /** A note that was deleted in an earlier attempt is imported again. */
  private counts({ isDeleted, attempt }: Imported): boolean {
    return !isDeleted || attempt === this.attempt
  }

  /** Returns the imported notes whose content the export does not have. */
  private matchEqual({ id: family, notes, imported }: Family): Imported[] {
    const left = grouped(imported, ({ content }) => content)
    for (const [digest, equal] of grouped(notes, ({ digest = '' }) => digest)) {
      const [found, unused]: [Imported[], string[]] = [[], []]
      for (let copy = 0; unused.length < equal.length; copy++) {
        const content = contentFor(family, digest, copy)
        if (!left.has(content)) unused.push(content)
        found.push(...(left.get(content) ?? []).filter((one) => this.counts(one)))
        left.delete(content)
      }
      found.sort((a, b) => Number(a.isDeleted) - Number(b.isDeleted))
      for (const [at, note] of equal.entries()) {
        const one = found[at]
        if (one) this.matches.set(note, { id: one.id, origin: 'import', isDeleted: one.isDeleted })
        // Notes without a match take the first ones, so that a later search finds no gap before them.
        this.unused.set(note, { family, content: unused.at(at - Math.min(found.length, equal.length))! })
      }
    }
    return [...left.values()].flat()
  }

  /** Gives each existing row to the row of the export that has most of its values. Returns those that are left. */
  private async matchSimilarRows(unmatched: Planned[], existing: Match[]): Promise<Match[]> {
    const isClear = unmatched.length === 1 && existing.length === 1
    if (isClear || !unmatched.some(({ properties }) => properties)) return existing
    const rows = new Map(unmatched.map((note) => [note, (note.properties ?? '').split('\n').filter(isValue)]))
    const left = new Map<Match, Set<string>>()
    for (const one of existing) {
      const text = one.isDeleted ? '' : await this.existing.textOf(one.id)
      left.set(one, new Set(text.split('\n').filter(isValue)))
    }
    for (const isExact of [true, false]) {
      for (const [one, lines] of left) {
        const row = closestRow(rows, lines, isExact)
        if (!row) continue
        this.matches.set(row, { ...one, differs: !isExact })
        rows.delete(row)
        left.delete(one)
      }
    }
    return [...left.keys()]
  }

  private pair(note: Planned, match: Match): void {
    const there = match.origin === 'legacy' && this.existing.notes.get(match.id)
    this.matches.set(note, there ? { ...match, differs: beginsOtherwise(note, there.excerpt) } : match)
  }
}

const isValue = (line: string) => !!line && line !== '---'

/**
 * The row that has most of these lines of front matter, and at least one. The first columns count more, since they
 * mostly say what a row is about. With `isExact`, it has just these lines.
 */
function closestRow(rows: Map<Planned, string[]>, lines: Set<string>, isExact: boolean): Planned | undefined {
  let [closest, most] = [undefined as Planned | undefined, 0]
  for (const [row, own] of rows) {
    if (lines.size && new Set(own).size === lines.size && own.every((line) => lines.has(line))) return row
    const score = own.reduce((sum, line, column) => sum + (lines.has(line) ? 1 / (column + 1) : 0), 0)
    if (score > most) [closest, most] = [row, score]
  }
  return isExact ? undefined : closest
}

function grouped<T>(all: T[], keyOf: (one: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const one of all) {
    const key = keyOf(one)
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(one)
  }
  return groups
}
