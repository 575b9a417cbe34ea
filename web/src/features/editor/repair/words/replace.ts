// Replaces words and keeps their formats and links. A pair of marks lives while any of its content does.
import type { EditorState } from '@codemirror/state'
import { marksOfPairs, skip } from '../../marks/cursor'
import type { Pair } from '../../marks/inline'
import { characters, formats, type Piece, piecesOf } from '../../marks/pieces'
import { readMarks } from '../../marks/read'
import { covers, type Span, subtract } from '../../marks/span'
import { type Edit, isLiteral, type Repair } from '../edit'
import { signs } from '../escapes'
import { formatsAt, typing } from '../typing'
import { withMarks } from './marks'
import { keptPieces, maxParagraph, moved, paragraphsAround } from './paragraph'

/** Replaces a range that has no wall inside by text without a line break. */
export function replaceWords(state: EditorState, given: Edit): Repair {
  const { pairs } = readMarks(state, given.from, given.to)
  const edit = apartFromDate(state, insideMarks(pairs, given))
  const deleted = deletedBy(state, pairs, edit)
  const changes = state.changes([{ from: edit.from, insert: edit.insert }, ...deleted])
  const plain = { changes, cursor: changes.mapPos(edit.from, -1) + (given.insert ? edit.insert.length : 0) }
  if (continuesWord(state, edit)) return plain

  const bits = formatsFor(state, edit)
  const repair = keepFormats(state, edit, deleted, plain, bits)
  return storesFormats(state, edit, bits) ? { ...repair, stored: bits } : repair
}

/** Leaves the marks at the ends of a range out of it. */
function insideMarks(pairs: Pair[], edit: Edit): Edit {
  const marks = marksOfPairs(pairs)
  const from = edit.from < edit.to ? Math.min(edit.to, skip(marks, edit.from, 1)) : edit.from
  return { ...edit, from, to: Math.max(from, skip(marks, edit.to, -1)) }
}

/** A letter directly behind a date would make it text. */
function apartFromDate(state: EditorState, edit: Edit): Edit {
  const isBehindDate = readMarks(state, edit.from).atoms.some(({ name, to }) => name === 'Date' && to === edit.from)
  const follows = edit.insert || state.sliceDoc(edit.to, edit.to + 1)
  return isBehindDate && /^[a-z\d-]/i.test(follows) ? { ...edit, insert: ` ${edit.insert}` } : edit
}

/** The visible text of a range, and the marks that go with it. */
function deletedBy(state: EditorState, pairs: Pair[], edit: Edit): Span[] {
  const range = { from: edit.from, to: edit.to }
  const emptied = range.from < range.to ? pairs.filter((pair) => isEmptied(state, pairs, pair, edit)) : []
  const seam =
    range.from < range.to
      ? seamOfLink(
          state,
          pairs.filter((pair) => !emptied.includes(pair)),
          edit,
        )
      : []
  const dead = [...marksOfPairs(emptied), ...seam]
  const living = marksOfPairs(pairs).filter((mark) => !dead.includes(mark))
  return [...subtract(range, living), ...dead.filter((mark) => !covers(range, mark))]
}

function isEmptied(state: EditorState, pairs: Pair[], pair: Pair, edit: Edit): boolean {
  const { open, close } = pair
  const { from, to, insert } = edit
  if (close.to <= from || open.from >= to || takesFormat(pair, edit)) return false
  const isBlank = (span: Span) =>
    span.from >= span.to ||
    subtract(span, marksOfPairs(pairs)).every((rest) => !state.sliceDoc(rest.from, rest.to).trim())
  const hasNothingLeft = isBlank({ from: open.to, to: from }) && isBlank({ from: to, to: close.from })
  return hasNothingLeft && (!insert || open.to >= from || close.from <= to)
}

/** Typing over formatted words keeps their format, but not their link. */
function takesFormat({ name, open }: Pair, { from, insert, gesture }: Edit): boolean {
  const keeps = gesture === 'text' || (gesture === 'type' && name !== 'Link')
  return keeps && !!insert.trim() && open.to <= from
}

/** The marks between the halves of a link that become one again. */
function seamOfLink(state: EditorState, pairs: Pair[], { from, to, insert }: Edit): Span[] {
  const links = pairs.filter(({ name }) => name === 'Link')
  const first = links.find(({ close }) => close.to === from)
  const second = links.find(({ open }) => open.from === to)
  const address = ({ close }: Pair) => state.sliceDoc(close.from, close.to)
  return first && second && !insert && address(first) === address(second) ? [first.close, second.open] : []
}

/** Letters behind a letter change no mark. Most keys end here. */
function continuesWord(state: EditorState, { from, to, insert }: Edit): boolean {
  const word = state.sliceDoc(Math.max(0, from - 1), from) + insert
  return from === to && /^\p{L}{2,}$/u.test(word) && state.field(typing).stored === undefined
}

/** The formats of the new text. */
function formatsFor(state: EditorState, { from, to, gesture }: Edit): number {
  const stored = gesture === 'type' ? state.field(typing).stored : undefined
  return stored ?? (from < to && gesture === 'paste' ? 0 : formatsAt(state, from))
}

/** Gives the new text its formats, and leaves the rest of the paragraph as it looked. */
function keepFormats(state: EditorState, edit: Edit, deleted: Span[], plain: Repair, bits: number): Repair {
  const { from, to, insert } = edit
  const { changes } = plain
  const span = paragraphsAround(state, from, to)
  const hasMarks = bits || signs.test(state.sliceDoc(span.from, from) + insert + state.sliceDoc(to, span.to))
  const kept = hasMarks && insert.length <= maxParagraph && keptPieces(state, { from, to }, deleted, changes)
  if (!kept) return plain
  const at = changes.mapPos(from, -1)
  const own = moved(isLiteral(edit) ? characters(insert, bits) : piecesWith(insert, bits), at)
  const range = { from: changes.mapPos(span.from, -1), to: changes.mapPos(span.to, 1) }
  return withMarks(state, plain, range, joined(kept, own, at), at, edit.gesture)
}

/** Markdown has no marks for a format that begins or ends with a space, or has no text. */
function storesFormats(state: EditorState, { from, to, insert, gesture }: Edit, bits: number): boolean {
  const isBackward = gesture === 'delete' && state.selection.main.to > from && to <= state.doc.lineAt(from).to
  const isSpace = gesture === 'type' && !insert.trim()
  return (isBackward || isSpace) && (bits !== 0 || state.field(typing).stored !== undefined)
}

function piecesWith(markdown: string, bits: number): Piece[] {
  if (bits & formats.code) return characters(markdown, bits)
  return piecesOf(markdown).map((piece) => ({ ...piece, formats: piece.formats | bits }))
}

/** Puts new pieces among the others. The spaces before them get the formats of both neighbours. */
function joined(kept: Piece[], own: Piece[], at: number): Piece[] {
  const left = kept.filter(({ to }) => to <= at)
  const word = left.findLastIndex(({ text }) => !/^[ \t]$/.test(text))
  const shared = (left[word]?.formats ?? 0) & (own[0]?.formats ?? 0)
  const spaces = left.slice(word + 1).map((space) => ({ ...space, formats: space.formats | shared }))
  return [...left.slice(0, word + 1), ...spaces, ...own, ...kept.slice(left.length)]
}
