// Finds the front matter of a file. What is more doubtful stays at the top of the text, where `Withhold` in
// services/api/frontmatter keeps it from visitors.
import { findBlock } from '@/lib/markdown/frontMatter'
import { likeKey } from '@/lib/markdown/withheld'

interface Section {
  /** What stands between its fences. */
  lines: string
  /** With the fences. */
  length: number
}

const opening = /^[\s\p{Cf}]*(?:-{3,}[\t\p{Zs}\p{Cf}]*\n)+/u
/** Dots end YAML, too, unless a key follows. */
const closing = /\n(?:---[ \t]*(?:\n|$)|\.\.\.[ \t]*(?:\n(?![\w-]+:\s)|$))/
/** Obsidian leaves this when the last property is removed. */
const empty = /^\ufeff?---[ \t]*\n\s*(?:\{\s*\}\s*)?(?<=\n)---[ \t]*(?:\n|$)/

export const fencedSection = (lines: string): string => `---\n${lines}\n---\n`

/** The lines of each leading section that has something like a key, and the text below them. */
export function splitSections(text: string): { sections: string[]; rest: string } {
  const below = text.replace(empty, '')
  const sections: string[] = []
  let rest = findBlock(`---\n${below}`).text ? text : below
  for (let found = tomlIn(rest) ?? yamlIn(rest); found; found = yamlIn(rest)) {
    sections.push(found.lines)
    rest = rest.slice(found.length)
  }
  return { sections, rest: rest.replace(/^\ufeff/, '') }
}

function yamlIn(text: string): Section | undefined {
  const start = opening.exec(text)?.[0].length
  if (!start) return undefined
  const below = text.slice(start)
  const end = closing.exec(below)
  const lines = end ? below.slice(0, end.index) : leadingKeys(below)
  return likeKey.test(lines) ? { lines, length: start + lines.length + (end?.[0].length ?? 0) } : undefined
}

/** The first paragraphs that each have a line like a key. A divider has an empty line below it, and none. */
function leadingKeys(text: string): string {
  if (/^[ \t]*\n/.test(text)) return ''
  const parts = text.split(/(?=\n[ \t]*\n)/)
  const end = parts.findIndex((part) => part.trim() && !likeKey.test(part))
  return (end < 0 ? text : parts.slice(0, end).join('')).trimEnd()
}

/** The front matter of Hugo and Zola. With colons, its texts and lists are YAML. */
function tomlIn(text: string): Section | undefined {
  const [all = '', toml = ''] = /^\s*\+\+\+[ \t]*\n([^]*?)\n\+\+\+[ \t]*(?:\n|$)/.exec(text) ?? []
  const lines = toml.replace(/^([ \t]*(?:[^\s="#]+|"[^"\n]*"))[ \t]*=[ \t]*/gm, '$1: ').replace(/^---/gm, ' $&')
  return likeKey.test(lines) ? { lines, length: all.length } : undefined
}
