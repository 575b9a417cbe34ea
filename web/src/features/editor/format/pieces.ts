import { IterMode, type SyntaxNodeRef } from '@lezer/common'
import { namedAt } from '@/lib/markdown/named'
import { noteLanguage } from '@/lib/markdown/syntax'

/** The formats of words, as bits. Where two are equally long, the first one is outside. */
export const formats = { struck: 1, highlighted: 2, bold: 4, italic: 8, code: 16 } as const

export const formatOfNode: Record<string, number> = {
  Strikethrough: formats.struck, Highlight: formats.highlighted, StrongEmphasis: formats.bold, Emphasis: formats.italic, InlineCode: formats.code,
}

export interface Span {
  from: number
  to: number
}

/** The least that can have a format. Between two pieces there are only marks of formats, and backslashes. */
export interface Piece extends Span {
  text: string
  formats: number
  /** `whole` is a picture, a formula or the like. `open` and `close` are around the words of a link. */
  kind: 'text' | 'blank' | 'whole' | 'open' | 'close'
  escaped?: boolean
}

/** What keeps a text from being read as the beginning of a block. */
const lead = 'x '

/** The pieces of the text of a paragraph, a heading or a cell. */
export function piecesOf(text: string): Piece[] {
  const all = new Uint8Array(text.length)
  /** By their start: what is more than a character. Marks have no kind. */
  const longer = new Map<number, { to: number; kind?: Piece['kind']; escaped?: boolean }>()
  for (const { 0: mark, index } of text.matchAll(/\[\^[^\s\]]+\]/g)) longer.set(index, { to: index + mark.length, kind: 'whole' })

  function enter({ name, node }: SyntaxNodeRef): boolean {
    const spanOf = (one: Span) => ({ from: one.from - lead.length, to: one.to - lead.length })
    const { from, to } = spanOf(node)
    const set = (kind?: Piece['kind']) => !longer.set(from, { to, kind })
    if (name in formatOfNode) {
      for (let at = from; at < to; at++) all[at]! |= formatOfNode[name]!
      const [open, close] = [spanOf(node.firstChild!), spanOf(node.lastChild!)]
      const padding = name === 'InlineCode' && /^ .*\S.* $/s.test(text.slice(open.to, close.from)) ? 1 : 0
      longer.set(from, { to: open.to + padding }).set(close.from - padding, { to })
    } else if (name === 'Link') {
      const address = node.getChild('URL')
      if (address && namedAt(text.slice(spanOf(address).from, spanOf(address).to))) return set('whole')
      longer.set(from, { to: from + 1, kind: 'open' }).set(spanOf(node.getChildren('LinkMark')[1]!).from, { to, kind: 'close' })
    } else if (name === 'Escape') longer.set(from, { to, kind: 'text', escaped: text[from + 1] !== '|' }) // a cell needs it in code, too
    else if (name === 'URL') return set('text')
    else if (name === 'HardBreak') return set('blank')
    else if (/^(?:Image|Formula|Autolink|Entity)$/.test(name)) return set('whole')
    return true
  }
  noteLanguage.language.parser.parse(lead + text).iterate({ enter, mode: IterMode.IgnoreMounts })

  const pieces: Piece[] = []
  for (let at = 0; at < text.length; ) {
    const character = characterAt(text, at)
    const { to, kind, escaped } = longer.get(at) ?? { to: at + character.length, kind: kindOf(character) }
    const from = escaped ? at + 1 : at
    if (kind) pieces.push({ from, to, kind, escaped, text: text.slice(from, to), formats: all[at]! })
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
export const isWord = ({ kind, text }: Piece): boolean => kind === 'whole' || (kind === 'text' && /^[^\p{P}\p{S}]/u.test(text))
