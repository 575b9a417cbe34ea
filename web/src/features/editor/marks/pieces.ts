import { Text } from '@codemirror/state'
import { IterMode, type SyntaxNodeRef } from '@lezer/common'
import { noteLanguage } from '@/lib/markdown/syntax'
import { inlineMark, inlineNodes } from './inline'
import type { Span } from './span'

/** The formats of words, as bits. Where two are equally long, the first one is outside. */
export const formats = { struck: 1, highlighted: 2, bold: 4, italic: 8, code: 16 } as const

export const formatOfNode: Record<string, number> = {
  Strikethrough: formats.struck,
  Highlight: formats.highlighted,
  StrongEmphasis: formats.bold,
  Emphasis: formats.italic,
  InlineCode: formats.code,
}

/** The least that can have a format. Between two pieces there are only marks of formats, and backslashes. */
export interface Piece extends Span {
  text: string
  formats: number
  /** `whole` is a picture, a formula or the like. `open` and `close` are around the words of a link. */
  kind: 'text' | 'blank' | 'whole' | 'open' | 'close'
  escaped?: boolean
  /** A whole piece whose source people edit, such as a formula. */
  isSource?: boolean
}

/** What keeps a text from being read as the beginning of a block. */
const lead = 'x '

/** The pieces of the text of a paragraph, a heading or a cell. */
export function piecesOf(text: string): Piece[] {
  const source = lead + text
  const doc = Text.of(source.split('\n'))
  const bits = new Uint8Array(source.length)
  /** By their start: what is more than a character. Marks have no kind. */
  const longer = new Map<number, Pick<Piece, 'to'> & Partial<Piece>>()
  for (const { 0: footnote, index } of source.matchAll(/\[\^[^\s[\]]+\]/g)) {
    longer.set(index, { to: index + footnote.length, kind: 'whole', isSource: true })
  }

  function enter({ name, node, from, to }: SyntaxNodeRef): boolean {
    const mark = inlineNodes.has(name) ? inlineMark(node, doc) : undefined
    if (mark && 'open' in mark) {
      for (let at = from; at < to; at++) bits[at]! |= formatOfNode[name] ?? 0
      longer.set(from, { to: mark.open.to, kind: name === 'Link' ? 'open' : undefined })
      longer.set(mark.close.from, { to, kind: name === 'Link' ? 'close' : undefined })
      return true
    }
    // In a cell, a bar keeps its backslash also inside code.
    if (name === 'Escape') longer.set(from, { to, kind: 'text', escaped: source[from + 1] !== '|' })
    else if (name === 'URL') longer.set(from, { to, kind: 'text' })
    else if (name === 'Formula' || name === 'Autolink') longer.set(from, { to, kind: 'whole', isSource: true })
    else if (mark) longer.set(from, { to, kind: name === 'HardBreak' ? 'blank' : 'whole' })
    else return true
    return false
  }
  noteLanguage.language.parser.parse(source).iterate({ enter, mode: IterMode.IgnoreMounts })

  const pieces: Piece[] = []
  for (let at = lead.length; at < source.length;) {
    const character = characterAt(source, at)
    const { to, kind, escaped, isSource } = longer.get(at) ?? { to: at + character.length, kind: kindOf(character) }
    const from = escaped ? at + 1 : at
    const [start, end, text] = [from - lead.length, to - lead.length, source.slice(from, to)]
    if (kind) pieces.push({ from: start, to: end, kind, escaped, isSource, text, formats: bits[at]! })
    at = to
  }
  return pieces
}

/** With its accents, or all parts of an emoji. */
const character = /\p{RI}{2}|\s|[^](?:[\p{M}\p{Emoji_Modifier}]|\u200d\p{Extended_Pictographic})*/uy

function characterAt(text: string, at: number): string {
  character.lastIndex = at
  return character.exec(text)![0]
}

export const kindOf = (text: string): Piece['kind'] => (text.trim() ? 'text' : 'blank')

/** Whether a piece is neither punctuation nor a space nor a bracket of a link. */
export const isWord = ({ kind, text }: Piece): boolean =>
  kind === 'whole' || (kind === 'text' && /^[^\p{P}\p{S}]/u.test(text))

/** The pieces of a text that has no marks. */
export function characters(text: string, bits: number, from = 0): Piece[] {
  let to = from
  return [...text].map((sign) => ({ from: to, to: (to += sign.length), text: sign, kind: kindOf(sign), formats: bits }))
}
