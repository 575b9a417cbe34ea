import type { ChangeSpec, EditorState } from '@codemirror/state'
import { textIn } from '../marks/blocks'
import { marksOfPairs, skip } from '../marks/cursor'
import { piecesOf } from '../marks/pieces'
import { continuation } from '../marks/prefix'
import { type Prefix, prefixAt, readMarks } from '../marks/read'
import { covers, type Span } from '../marks/span'
import { tableAt } from '../marks/tables'
import { paragraphAt } from '../repair/words/paragraph'
import { visibleRange } from '../repair/remove'
import { markdownOf } from '../repair/serialize'

/**
 * Balanced Markdown that shows what a selection shows. Words from one line have no prefix, and a part
 * of a block of code is its bare text.
 */
export function excerptOf(state: EditorState, selection: Span): string {
  const { doc } = state
  if (selection.from === 0 && selection.to === doc.length) return doc.toString()
  const { from, to } = visibleRange(state, selection)
  const marks = readMarks(state, from, to)
  const first = prefixAt(state, from, marks)
  const last = prefixAt(state, to, marks)
  if (first.block === 'code' && last.block === 'code' && first.fence?.from === last.fence?.from) {
    const lines = marks.prefixes.filter(({ line }) => line.to >= from && line.from <= to)
    return lines.map((prefix) => doc.sliceString(Math.max(from, prefix.to), Math.min(to, prefix.line.to))).join('\n')
  }
  const isInCell = first.block === 'table' && paragraphAt(state, from).to >= to
  if (first === last && (first.block === 'text' || isInCell)) return wordsOf(state, from, to)

  // The changes make the first and the last line whole, and remove the tags of folds that are not.
  const changes: ChangeSpec[] = marks.walls.filter(
    ({ name, block }) => name === 'Fold' && !(block && covers({ from, to }, block)),
  )
  const head = headOf(state, first, from, to)
  const tail = tailOf(state, last, Math.max(from, head.to), to)
  const inner = state.changes(changes)
  const middle = inner.apply(doc).sliceString(inner.mapPos(head.to), inner.mapPos(Math.max(head.to, tail.from)))
  return outdented(head.text + middle + tail.text)
}

/** The Markdown for the start of an excerpt, and the position from which the source follows. */
function headOf(state: EditorState, prefix: Prefix, from: number, to: number): { text: string; to: number } {
  const { doc } = state
  const { line, block, fence } = prefix
  const marks = doc.sliceString(line.from, prefix.to)
  const table = block === 'table' ? tableAt(state, line.to) : undefined
  if (table) {
    const { to: end } = table.rule.line
    return { text: doc.sliceString(table.rows[0]!.line.from, end), to: Math.max(end, line.from - 1) }
  }
  if (fence && block === 'code') return { text: `${doc.lineAt(fence.from).text}\n${marks}`, to: from }
  if (block !== 'text') return { text: marks, to: from }
  const paragraph = paragraphAt(state, from)
  const end = Math.max(from, paragraph.to)
  if (from === prefix.to && paragraph.from >= line.from && end <= to) return { text: marks, to: from }
  const words = wordsOf(state, from, Math.min(end, to)).replace(/^ +/, marks ? '' : '$&')
  return { text: words ? marks + words : '', to: Math.min(end, to) }
}

/** The Markdown for the end of an excerpt, and the position up to which the source precedes it. */
function tailOf(state: EditorState, prefix: Prefix, from: number, to: number): { text: string; from: number } {
  const { line, block, fence } = prefix
  if (block === 'table') return { text: '', from: Math.max(line.to, tableAt(state, line.to)!.rule.line.to) }
  if (fence && block === 'code') {
    const { from, to: end } = fence.firstChild!
    return { text: `\n${continuation(state, prefix)}${state.sliceDoc(from, end)}`, from: to }
  }
  const paragraph = paragraphAt(state, to)
  if (block !== 'text' || from >= to || paragraph.to === to)
    return { text: '', from: to === prefix.to ? line.from : to }
  const startsLine = skip(marksOfPairs(readMarks(state, to).pairs), to, -1) === prefix.to
  if (startsLine && paragraph.from >= line.from) return { text: '', from: line.from }
  const start = Math.max(from, paragraph.from)
  return { text: wordsOf(state, start, startsLine ? line.from : to), from: start }
}

/** A part of one paragraph, with the marks that its formats and links need. */
function wordsOf(state: EditorState, from: number, to: number): string {
  const paragraph = paragraphAt(state, from)
  const { pairs } = readMarks(state, from, to)
  const start = skip(marksOfPairs(pairs), from, 1)
  const end = skip(marksOfPairs(pairs), to, -1)
  const links = pairs.filter(({ name, open, close }) => name === 'Link' && open.to < end && close.from > start)
  const pieces = piecesOf(textIn(state, paragraph)).flatMap((piece) => {
    const span = { from: paragraph.from + piece.from, to: paragraph.from + piece.to }
    if (piece.kind === 'open' || piece.kind === 'close')
      return marksOfPairs(links).some((mark) => covers(mark, span)) ? piece : []
    const text = state.sliceDoc(Math.max(start, span.from), Math.min(end, span.to))
    return span.from < end && span.to > start ? { ...piece, text } : []
  })
  return markdownOf(pieces).replace(/^ *(?:(?=[-+*] |#+ |>)|\d+(?=[.)] ))/, '$&\\') // it would begin a block
}

/** Removes the indentation that the first line has from items that are not copied. */
function outdented(text: string): string {
  const by = /^\n*( *)/.exec(text)![1]!.length
  return by ? text.replace(new RegExp(`^ {1,${by}}`, 'gm'), '') : text
}
