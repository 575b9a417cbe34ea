// Keeps formats whole while somebody types in them: a space at their end, a new line, or deleting the last
// letter would turn their marks into text.
import { Annotation, EditorState, type Extension, Prec, StateEffect, StateField, Transaction, type TransactionSpec } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { blocksIn, nodeAround, textIn } from './blocks'
import { marksFor, readsAs, shifted } from './marks'
import { kindOf, type Piece, piecesOf, type Span } from './pieces'

/** In characters. Parsing a longer paragraph again would slow typing down. */
const maxBlock = 10_000

interface Next {
  formats: number
  /** Where the text of an input method begins that does not have them yet. */
  composed?: number
}

const setNext = StateEffect.define<Next>()
/** Ends the wait for an input method. */
const settle = Annotation.define<true>()

/** The formats of what is typed next, if the marks around the cursor do not say them. */
const next: StateField<Next | undefined> = StateField.define<Next | undefined>({
  create: () => undefined,
  update(value, tr) {
    const set = tr.effects.findLast((effect) => effect.is(setNext))
    if (set || !value) return set?.value as Next | undefined
    const isKept = tr.annotation(Transaction.remote) || (!tr.docChanged && tr.newSelection.main.eq(tr.startState.selection.main))
    const composed = value.composed ?? (isComposing(tr) ? tr.startState.selection.main.from : undefined)
    return isKept || isComposing(tr) ? { ...value, composed: composed && tr.changes.mapPos(composed, -1) } : undefined
  },
})

/** Marks that appear beside the text of an input method would break it off. */
const isComposing = (tr: Transaction): boolean =>
  !tr.annotation(settle) && (tr.isUserEvent('input.type.compose') || (tr.isUserEvent('input.type') && tr.startState.field(next)?.composed !== undefined))

/** Types the finished text of an input method once more, which gives it its formats. */
function formatComposed(view: EditorView): void {
  const [from, to] = [view.state.field(next)?.composed, view.state.selection.main.head]
  if (view.composing || from === undefined || from > to) return
  view.dispatch({ changes: { from, to, insert: view.state.sliceDoc(from, to) }, selection: { anchor: to }, userEvent: 'input.type', annotations: settle.of(true) })
}

/** Switches a format on or off for what is typed next. */
export function toggleNext(state: EditorState, format: number): StateEffect<Next> {
  const { head } = state.selection.main
  const block = blockAround(state, { from: head, to: head })
  return setNext.of({ formats: (state.field(next)?.formats ?? formatsAt(piecesOf(textIn(state, block)), head - block.from)) ^ format })
}

/** The block with the spaces typed behind it; an empty one where there is none yet. */
function blockAround(state: EditorState, { from, to }: Span): Span {
  const start = from - /[ \t]*$/.exec(state.sliceDoc(Math.max(0, from - 20), from))![0].length
  const block = blocksIn(state, start, from, 0).find((one) => one.from <= from) // a key does not wait for the parser
  return block ? { from: block.from, to: Math.max(block.to, from) } : { from, to }
}

function formatsAt(pieces: Piece[], at: number): number {
  return (pieces.find(({ to }) => to === at) ?? pieces.find(({ from }) => from === at))?.formats ?? 0
}

/** The change at the cursor, if it is the only one in its block. */
function editOf(tr: Transaction): (Span & { typed: string; block: Span }) | undefined {
  const { main } = tr.startState.selection
  const all: (Span & { typed: string })[] = []
  tr.changes.iterChanges((from, to, _from, _to, typed) => all.push({ from, to, typed: typed.toString() }))
  const edit = all.find(({ from, to }) => from <= main.to && to >= main.from)
  if (!edit || nodeAround(tr.startState, edit.from, /^(?:FencedCode|CodeBlock)$/)) return undefined
  const block = blockAround(tr.startState, edit)
  const isAlone = all.every((one) => one === edit || one.from > block.to || one.to < block.from)
  return isAlone && edit.to <= block.to && block.to - block.from <= maxBlock ? { ...edit, block } : undefined
}

function mended(tr: Transaction): TransactionSpec | undefined {
  const state = tr.startState
  const wanted = state.field(next)?.formats
  const { from: start = 0, to: end = 0, typed = '', block } = editOf(tr) ?? {}
  if (!block) return undefined
  const before = textIn(state, block)
  const [from, to] = [start - block.from, end - block.from]
  const goesOn = from === to && /^\p{L}+$/u.test(before.slice(from - 1, from) + typed) && from > 0
  if (/[*_~=`\\]/.test(typed) || (wanted === undefined && (goesOn || !/[*_~=`]/.test(before)))) return undefined // marks by hand, or none
  const old = piecesOf(before)
  const deleted = old.filter((piece) => piece.from < to && piece.to > from)
  if (deleted.some((piece) => piece.from < from || piece.to > to) || (!typed && !deleted.length)) return undefined // in an address, or in marks
  const formats = wanted ?? deleted[0]?.formats ?? formatsAt(old, from)
  if (wanted === undefined && !formats && !deleted.some((piece) => piece.formats)) return undefined

  // The marks of a new item or quote are no words.
  const breaks = typed.includes('\n')
  const inserted = breaks ? '\n'.padEnd(typed.length) : typed
  const text = before.slice(0, from) + inserted + before.slice(to)
  const left = old.filter((piece) => piece.to <= from)
  const word = left.findLastIndex((piece) => !/^[ \t]$/.test(piece.text))
  if (!breaks) for (const space of left.slice(word + 1)) space.formats |= formats & (left[word]?.formats ?? 0)
  let at = from
  const own = [...inserted].map((sign): Piece => ({ from: at, to: (at += sign.length), text: sign, kind: kindOf(sign), formats: breaks ? 0 : formats }))
  const right = old.filter((piece) => piece.from >= to).map((piece) => ({ ...piece, from: piece.from + at - to, to: piece.to + at - to }))
  const pieces = [...left, ...own, ...right]

  const effects = breaks ? [] : setNext.of({ formats })
  const change = !breaks && readsAs(text, pieces) ? undefined : marksFor(text, pieces, Math.max(0, word), left.length + own.length - 1)
  if (!change) return wanted === undefined ? undefined : { effects }
  const offset = tr.changes.mapPos(block.from, -1)
  const head = Math.min(Math.max(0, tr.newSelection.main.head - offset), text.length)
  return { changes: shifted(change, offset), selection: { anchor: offset + change.mapPos(head, -1) }, effects, sequential: true }
}

/** Typing, deleting and Enter. What is pasted has marks of its own. */
const isByKey = (tr: Transaction) =>
  tr.isUserEvent('input.type') || tr.isUserEvent('delete') || (tr.annotation(Transaction.userEvent) === 'input' && tr.newDoc.lines > tr.startState.doc.lines)

export const typingInFormats: Extension = [
  next,
  EditorView.domEventObservers({ compositionend: (_, view) => void setTimeout(formatComposed, 0, view) }),
  // The highest filter runs last: it sees what the others have made of a key.
  Prec.highest(
    EditorState.transactionFilter.of((tr) => {
      const more = tr.docChanged && isByKey(tr) && !isComposing(tr) && mended(tr)
      return more ? [tr, more] : tr
    }),
  ),
]
