// What an import will do, for the preview and the report.
import { placeOf } from '../convert/note'
import type { Question, Step } from '../plan/placement'
import type { Plan } from '../plan/plan'
import { type Problem, someOf } from './problem'

export interface Counts {
  /** New notes, without folders. */
  notes: number
  /** Notes that the workspace has already. */
  known: number
  /** Known notes that lack files. */
  incomplete: number
  folders: number
  /** Other files of the export. */
  files: number
}

export function countsOf({ files }: Plan, placed: Step[]): Counts {
  const notes = placed.filter(({ note }) => !note.isFolder)
  const fresh = notes.filter(({ state }) => state === 'new').length
  return {
    notes: fresh,
    known: notes.filter(({ state, match }) => state !== 'new' && match && !match.isDeleted).length,
    incomplete: notes.filter(({ missingFiles }) => missingFiles).length,
    folders: placed.filter(({ state }) => state === 'new').length - fresh,
    files: files.size,
  }
}

/** The notes that are imported only if the person asks for them. */
export const askedAbout = (placed: Step[], question: Question): Step[] =>
  placed.filter((one) => one.question === question && !one.note.isFolder)

export function problemsOf(plan: Plan, placed: Step[]): Problem[] {
  const absent = (state: Step['state'], question?: Question) =>
    placed.filter((one) => one.state === state && one.question === question)
  // The notes of an export of this workspace are expected anywhere.
  const moved = absent('moved').filter(({ match, hasNewBelow }) => match!.origin === 'import' || hasNewBelow)
  return [
    ...plan.problems,
    ...placed.flatMap(problemsOfNote),
    ...linksToSkipped(placed),
    ...tops(moved).map(({ note }): Problem => ({ path: placeOf(note), why: 'differs', cause: 'moved' })),
    ...byTop(absent('skipped', 'elsewhere'), { why: 'differs', cause: 'elsewhere' }),
    ...byTop(absent('skipped', 'deleted'), { why: 'trashed', cause: 'deleted' }),
    ...plan.unusedFiles,
  ]
}

function problemsOfNote(one: Step): Problem[] {
  const { note, state, match } = one
  const path = placeOf(note)
  if (state === 'skipped') return []
  if (state === 'new') {
    const draft: Problem[] = note.isDraft ? [{ path, why: 'partly', cause: 'draft' }] : []
    return [...(note.problems ?? []), ...draft]
  }
  // What was guessed about a table holds for its new rows, too.
  const columns: Problem[] = match?.differs && state === 'here' ? [{ path, why: 'differs', cause: 'otherColumns' }] : []
  if (note.isTable) return one.hasNewBelow ? [...(note.problems ?? []), ...columns] : []
  if (!match?.differs || note.isFolder) return []
  return [note.key === undefined ? { path, why: 'differs' } : { path, why: 'differs', cause: 'sameTitle' }]
}

/** Such a link stays dead if its note is imported later with another text, or after it was deleted. */
function linksToSkipped(placed: Step[]): Problem[] {
  const isAbsent = ({ state, question, note }: Step) =>
    state === 'skipped' && question !== 'elsewhere' && !note.isFolder
  const absent = new Set(placed.filter(isAbsent).map(({ note }) => note.path))
  return placed.flatMap(({ state, note }): Problem[] => {
    const paths = state === 'new' ? (note.targets ?? []).filter((path) => absent.has(path)) : []
    return paths.length ? [{ path: placeOf(note), why: 'missing', cause: 'linkLeftOut', detail: someOf(paths) }] : []
  })
}

function tops(some: Step[]): Step[] {
  const all = new Set<Step | undefined>(some)
  return some.filter(({ above }) => !all.has(above))
}

/** One line for each highest note, with the titles of those that are meant. */
function byTop(some: Step[], problem: Omit<Problem, 'path'>): Problem[] {
  const titles = new Map<Step, string[]>()
  const ofNote = new Map<Step | undefined, string[]>()
  for (const one of some) {
    const list = ofNote.get(one.above) ?? []
    if (!ofNote.has(one.above)) titles.set(one, list)
    ofNote.set(one, list)
    if (!one.note.isFolder) list.push(one.note.title)
  }
  return [...titles].flatMap(([{ note }, list]) =>
    list.length ? { ...problem, path: placeOf(note), detail: someOf(list) } : [],
  )
}
