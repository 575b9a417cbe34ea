import { diffArrays } from 'diff/lib/diff/array.js' // the package's index adds all its other kinds to the first load

/** a[aFrom, aTo) became b[bFrom, bTo). One side may be empty, not both. */
export interface Hunk {
  aFrom: number
  aTo: number
  bFrom: number
  bTo: number
}

/**
 * With more edits than this, the rest counts as one replacement: an exact diff would take too long.
 */
export const maxEdits = 1_500

/**
 * The shortest edit script from a to b (Myers), as hunks in ascending order with unchanged items
 * between them.
 */
export function diff<T>(a: readonly T[], b: readonly T[]): Hunk[] {
  let from = 0
  while (from < a.length && from < b.length && a[from] === b[from]) from++
  let aTo = a.length
  let bTo = b.length
  while (aTo > from && bTo > from && a[aTo - 1] === b[bTo - 1]) {
    aTo--
    bTo--
  }
  if (from === aTo && from === bTo) return []
  const rewritten = [{ aFrom: from, aTo, bFrom: from, bTo }]
  if (from === aTo || from === bTo) return rewritten
  const runs = diffArrays(a.slice(from, aTo), b.slice(from, bTo), { maxEditLength: maxEdits })
  if (!runs) return rewritten
  const hunks: Hunk[] = []
  let [x, y] = [from, from]
  for (const { added, removed, count } of runs) {
    if ((added || removed) && hunks.at(-1)?.aTo !== x) hunks.push({ aFrom: x, aTo: x, bFrom: y, bTo: y })
    if (!added) x += count
    if (!removed) y += count
    if (added || removed) Object.assign(hunks.at(-1)!, { aTo: x, bTo: y })
  }
  return hunks
}

/** Splits a text into words, runs of white space, and single punctuation marks. */
export const words = (text: string): string[] => text.match(/[\p{L}\p{N}\p{M}_]+|\s+|[^\p{L}\p{N}\p{M}_\s]/gu) ?? []

/** Replace [from, to) by insert; offsets count UTF-16 units of the old text. */
export interface Change {
  from: number
  to: number
  insert: string
}

/**
 * The changes that turn one text into another, in ascending order: found by lines, then by words.
 */
export function changes(before: string, after: string): Change[] {
  if (before === after) return []
  const a = before.split('\n')
  const b = after.split('\n')
  const aAt = offsets(a, 1)
  const bAt = offsets(b, 1)
  return diff(a, b).flatMap((h) => changesInLines(before, after, h, aAt, bAt))
}

/**
 * The offset of a cursor after these changes. Text inserted at the cursor goes after it. Inside a
 * replaced range the cursor keeps its distance from the start.
 */
export function moved(offset: number, edits: readonly Change[]): number {
  let shift = 0
  for (const { from, to, insert } of edits) {
    if (from >= offset) break
    if (to > offset) return from + shift + Math.min(offset - from, insert.length)
    shift += insert.length - (to - from)
  }
  return offset + shift
}

/** The offset of each token, and the offset after the last one. */
function offsets(tokens: readonly string[], gap: number): number[] {
  const at = [0]
  for (const token of tokens) at.push(at.at(-1)! + token.length + gap)
  return at
}

function changesInLines(before: string, after: string, h: Hunk, aAt: number[], bAt: number[]): Change[] {
  // A side without lines needs a line break next to it; both sides take the same one.
  const inner = h.aFrom < h.aTo && h.bFrom < h.bTo
  const atEnd = h.aTo === aAt.length - 1 || h.bTo === bAt.length - 1
  const shift = !inner && atEnd && h.aFrom > 0 && h.bFrom > 0 ? -1 : 0
  const end = inner ? -1 : shift
  const aFrom = aAt[h.aFrom]! + shift
  const bFrom = bAt[h.bFrom]! + shift
  const aTo = Math.min(aAt[h.aTo]! + end, before.length)
  const bTo = Math.min(bAt[h.bTo]! + end, after.length)
  return changesInText(before.slice(aFrom, aTo), after.slice(bFrom, bTo), aFrom)
}

function changesInText(before: string, after: string, offset: number): Change[] {
  const a = words(before)
  const b = words(after)
  const aAt = offsets(a, 0)
  const bAt = offsets(b, 0)
  return diff(a, b).map((h) => ({
    from: offset + aAt[h.aFrom]!,
    to: offset + aAt[h.aTo]!,
    insert: after.slice(bAt[h.bFrom]!, bAt[h.bTo]!),
  }))
}
