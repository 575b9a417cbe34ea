// Finds the front matter of a note by its lines alone. services/api/frontmatter has the same rules, and both
// run its testdata/cases.json. The patterns here differ from Go's where they would backtrack.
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

export const fence = '---'
export const comment = /(?:^|(?<![ \t])[ \t]+)#.*/s
export const blockScalar = /^[|>][-+\d]*$/

const none: Block = { text: '', entries: [] }
const fenceLine = /^---[ \t]*$/
const keyLine = /^(?:"([^"\\]*)"|'([^']*)'|([^-?:,[\]{}#&*!|>'"%@ \t`].{0,199}?))[ \t]*:(?=[ \t]|$)/su
const quoted = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|\*[\w-]+)(?:[ \t\f\r\n]+#[^\r\n]*(?![^\r\n]))*[ \t\f\r\n]*$/s
const notPlain = /^[@`%,\]}|>]|^[-?](?:[ \t]|$)|:(?:[ \t]|$)/

/** The YAML mapping between two lines `---` at the very beginning of a text. */
export function findBlock(text: string): Block {
  if (!text.startsWith(fence)) return none
  const entries: Entry[] = []
  for (const { 0: whole, 1: line = '', index: from } of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    const [to, last] = [from + whole.length, entries.at(-1)]
    if (fenceLine.test(line)) {
      if (from) return last && entries.every((one) => isValid(one, text)) ? { text: text.slice(0, to), entries } : none
    } else if (!from) return none
    else if (/^[ \t]*$|^#/.test(line)) continue
    else if (last && continues(line, last)) last.to = to
    else {
      const key = keyLine.exec(line)
      if (!key || comment.test(key[3] ?? '')) return none
      const head = line
        .slice(key[0].length)
        .replace(comment, '')
        .replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '')
      entries.push({ name: key[1] ?? key[2] ?? key[3]!, from, to, valueAt: from + key[0].length, head })
    }
  }
  return none
}

const hasNoText = ({ head }: Entry) => /^(?:$|[&!])/.test(head)

const continues = (line: string, entry: Entry) =>
  /^[ \t\]}]/.test(line) || (hasNoText(entry) && /^-(?:[ \t]|$)/.test(line))

/** Rejects prose that only has colons in the right places. */
function isValid(entry: Entry, text: string): boolean {
  if (hasNoText(entry) || blockScalar.test(entry.head)) return true
  const value = text.slice(entry.valueAt, entry.to).replace(/^[ \t]+/, '')
  if (/^["'*]/.test(value)) return quoted.test(value)
  if (!/^[[{]/.test(value)) return !notPlain.test(entry.head)
  const lines = value.split(/[\r\n]/)
  const last = lines.findLastIndex((line) => !/^[ \t\f]*(?:#|$)/.test(line))
  return lines.slice(last).some((line) => /[\]}](?:[ \t\f]+#|[ \t\f]*$)/.test(line))
}

/** The same for the editor's text. It is asked at each keystroke, so it reads little. */
export function blockIn(doc: Text): Block {
  if (doc.sliceString(0, fence.length) !== fence) return none
  const usual = 4_096
  const block = findBlock(doc.sliceString(0, usual))
  return block.text && block.text.length < usual ? block : findBlock(doc.toString())
}

export const withoutBlock = (text: string): string => text.slice(findBlock(text).text.length)

/** Replaces the block by spaces, so that offsets and line numbers stay. */
export function blanked(text: string): string {
  const block = findBlock(text).text
  return block ? block.replace(/[^\r\n]/g, ' ') + text.slice(block.length) : text
}
