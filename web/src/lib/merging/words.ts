// How the words of a comment follow edits. The note service has the same rules in thread/follow.go; both
// are tested with its testdata/follow.json.
import type { ChangeSet } from '@codemirror/state'

/** A part of a text. */
export interface Words {
  from: number
  to: number
}

export interface Anchor extends Words {
  /** How the words began at first. */
  quote: string
  /** What the part has, or had last; empty if that is not known. */
  text: string
  /** The words were deleted. They are back when somebody inserts them anywhere. */
  gone?: boolean
  /** Little else was deleted with them, so what is typed there replaces them. */
  vacant?: boolean
  /** How often the words were found in inserted text. */
  jumps?: number
  /** They are those of a suggestion, and `quote` has all of them. */
  exact?: boolean
}

/** Longer words are recognised by their quote. */
export const maxWords = 1_000
/** How many characters may be deleted with the words, such as a space, so that they count as replaced. */
const slack = 2

/** Replaces a part of the old text by `text`, which begins at `at` in the new one. */
interface Part extends Words {
  at: number
  text: string
}

const parts = new WeakMap<ChangeSet, Part[]>()

function partsOf(change: ChangeSet): Part[] {
  if (!parts.has(change)) {
    const all: Part[] = []
    change.iterChanges((from, to, at, _end, text) => all.push({ from, to, at, text: text.toString() }))
    parts.set(change, all)
  }
  return parts.get(change)!
}

const firstLine = (text: string) => text.split('\n', 1)[0]!
const placed = ({ quote, jumps }: Anchor, from: number, text: string): Anchor => ({ quote, jumps, from, to: from + text.length, text: text.length > maxWords ? '' : text })
const jumped = (anchor: Anchor, from: number, text: string): Anchor => ({ ...placed(anchor, from, text), jumps: (anchor.jumps ?? 0) + 1 })

/** The anchor after a change. */
export function followed(before: Anchor, change: ChangeSet): Anchor {
  const anchor = { ...before, from: Math.min(before.from, change.length), to: Math.min(before.to, change.length) }
  const { from, to, gone } = anchor
  if (anchor.exact) return followedExactly(anchor, change)
  const over = partsOf(change).find((part) => part.from <= from && part.to >= to)
  if (!gone && !over) return edited(anchor, change)
  const back = found(anchor, partsOf(change), gone ? undefined : over)
  if (back) return back
  const vacant = (anchor.vacant || !gone) && (!over || over.to - over.from <= to - from + slack)
  const line = vacant && over ? firstLine(over.text) : ''
  const text = line.replace(/^[ \t]+/, '')
  if (text) return jumped(anchor, over!.at + line.length - text.length, text)
  const at = change.mapPos(from, -1)
  return { ...anchor, from: at, to: at, gone: true, vacant }
}

/** The rules of edit.Passage in the services; both are tested with its testdata/passages.json. */
function followedExactly(anchor: Anchor, change: ChangeSet): Anchor {
  const { quote } = anchor
  const [from, to] = [change.mapPos(anchor.from, 1), change.mapPos(anchor.to, -1)]
  if (!quote) return { ...anchor, from: to, to, gone: anchor.gone || partsOf(change).some((part) => part.from < anchor.from && part.to > anchor.to) }
  for (const part of partsOf(change)) {
    const at = part.from <= anchor.from && part.to >= anchor.to ? part.text.indexOf(quote) : -1
    if (at >= 0 && at === part.text.lastIndexOf(quote)) return { ...anchor, from: part.at + at, to: part.at + at + quote.length, gone: false, jumps: (anchor.jumps ?? 0) + 1 }
  }
  return anchor.gone || to <= from ? { ...anchor, from: to, to, gone: true } : { ...anchor, from, to }
}

/**
 * Text that is inserted at the ends does not belong to the words, unless somebody is rewriting them: then
 * they go on to the end of the sentence or line.
 */
function edited(anchor: Anchor, change: ChangeSet): Anchor {
  const { quote } = anchor
  const [from, to] = [change.mapPos(anchor.from, 1), change.mapPos(anchor.to, -1)]
  const touching = partsOf(change).filter((part) => part.to >= anchor.from && part.from <= anchor.to)
  if (!anchor.text || !touching.length) return { ...anchor, from, to }
  const rewriting = !anchor.text.includes(quote) && !/[.!?]$/.test(anchor.text)
  let [text, at] = ['', 0]
  for (const part of touching) {
    text += anchor.text.slice(at, Math.max(at, part.from - anchor.from))
    at = part.to - anchor.from
    if (part.at >= from && part.at + part.text.length <= to) text += part.text
    else if (part.from === anchor.to && rewriting) text += firstLine(part.text)
  }
  text += anchor.text.slice(at)
  return rewriting && text.includes(quote) ? placed(anchor, from + text.indexOf(quote), quote) : placed(anchor, from, text)
}

/** What is left of words that were deleted letter by letter is too little to be recognised. */
function found(anchor: Anchor, inserted: Part[], deleted?: Part): Anchor | undefined {
  const { text, quote } = anchor
  const wanted = 2 * text.length < quote.length ? [quote] : text.length < quote.length ? [quote, text] : [text, quote]
  for (const words of wanted) {
    const at = words ? likeliest(anchor, words, inserted, deleted) : -1
    if (at >= 0) return jumped(anchor, at, words)
  }
  return undefined
}

/**
 * Where the words are in inserted text, or -1. Moved text keeps about its length, and the words keep
 * their place in it. Without a deleted part, it takes the first occurrence.
 */
function likeliest(anchor: Anchor, words: string, inserted: Part[], deleted?: Part): number {
  let best = { at: -1, distance: Infinity }
  for (const { at, text } of inserted) {
    for (let offset = text.indexOf(words); offset >= 0; offset = text.indexOf(words, offset + words.length)) {
      if (!deleted) return at + offset
      const had = Math.max(1, deleted.to - deleted.from)
      const expected = Math.floor(((anchor.from - deleted.from) * text.length) / had)
      const distance = Math.abs(text.length - had) + Math.abs(offset - expected)
      if (distance < best.distance) best = { at: at + offset, distance }
    }
  }
  return best.at
}
