// Up to 0.7.0, the id of an imported note was made of the person and the note's name, without the chosen place.
import { excerptOf } from '@/lib/markdown/plain'
import { datesOf, isTooLong } from '../convert/limits'
import type { Found } from '../convert/note'
import { plainly } from '../read/paths'
import type { Existing } from './existing'
import { idFor } from './id'
import type { Planned } from './plan'

export interface LegacyNote {
  id: string
  isDeleted: boolean
}

/** The notes that such imports have made of these, which all have one name. */
export function legacyNotesOf(notes: Planned[], existing: Existing): LegacyNote[] {
  const { user } = existing
  const [{ key, id, path }] = notes as [Planned]
  if (key === undefined) return [noteWith(idFor(`${user} ${id ?? path}`), existing) ?? []].flat()

  const found = notes.flatMap((note) => byPosition(note, existing))
  for (let count = 1; ; count++) {
    const note = noteWith(idFor(`${idFor(`${user} ${key}`)} ${count}`), existing)
    if (note) found.push(note)
    else if (count > notes.length) return found
  }
}

/** A note had one id in a tree, and another one without. After its deletion, both had a successor. */
function noteWith(firstId: string, { notes, deleted }: Existing): LegacyNote | undefined {
  let last: LegacyNote | undefined
  for (let flatId = firstId; ; flatId = idFor(`${flatId} again`)) {
    const ids = [flatId, idFor(`${flatId} in a tree`)]
    const present = ids.find((id) => notes.has(id))
    if (present) return { id: present, isDeleted: false }
    const gone = ids.find((id) => deleted.has(id))
    if (!gone) return last
    last = { id: gone, isDeleted: true }
  }
}

/** The first ids of Evernote's notes were made of their positions in the file. The date tells if it is this note. */
function byPosition(note: Planned, { user, notes }: Existing): LegacyNote[] {
  const there = notes.get(idFor(`${user} ${note.path}`))
  const stated = note.createdAt ?? note.updatedAt
  const isUndated = !stated || stated.getTime() > Date.now()
  const isSame = there && (isUndated || Date.parse(there.createdAt) === datesOf(note).createdAt.getTime())
  return isSame ? [{ id: there.id, isDeleted: false }] : []
}

const excerptLength = 200

/** How the excerpt of a note may begin. These ids say nothing of the text, so only its start can be compared. */
export function startsOf({ properties = '', body, start = body }: Found): string[] {
  const whole = properties + body
  // Without the copy, a slice keeps the whole text in memory.
  const cut = (text: string) => [...text.slice(0, excerptLength)].join('')
  return isTooLong(whole) ? [] : [body, start, excerptOf(whole)].map(cut)
}

export const beginsOtherwise = ({ starts = [] }: Planned, excerpt: string): boolean =>
  starts.length > 0 && !starts.some((start) => beginsAlike(excerpt, start))

/** Only letters and digits count, because earlier versions wrote other marks. Links and files change the text. */
function beginsAlike(excerpt: string, start: string): boolean {
  const [there, found] = [wordsBeforeMarks(excerpt), wordsBeforeMarks(start)]
  if (!found.isCut) return there.words === found.words
  return there.words.startsWith(found.words) || (there.isCut && found.words.startsWith(there.words))
}

function wordsBeforeMarks(text: string): { words: string; isCut: boolean } {
  const [first = '', ...rest] = text.slice(0, excerptLength).split(/!?\[(?![ x]\])|\(\(|[<`^%@]/)
  return { words: plainly(first), isCut: rest.length > 0 || text.length > excerptLength - 10 }
}
