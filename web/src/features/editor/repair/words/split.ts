// Splits words. The pairs of marks around the split end before it, and begin again behind it.
import type { EditorState } from '@codemirror/state'
import type { Pair } from '../../marks/inline'
import { formats, type Piece, piecesOf } from '../../marks/pieces'
import { readMarks } from '../../marks/read'
import type { Span } from '../../marks/span'
import type { Edit, Repair } from '../edit'
import { formatsAt } from '../typing'
import { withMarks } from './marks'
import { keptPieces, maxParagraph, moved, paragraphsAround } from './paragraph'

/** Inserts text with line breaks, or a link. */
export function splitWords(state: EditorState, edit: Edit): Repair {
  const { pairs } = readMarks(state, edit.from)
  const at = outsideEmptyHalves(state, pairs, edit.from)
  const around = pairs.filter(({ open, close }) => open.to <= at && at <= close.from)
  const closing = marksAt(state, around.toReversed(), 'close', at)
  const opening = marksAt(state, around, 'open', at + closing.text.length + edit.insert.length)
  const deleted = { from: at, to: edit.gesture === 'newline' ? behindSpaces(state, at) : at }
  const changes = state.changes({ ...deleted, insert: closing.text + edit.insert + opening.text })
  const plain = { changes, cursor: at + closing.text.length + edit.insert.length }

  const kept = keptPieces(state, deleted, [deleted], changes)
  if (!kept) return plain
  const left = [...kept.filter(({ to }) => to <= at), ...closing.brackets]
  const right = [...opening.brackets, ...kept.filter(({ to }) => to > at)]
  const repair = keepFormats(state, plain, deleted, edit.insert, { left, right })
  const stored = edit.gesture === 'newline' && around.length ? formatsAt(state, edit.from) & ~formats.code : 0
  return stored ? { ...repair, stored } : repair
}

/** Moves a position out of the pairs that have nothing but spaces on one side of it. */
function outsideEmptyHalves(state: EditorState, pairs: Pair[], at: number): number {
  const isBlank = (from: number, to: number) => from <= to && !state.sliceDoc(from, to).trim()
  const without = (left: Pair) => pairs.filter((pair) => pair !== left)
  const opened = pairs.find(({ open }) => isBlank(open.to, at))
  if (opened) return outsideEmptyHalves(state, without(opened), opened.open.from)
  const closed = pairs.find(({ close }) => isBlank(at, close.from))
  return closed ? outsideEmptyHalves(state, without(closed), closed.close.to) : at
}

const behindSpaces = (state: EditorState, at: number) => at + /^ */.exec(state.sliceDoc(at, at + 100))![0].length

/** The marks of one side of pairs, as they are written at a position. That of a link is also a piece. */
function marksAt(state: EditorState, pairs: Pair[], kind: 'open' | 'close', at: number) {
  const source = (pair: Pair) => state.sliceDoc(pair[kind].from, pair[kind].to)
  const text = pairs.map(source).join('')
  const links = pairs.filter(({ name }) => name === 'Link').map(source)
  const brackets = links.map((mark): Piece => {
    const from = at + text.indexOf(mark)
    return { from, to: from + mark.length, text: mark, kind, formats: 0 }
  })
  return { text, brackets }
}

/** Lets the first and the last line of the inserted text look as they did, and their neighbours, too. */
function keepFormats(
  state: EditorState,
  plain: Repair,
  deleted: Span,
  insert: string,
  { left, right }: Record<'left' | 'right', Piece[]>,
): Repair {
  const lines = insert.split('\n')
  const [first, last] = [lines[0]!, lines.at(-1)!]
  if (first.length + last.length > maxParagraph) return plain
  const start = plain.cursor - insert.length
  const head = [...left, ...moved(piecesOf(first), start)]
  const span = paragraphsAround(state, deleted.from, deleted.to)
  const end = plain.changes.mapPos(span.to, 1)
  if (lines.length === 1)
    return withMarks(state, plain, { from: span.from, to: end }, [...head, ...right], deleted.from)

  const lastLine = plain.cursor - last.length
  const tail = [...moved(piecesOf(last), lastLine), ...right]
  const below = withMarks(state, plain, { from: lastLine, to: end }, tail, plain.cursor)
  return withMarks(state, below, { from: span.from, to: start + first.length }, head, deleted.from)
}
