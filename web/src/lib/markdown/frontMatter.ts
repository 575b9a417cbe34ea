// Finds the front matter of a note by its lines alone. services/api/frontmatter has the same rules, and both
// run its testdata/cases.json.
import type { Text } from '@codemirror/state'

export interface Block {
  /** The beginning of the note's text, with both fences and the last line break. Empty if there is no block. */
  text: string
  entries: Entry[]
}

/** A top-level key with its value. `from` and `to` are around its whole lines. */
export interface Entry {
  name: string
  from: number
  to: number
  /** Behind the colon. */
  valueAt: number
  /** What follows the colon in its line, without a comment. */
  head: string
}

/** In bytes. A larger block is only kept. */
export const maxSize = 16 << 10

export const fence = '---'
/** Before a fence, it makes a divider that begins no block. Public links still withhold what follows. */
export const fourthDash = '-'
export const comment = /(?:^|(?<![ \t])[ \t]+)#.*/s
export const blockScalar = /^[|>][-+\d]*$/

const none: Block = { text: '', entries: [] }
const fenceLine = /^---[ \t]*$/
const quotedKey = /^(?:"([^"\\]*)"|'([^']*)')[ \t]*:(?=[ \t]|$)/
const plainKey = /^(?![-?][ \t])([^:,[\]{}#&*!|>'"%@ \t`].{0,199}?)(?<![ \t])[ \t]*:(?=[ \t]|$)/su

/**
 * Two lines `---` at the very beginning of a text, and between them only keys, their continuations, comments and
 * empty lines. The values do not matter.
 */
export const findBlock = (text: string): Block => scan(text) ?? none

/** Returns undefined if the text ends inside a block. */
function scan(text: string): Block | undefined {
  if (!text.startsWith(fence)) return none
  const entries: Entry[] = []
  for (const { 0: whole, 1: line = '', index: from } of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    const [to, last] = [from + whole.length, entries.at(-1)]
    if (fenceLine.test(line)) {
      if (from) return last ? { text: text.slice(0, to), entries } : none
    } else if (!from) return none
    else if (/^(?:[ \t]*$|#)/.test(line)) continue
    else if (last && continues(line, last)) last.to = to
    else {
      const plain = plainKey.exec(line)
      const key = plain ?? quotedKey.exec(line)
      if (!key || comment.test(plain?.[1] ?? '')) return none
      const head = line
        .slice(key[0].length)
        .replace(comment, '')
        .replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '')
      entries.push({ name: key[1] ?? key[2]!, from, to, valueAt: from + key[0].length, head })
    }
  }
  return undefined
}

const continues = (line: string, { head }: Entry) =>
  /^[ \t\]}]/.test(line) || (/^(?:$|[&!])/.test(head) && /^-(?:[ \t]|$)/.test(line))

/** Reads only the whole lines within `maxSize`. Returns undefined if a block has not ended there. */
export function findBounded(text: string): Block | undefined {
  return text.length > maxSize ? scan(text.slice(0, text.lastIndexOf('\n', maxSize - 1) + 1)) : findBlock(text)
}

/** `findBlock` for the editor's text. It is asked at each keystroke, so it reads little. */
export function blockIn(doc: Text): Block {
  if (doc.sliceString(0, fence.length) !== fence) return none
  return findBounded(doc.sliceString(0, maxSize + 1)) ?? findBlock(doc.toString())
}

export const withoutBlock = (text: string): string => text.slice(findBlock(text).text.length)

/** Replaces the block by spaces, so that offsets and line numbers stay. */
export function blanked(text: string): string {
  const block = findBlock(text).text
  return block ? block.replace(/[^\r\n]/g, ' ') + text.slice(block.length) : text
}
