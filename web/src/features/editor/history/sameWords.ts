import type { ChangeSet, Text } from '@codemirror/state'

/** A word, or a number with its sign and separators, such as -1,200.50 or 2026-05-01. */
const word = /(?:[-+−](?=\p{N}))?(?:\p{N}[-.,:/](?=\p{N})|\p{L}['’](?=\p{L})|[\p{L}\p{N}\p{M}_])+/gu
/** Changes with more characters between them are not in one word. */
const maxGap = 40
/** So many UTF-16 units on each side decide whether a word goes on. */
const reach = 4

interface Part {
  from: number
  to: number
  inserted: Text
}

function partsOf(change: ChangeSet): Part[] {
  const parts: Part[] = []
  change.iterChanges((from, to, _fromB, _toB, inserted) => parts.push({ from, to, inserted }))
  return parts
}

/** Whether a step of undo or redo and the change of others have a word in common. Both start from `text`. */
export function changeSameWords(text: Text, step: ChangeSet, others: ChangeSet): boolean {
  const theirs = partsOf(others)
  return partsOf(step).some((own) => theirs.some((other) => meet(text, own, other)))
}

function meet(text: Text, own: Part, other: Part): boolean {
  if (own.from < other.to && other.from < own.to) return true
  if (restoresBeside(own, other)) return false
  const [left, right] = own.to <= other.from ? [own, other] : [other, own]
  if (right.from - left.to > maxGap) return false
  const gap = text.sliceString(left.to, right.from)
  if (own.from === own.to && other.from < other.to) {
    // Others may have replaced the words that it brings back. A space may belong to either side.
    const restored = own.inserted.toString()
    if (!gap.trim() && (left === own ? restored.startsWith(gap) : restored.endsWith(gap))) return true
  }
  const before = text.sliceString(Math.max(0, left.from - reach), left.from)
  const after = text.sliceString(right.to, right.to + reach)
  const ends = variantsOf(text, left).map((variant) => (before + variant).slice(-reach))
  const starts = variantsOf(text, right).map((variant) => (variant + after).slice(0, reach))
  return ends.some((end) => starts.some((start) => isOneWord(end, gap, start)))
}

/**
 * Whether a step brings back text that must not stay lost because of a change next to it: several lines, or several
 * words where somebody has only inserted. A single word or a number must not grow together with theirs.
 */
function restoresBeside(own: Part, other: Part): boolean {
  const restored = own.inserted.toString()
  if (own.inserted.lines > 1 && restored.trim()) return true
  const areInsertions = own.from === own.to && other.from === other.to
  const typed = other.inserted.toString()
  return areInsertions && hasSeveralWords(restored) && !digitsMeet(restored, typed) && !digitsMeet(typed, restored)
}

/** Also in scripts without spaces. */
function hasSeveralWords(text: string): boolean {
  const segments = new Intl.Segmenter(undefined, { granularity: 'word' }).segment(text)
  return [...segments].filter(({ isWordLike }) => isWordLike).length > 1
}

const digitsMeet = (left: string, right: string) => /\p{N}$/u.test(left) && /^\p{N}/u.test(right)

/** The text of a part before and after its change. */
const variantsOf = (text: Text, { from, to, inserted }: Part) => [text.sliceString(from, to), inserted.toString()]

/** Whether one word reaches from `end` across the gap into `start`. */
function isOneWord(end: string, gap: string, start: string): boolean {
  const found = [...(end + gap + start).matchAll(word)]
  return found.some(({ index, 0: { length } }) => index < end.length && index + length > end.length + gap.length)
}
