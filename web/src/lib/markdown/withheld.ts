// Finds what public links leave out of a text. `Withhold` in services/api/frontmatter decides that, and both run
// its testdata/withheld.json.
import { findBlock } from './frontMatter'

export interface Range {
  from: number
  to: number
}

interface Line extends Range {
  /** Without the line break, which `to` is behind. */
  text: string
}

/** An address and a time of day do not match. */
export const likeKey = /.:(?:[\t\p{Zs}]|$)|.：|[\p{L}\p{M}"'*_]\p{N}*:(?:[^/]|\/[^/])/mu
const invisible = /[\s\p{Cf}\u0085]/gu

const isFence = ({ text }: Line) => /^---[ \t]*$/.test(text)
const isBlank = ({ text }: Line) => /^[ \t]*$/.test(text)
const isLikeKey = ({ text }: Line) => likeKey.test(text)

/** Whether a text that begins so can have withheld parts. */
export const mayWithhold = (beginning: string): boolean => /^[\s\p{Cf}\u0085]*(?:--|-?$)/u.test(beginning)

/** The block of properties, and each further leading section between lines of dashes with a line like `name:`. */
export function withheldIn(text: string): Range[] {
  let end = findBlock(text).text.length
  const ranges = end ? [{ from: 0, to: end }] : []
  for (let at = end; ;) {
    const section = leadingSection(text, at) ?? (at && at === end ? attachedSection(text, at) : undefined)
    if (!section) return ranges
    if (section.hasKey) {
      ranges.push({ from: at, to: section.to })
      end = section.to
    }
    at = section.to
  }
}

interface Section {
  to: number
  hasKey: boolean
}

function leadingSection(text: string, from: number): Section | undefined {
  const start = contentStart(text, from)
  if (!start) return undefined
  let hasKey = false
  for (const line of linesOf(text, start)) {
    if (isFence(line)) return { to: line.to, hasKey }
    hasKey ||= isLikeKey(line)
  }
  // The closing line is not typed yet, or has a slip.
  const to = leadingKeysEnd(text, start)
  return to ? { to, hasKey: true } : undefined
}

/** It shares its first fence with the section above, begins with a key, and has no empty line. */
export function attachedSection(text: string, from: number): Section | undefined {
  for (const line of linesOf(text, from)) {
    if (isBlank(line) || (line.from === from && !isLikeKey(line))) return undefined
    if (isFence(line)) return { to: line.to, hasKey: true }
  }
  return undefined
}

/** The offset behind the leading lines of dashes, or 0. */
function contentStart(text: string, from: number): number {
  let start = 0
  for (const line of linesOf(text, from)) {
    if (!line.text.replace(invisible, '')) continue
    if (!/^[\s\p{Cf}\u0085]*--+[\s\p{Cf}\u0085]*$/u.test(line.text)) break
    start = line.to
  }
  return start
}

/** The end of the first paragraphs that each have a line like a key, or 0. */
function leadingKeysEnd(text: string, from: number): number {
  let [end, read, hasKey] = [0, 0, false]
  for (const line of linesOf(text, from)) {
    if (isBlank(line)) {
      if (end < read) break
      hasKey = false
    } else if (hasKey && /^(?:--+|\.\.\.)$/.test(line.text)) {
      return line.to
    } else if (hasKey || isLikeKey(line)) {
      hasKey = true
      end = line.to
    } else {
      read = line.to
    }
  }
  return end
}

function* linesOf(text: string, from: number): Generator<Line> {
  const line = /([^\r\n]*)(?:\r\n?|\n|$)/y
  line.lastIndex = from
  while (line.lastIndex < text.length) {
    const found = line.exec(text)!
    yield { text: found[1]!, from: found.index, to: line.lastIndex }
  }
}
