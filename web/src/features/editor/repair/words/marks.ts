// The last step of an edit of words: the Markdown must show the wanted pieces.
import { ChangeSet, type EditorState } from '@codemirror/state'
import { textIn } from '../../marks/blocks'
import type { Piece } from '../../marks/pieces'
import type { Span } from '../../marks/span'
import type { Edit, Repair } from '../edit'
import { draftOf, withEscapes, withoutStaleEscapes } from '../escapes'
import { completeShortcut } from '../inlineShortcuts'
import { lookAlike, marksFor, shifted } from '../serialize'
import { moved } from './paragraph'

/**
 * Escapes signs and rewrites the marks near `at`, if a range of the changed text does not show the wanted pieces.
 * Only typing completes shortcuts.
 */
export function withMarks(
  state: EditorState,
  repair: Repair,
  range: Span,
  wanted: Piece[],
  at: number,
  gesture?: Edit['gesture'],
): Repair {
  const { changes, cursor } = repair
  const own = { from: at - range.from, to: Math.min(cursor, range.to) - range.from }
  const given = draftOf(textIn({ doc: changes.apply(state.doc) }, range), moved(wanted, -range.from))
  const typed = gesture === 'type' ? (completeShortcut(given, own.to) ?? withoutStaleEscapes(given, own.from)) : given
  const { text, pieces, shown, changes: escapes } = withEscapes(typed, gesture === 'text' ? own : undefined)
  const mapped = (position: number) => escapes.mapPos(Math.min(position, escapes.length))
  const marks = !lookAlike(shown, pieces) && marksNear(text, pieces, mapped(own.from), mapped(own.to))
  const fix = ChangeSet.of(shifted(marks ? escapes.compose(marks) : escapes, range.from), changes.newLength)
  return { changes: changes.compose(fix), cursor: fix.mapPos(cursor, cursor > range.to ? 1 : -1) }
}

function marksNear(text: string, pieces: Piece[], start: number, end: number): ChangeSet | undefined {
  const first = Math.max(
    0,
    pieces.findLastIndex(({ to, kind }) => to <= start && kind !== 'blank'),
  )
  const last = Math.max(
    first,
    pieces.findLastIndex(({ from }) => from < end),
  )
  return (
    marksFor(text, pieces, first, last) ??
    marksFor(text, pieces, 0, pieces.length - 1) ??
    withoutFormats(text, pieces, first, last)
  )
}

/** The last resort where Markdown cannot give a word its formats: the word loses them. */
function withoutFormats(text: string, pieces: Piece[], first: number, last: number): ChangeSet | undefined {
  const start = pieces.findLastIndex(({ kind }, index) => kind === 'blank' && index < first)
  const blank = pieces.findIndex(({ kind }, index) => kind === 'blank' && index > last)
  const end = blank < 0 ? pieces.length : blank
  const plain = pieces.map((piece, index) => (index > start && index < end ? { ...piece, formats: 0 } : piece))
  return marksFor(text, plain, 0, pieces.length - 1)
}
