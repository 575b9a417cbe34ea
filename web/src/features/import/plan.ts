import { Folders } from './folders'
import { placeOf } from './found'
import { Identities } from './identity'
import type { Known } from './known'
import { type Problem, whyOf } from './problem'
import { holdsNotes, isCompanion, notesIn } from './read'
import type { Source } from './source'

/** What will be imported. It holds no texts, only where they are. */
export interface Plan {
  folders: Folders
  /** The files with notes. */
  sources: Source[]
  /** The id that each note will have, by the path of the note. */
  ids: Map<string, string>
  /** The paths of notes, by other names that links may use. */
  aliases: Map<string, string>
  /** How many of them are in the workspace already. */
  known: Set<string>
  /** Other files, by their paths. */
  files: Map<string, Source>
  problems: Problem[]
}

/** Looks through all files. */
export async function planFor(sources: Source[], user: string, known: Known, progress: (share: number) => void): Promise<Plan> {
  const plan: Plan = { folders: new Folders(sources), sources: [], ids: new Map(), aliases: new Map(), known: new Set(), files: new Map(), problems: [] }
  const identities = new Identities(user, known)

  async function addNotesIn(source: Source) {
    for await (const found of notesIn(source, plan.folders)) {
      if (plan.sources.at(-1) !== source) plan.sources.push(source)
      const id = identities.idOf(found)
      plan.ids.set(found.path, id)
      for (const name of found.aliases ?? []) plan.aliases.set(name, found.path)
      if (known.has(id)) plan.known.add(id)
      else for (const { what, why } of found.losses ?? []) plan.problems.push({ path: placeOf(found, what), why })
      if (identities.differs(found, id)) plan.problems.push({ path: placeOf(found), why: 'differs' })
    }
  }

  for (const [seen, source] of sources.entries()) {
    progress(seen / sources.length)
    if (await isCompanion(source, plan.folders)) continue
    try {
      if (holdsNotes(source)) await addNotesIn(source)
      if (plan.sources.at(-1) !== source) plan.files.set(source.path, source)
    } catch (err) {
      plan.problems.push({ path: source.path, why: plan.sources.at(-1) === source ? 'damaged' : whyOf(err) })
    }
  }
  return plan
}
