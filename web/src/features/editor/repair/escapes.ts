// Gives a backslash to the signs that would not show without one, and to no others.
import { ChangeSet, type ChangeSpec } from '@codemirror/state'
import { characters, formats, type Piece, piecesOf } from '../marks/pieces'
import type { Span } from '../marks/span'
import { lookAlike } from './serialize'

/** The text of a block, the pieces that it should show, and the changes that have led to it. */
export interface Draft {
  text: string
  pieces: Piece[]
  changes: ChangeSet
}

/** Text without these characters has no inline marks. */
export const signs = /[*_~=`[\\<&$]/

/** A backslash can free other signs to become marks. After so many rounds, all signs get one. */
const maxRounds = 5

export const draftOf = (text: string, pieces: Piece[]): Draft => ({
  text,
  pieces,
  changes: ChangeSet.empty(text.length),
})

/** Adds or removes the backslashes of some pieces. */
export function setEscaped(draft: Draft, chosen: Piece[], escaped: boolean): Draft {
  const changed = new Set(chosen.filter((piece) => !piece.escaped === escaped))
  const specs: ChangeSpec[] = []
  let shift = 0
  const pieces = draft.pieces.map((piece) => {
    const { from, to } = piece
    if (!changed.has(piece)) return { ...piece, from: from + shift, to: to + shift }
    specs.push(escaped ? { from, insert: '\\' } : { from: from - 1, to: from })
    shift += escaped ? 1 : -1
    return { ...piece, escaped, from: from + shift, to: to + shift }
  })
  const changes = ChangeSet.of(specs, draft.text.length)
  return { text: applied(changes, draft.text), pieces, changes: draft.changes.compose(changes) }
}

/** `ChangeSet.apply` would copy a line once for each change in it. */
function applied(changes: ChangeSet, text: string): string {
  const parts: string[] = []
  let kept = 0
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    parts.push(text.slice(kept, from), inserted.toString())
    kept = to
  })
  return parts.join('') + text.slice(kept)
}

/**
 * Escapes the signs that would be read as marks, and also returns what the text shows then. No formula,
 * footnote or address in angle brackets begins or ends in the span `literal`.
 */
export function withEscapes(given: Draft, literal?: Span): Draft & { shown: Piece[] } {
  let shown = piecesOf(given.text)
  let draft = { ...given, pieces: dissolved(given.pieces, shown) }
  for (let round = 0; round <= maxRounds; round++) {
    const span = literal && { from: draft.changes.mapPos(literal.from), to: draft.changes.mapPos(literal.to) }
    const lost = lostSigns(draft, shown, span)
    if (!lost.length) break
    draft = setEscaped(draft, round < maxRounds ? lost : draft.pieces.filter(isBareSign), true)
    shown = piecesOf(draft.text)
  }
  return { ...draft, shown }
}

/** A formula or an address that is none any more consists of its characters. */
function dissolved(pieces: Piece[], shown: Piece[]): Piece[] {
  const isLong = ({ isSource, kind, text }: Piece) => isSource || (kind === 'text' && /.[:@]/.test(text))
  const starts = new Set(shown.filter(isLong).map(({ from }) => from))
  return pieces.flatMap((piece) =>
    isLong(piece) && !starts.has(piece.from) ? characters(piece.text, piece.formats, piece.from) : piece,
  )
}

const isBareSign = (piece: Piece): boolean =>
  piece.kind === 'text' && !piece.escaped && !(piece.formats & formats.code) && /^[*_~=`[\]\\<&$!]$/.test(piece.text)

function lostSigns({ text, pieces }: Draft, shown: Piece[], literal?: Span): Piece[] {
  const owners = Array<Piece | undefined>(text.length)
  for (const piece of shown) owners.fill(piece, piece.from, piece.to)
  const isLiteral = (at: number) => !!literal && literal.from <= at && at < literal.to
  const lost = pieces.filter(isBareSign).filter(({ from }) => {
    const owner = owners[from]
    if (owner?.from !== from) return !owner
    if (owner.isSource) return isLiteral(from) || isLiteral(owner.to - 1)
    return owner.kind !== 'text' || owner.text === '\\|'
  })
  // Behind an address, a backslash would become a part of it. Escaping the other half of the pair is enough.
  const apart = lost.filter(({ from }) => ![1, 2].some((back) => owners[from - back]?.text.match(/^\w+:\/\//)))
  return apart.length ? apart : lost
}

/** A `_` or a backslash may have needed its escape only as long as it ended a word. `at` is where the word goes on. */
export function withoutStaleEscapes(draft: Draft, at: number): Draft {
  const last = draft.pieces.find(({ to }) => to === at)
  if (!last?.escaped || !/[_\\]/.test(last.text) || !/[\p{L}\d]/u.test(draft.text[at] ?? '')) return draft
  const same = draft.pieces.filter(({ text, escaped, to }) => escaped && text === last.text && to <= at)
  const bare = setEscaped(draft, same.slice(last.text === '_' ? -2 : -1), false)
  return lookAlike(piecesOf(bare.text), bare.pieces) ? bare : draft
}
