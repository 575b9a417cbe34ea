import type { SyntaxNodeRef } from '@lezer/common'
import { noteLanguage } from '../markdown/syntax'

// While Markdown is being written, these two stand before a character. They are no characters of
// any language, so no text contains them.

/** A character of the text that Markdown could take for a mark. */
export const literalFlag = '\ufdd0'

/** A mark that makes a format. */
export const markFlag = '\ufdd1'

export const withoutFlags = (text: string) => text.replace(/[\ufdd0\ufdd1]/g, '')

export const literal = (text: string) => withoutFlags(text).replace(/[!-/:-@[-`{-~]/g, `${literalFlag}$&`)

/** The flags of characters that would join a mark of the same kind beside them. */
const joining = /\ufdd0(?=([*~=])\ufdd1\1|`.?`)|(?<=(?<!\ufdd0)([*~=]))\ufdd0(?=\2)|(?<=`)\ufdd0(?=`)/g

/** The flag before text that looks like a link or a picture. An import reads more addresses than the page does. */
const linkShaped = /\ufdd0(?=\[[^[\]]*(?:\[[^[\]]*\][^[\]]*){0,1000}\ufdd0\]\ufdd0\(|<img\s)/gi

/** How often to look for marks. Only text that consists of nested marks needs more than a few. */
const rounds = 10

/**
 * Puts backslashes before the characters that Markdown would take for marks or links, and before no others.
 * Removes marks for formats that Markdown would not read. The editor's parser finds both; it agrees
 * with the page.
 */
export function escapeMarks(source: string): string {
  if (!/[\ufdd0\ufdd1]/.test(source)) return source
  let text = source.replace(joining, '\\')
  for (let round = 0; round < rounds; round++) {
    const next = corrected(text)
    if (next === text) return withoutFlags(text.replace(linkShaped, '\\'))
    text = next
  }
  return text.replaceAll(literalFlag, '\\').replace(/\ufdd1[*~=]+/g, '')
}

function corrected(text: string): string {
  const flags = [...text.matchAll(/\ufdd0|\ufdd1([*~=]+)/g)].map(({ 1: mark, index }, earlier) => ({ at: index - earlier, mark }))
  const literals = new Set(flags.filter(({ mark }) => !mark).map(({ at }) => at))
  const found = marksIn(withoutFlags(text), literals)
  let next = 0
  return text.replace(/\ufdd0|\ufdd1([*~=]+)/g, (flagged) => {
    const { at, mark } = flags[next++]!
    if (!mark) return found.has(at) ? '\\' : flagged
    return [...mark].every((_, index) => found.has(at + index)) ? flagged : ''
  })
}

/** Marks that need a backslash before each character: one left over could be a mark again. */
const runs = /^(?:Emphasis|Strikethrough|Highlight|Code)Mark$/
const marks = /Mark(?:er)?$|^(?:TableDelimiter|HorizontalRule|Escape|Entity|HardBreak)$/

/** The positions of all characters in `runs`, and of the first literal one in each other mark. */
function marksIn(text: string, literals: Set<number>): Set<number> {
  const found = new Set<number>()
  const collect = ({ name, from, to }: SyntaxNodeRef) => {
    // Without its first bracket, a link is text.
    if (/^(?:Link|Image|LinkReference)$/.test(name) && literals.has(from)) {
      found.add(from)
      return false
    }
    if (!marks.test(name)) return true
    const positions = Array.from({ length: to - from }, (_, index) => from + index)
    const misread = runs.test(name) ? positions : positions.filter((at) => literals.has(at)).slice(0, 1)
    for (const at of misread) found.add(at)
    return true
  }
  noteLanguage.language.parser.parse(text).iterate({ enter: collect })
  return found
}
