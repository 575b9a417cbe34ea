// Reads the paragraph around an edit as pieces: visible characters, each with its formats.
import type { ChangeSet, EditorState } from '@codemirror/state'
import { blocksIn, textIn } from '../../marks/blocks'
import { characters, type Piece, piecesOf } from '../../marks/pieces'
import { covers, isInside, type Span } from '../../marks/span'

/** In characters. No longer text is parsed again at a keystroke, so that typing stays fast. */
export const maxParagraph = 10_000

/** The paragraph, heading or cell at a position, with the spaces around it. */
export function paragraphAt(state: EditorState, at: number): Span {
  const line = state.doc.lineAt(at)
  const before = line.text.slice(0, at - line.from)
  const after = line.text.slice(at - line.from)
  const [block] = blocksIn(state, line.from + before.trimEnd().length, line.to - after.trimStart().length)
  if (!block || block.to < line.from || block.from > line.to) return { from: at, to: at }
  const span = { from: Math.min(block.from, at), to: Math.max(block.to, at) }
  if (span.to - span.from <= maxParagraph) return span
  return { from: Math.max(span.from, line.from), to: Math.min(span.to, line.to) }
}

export function paragraphsAround(state: EditorState, from: number, to: number): Span {
  return { from: paragraphAt(state, from).from, to: paragraphAt(state, to).to }
}

export const moved = (pieces: Piece[], by: number): Piece[] =>
  pieces.map((piece) => ({ ...piece, from: piece.from + by, to: piece.to + by }))

/**
 * The pieces around a range that outlast its change, at their new positions. Undefined in a very long
 * line, and if the range ends in something that only looks like a link, such as `a[0][1]`.
 */
export function keptPieces(state: EditorState, range: Span, deleted: Span[], changes: ChangeSet): Piece[] | undefined {
  const read = (span: Span) => moved(piecesOf(textIn(state, span)), span.from)
  const first = paragraphAt(state, range.from)
  const last = paragraphAt(state, range.to)
  if (Math.max(first.to - first.from, last.to - last.from) > maxParagraph) return undefined
  const all = last.from <= first.to ? read({ from: first.from, to: last.to }) : [...read(first), ...read(last)]
  const isCut = (piece: Piece) => isInside(piece, range.from) || isInside(piece, range.to)
  if (all.some((piece) => isCut(piece) && piece.kind !== 'text' && !piece.isSource)) return undefined
  return all
    .flatMap((piece) => (isCut(piece) ? characters(piece.text, piece.formats, piece.from) : piece))
    .filter((piece) => !deleted.some((span) => covers(span, piece)))
    .map((piece) => {
      const to = changes.mapPos(piece.from + 1, -1) - 1 + piece.text.length
      return { ...piece, from: to - piece.text.length, to }
    })
}
