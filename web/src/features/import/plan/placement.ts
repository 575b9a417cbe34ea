// Decides what an import does with each note at the place that the person chose.
import type { Existing } from './existing'
import { parseId } from './id'
import { Identities, type Match } from './identity'
import type { Plan, Planned } from './plan'
import type { Branch } from './tree'

/** What the person chooses after the files are read. */
export interface Choices {
  /** The id of the note that the notes come below; default: the top. */
  below?: string
  /** Folders become tags, and no notes. */
  isFlat?: boolean
  /** Also copy the notes that 0.7.0 has imported at another place. */
  withElsewhere?: boolean
  /** Also import the notes that were deleted since an earlier import. */
  withDeleted?: boolean
}

/** Why a note is imported only if the person asks for it. */
export type Question = 'elsewhere' | 'deleted'

/** A note of the export, and what becomes of it. */
export interface Step {
  note: Planned
  above?: Step
  /** `here` and `moved` notes were imported at this place. Only `new` and `here` ones get children. */
  state: 'new' | 'here' | 'moved' | 'skipped'
  /** It stays set if the person asked for the note. */
  question?: Question
  match?: Match
  /** Links lead there, also if the note is skipped. */
  id: string
  /** Of a new note. */
  parentId?: string
  hasNewBelow?: boolean
  /** The files that an earlier import did not upload. */
  missingFiles?: ReadonlySet<string>
}

/** The notes of a plan, each before those below it. */
export async function placeNotes({ tree }: Plan, existing: Existing, choices: Choices): Promise<Step[]> {
  const place = choices.below ?? existing.top
  const notes = tree.map(({ note }) => note)
  const identities = await Identities.of(notes, existing, place)
  const placed = new Map<Branch<Planned> | undefined, Step>()
  for (const branch of tree) {
    const { note } = branch
    const one: Step = {
      note,
      above: placed.get(branch.above),
      match: identities.matches.get(note),
      state: 'new',
      id: '',
    }
    Object.assign(one, stateOf(one, existing, place, choices))
    placed.set(branch, one)
  }
  const all = [...placed.values()]
  keepNeededContainers(all, choices)
  for (const one of all) {
    const parent = choices.isFlat ? undefined : nearest(one, ({ state }) => state === 'new' || state === 'here')
    one.parentId = parent?.id ?? place
    one.id = one.state !== 'new' && one.match ? one.match.id : identities.newId(one.note, !parent)
  }
  await findMissingFiles(all, existing)
  return all
}

export function nearest({ above }: Step, fits: (one: Step) => boolean): Step | undefined {
  return above && !fits(above) ? nearest(above, fits) : above
}

/** The id of the nearest note above that is at its place already. */
const existingAbove = (one: Step) => nearest(one, ({ state }) => state === 'here')?.match!.id

function stateOf(
  one: Step,
  existing: Existing,
  place: string | undefined,
  { withDeleted, withElsewhere }: Choices,
): Pick<Step, 'state' | 'question'> {
  const { match, note, above } = one
  if (!match) return { state: note.isForComments && !needsCommentNotes(above) ? 'skipped' : 'new' }
  if (match.isDeleted) return { state: withDeleted ? 'new' : 'skipped', question: 'deleted' }

  const parent = existingAbove(one) ?? place
  if (match.origin === 'import') {
    const isAtItsPlace = existing.isBelow(match.id, parseId(match.id).isDirect ? place : parent)
    return { state: isAtItsPlace ? 'here' : 'moved' }
  }
  // Other ids do not say whether the note came with its tree.
  if (existing.isBelow(match.id, parent) || existing.isBelow(match.id, place)) return { state: 'here' }
  if (match.origin === 'export') return { state: 'moved' }
  return { state: withElsewhere ? 'new' : 'skipped', question: 'elsewhere' }
}

/** The original of an export has all its comments, and so has a note that 0.7.0 imported. */
const needsCommentNotes = (one?: Step) =>
  !one?.match || one.state === 'new' || (one.state === 'here' && one.match.origin === 'import')

/** A folder is created only for its new notes. A folder or a table is created for them also if it was skipped. */
function keepNeededContainers(all: Step[], { isFlat }: Choices): void {
  for (const one of [...all].reverse()) {
    const { note, state, above } = one
    const isNeeded = !isFlat && one.hasNewBelow
    if (note.isFolder && state === 'new' && !isNeeded) one.state = 'skipped'
    const isContainer = note.isFolder || note.isTable
    if (isContainer && isNeeded && state === 'skipped') {
      Object.assign(one, { state: 'new', question: undefined })
    }
    if (above && (one.state === 'new' || one.hasNewBelow)) above.hasNewBelow = true
  }
}

/** A note that was moved gets files only from the same text, since another export may have the same names. */
async function findMissingFiles(all: Step[], existing: Existing): Promise<void> {
  const isFromThisExport = ({ state, match }: Step) =>
    state === 'here' || (state === 'moved' && match!.origin === 'import' && !match!.differs)
  const known = all.filter((one) => one.note.hasFiles && isFromThisExport(one) && one.match!.origin !== 'export')
  const missing = await existing.missingFiles(known.map(({ id }) => id))
  for (const one of known) {
    const files = missing.get(one.id)
    if (files?.size) one.missingFiles = files
  }
}
