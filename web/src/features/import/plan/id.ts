/** A 53-bit hash, after cyrb53. It needs no secure connection, and nobody's safety depends on it. */
function hash(text: string, seed: number): string {
  let [a, b] = [0xdeadbeef ^ seed, 0x41c6ce57 ^ seed]
  for (let i = 0; i < text.length; i++) {
    const letter = text.charCodeAt(i)
    a = Math.imul(a ^ letter, 2654435761)
    b = Math.imul(b ^ letter, 1597334677)
  }
  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909)
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909)
  return (a >>> 0).toString(16).padStart(8, '0') + (b >>> 0).toString(16).padStart(8, '0')
}

/** The same UUID (version 8) for the same name, so that nothing is imported twice. */
export function idFor(name: string): string {
  const h = hash(name, 1) + hash(name, 2)
  return `${h.slice(0, 8)}-${h.slice(8, 12)}-8${h.slice(13, 16)}-a${h.slice(17, 20)}-${h.slice(20)}`
}

/** A short text that is equal for equal texts. */
export const digestOf = (text: string): string => hash(text, 3)

/** What the id of an imported note says. So a later import knows it also after the note was edited or deleted. */
export interface NoteId {
  /** Made of the person, the chosen place, and the note's name in the export. Rows with one title share it. */
  family: string
  /** It was created directly below the chosen place. */
  isDirect: boolean
  /** How often all of the import had been deleted before, as by Undo. At most `lastAttempt`. */
  attempt: number
  /** Made of what the export had in the note. */
  content: string
}

export const lastAttempt = 255

export const familyFor = (name: string): string => idFor(name).slice(0, 18)

/** `copy` counts the notes of a family that have the same digest. */
export const contentFor = (family: string, digest: string, copy: number): string =>
  hash(`${family} ${digest} ${copy}`, 4).slice(0, 12)

export const formatId = ({ family, isDirect, attempt, content }: NoteId): string =>
  `${family}-a${Number(isDirect)}${attempt.toString(16).padStart(2, '0')}-${content}`

export const parseId = (id: string): NoteId => ({
  family: id.slice(0, 18),
  isDirect: id[20] === '1',
  attempt: parseInt(id.slice(21, 23), 16),
  content: id.slice(24),
})
