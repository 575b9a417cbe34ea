import type { Token } from 'markdown-it'
import { blanked } from './frontMatter'
import { markdown } from './render'

export interface Heading {
  level: number
  text: string
  /** Line number, from 0. */
  line: number
}

/** The headings of a text, without empty ones. */
export function outlineOf(body: string): Heading[] {
  const tokens: Token[] = []
  markdown.block.parse(blanked(body), markdown, {}, tokens)
  return tokens.flatMap((token, index) => {
    const text = token.type === 'heading_open' && tokens[index + 1]?.content
    return text ? [{ level: Number(token.tag.slice(1)), text: textOf(text) || text, line: token.map![0] }] : []
  })
}

/** What a reader sees of a line of Markdown. */
function textOf(source: string): string {
  const pieces = markdown.parseInline(source, {})[0]?.children ?? []
  return pieces.map(({ type, content }) => (type === 'softbreak' ? ' ' : content)).join('')
}

/**
 * The names by which links find headings, made as on GitHub: `[x](#what-is-new)`. The second heading
 * with the same words gets `-1`, and the first one without letters is `-0`.
 */
export function namesOf(headings: Pick<Heading, 'text'>[]): string[] {
  const numbers = new Map([['', -1]])
  const taken = new Set([''])
  const names = headings.map(({ text }) => {
    const stem = text.trim().toLowerCase().replace(/[^\p{L}\p{M}\p{Nd}\p{Pc}\- ]/gu, '').replaceAll(' ', '-')
    let [name, number] = [stem, numbers.get(stem) ?? 0]
    while (taken.has(name)) name = `${stem}-${++number}`
    numbers.set(stem, number)
    taken.add(name)
    return name
  })
  return names.map((name) => {
    const plain = withoutEmojiMarks(name)
    if (taken.has(plain)) return name
    taken.add(plain)
    return plain
  })
}

/** Variation selectors and keycaps are left of an emoji. Released addresses have them. */
export const withoutEmojiMarks = (name: string): string => name.replace(/[\ufe00-\ufe0f]|\u20e3/g, '')
