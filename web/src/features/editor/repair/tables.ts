// What the filter needs to keep tables whole: typing and deleting change only what stands in cells.
// A new line in a cell is a `<br>`, and text below a table does not become its last row. A table
// that is selected as a whole can be deleted.
import { EditorState } from '@codemirror/state'
import { inCell } from '@/lib/markdown/text'
import { treeUpTo } from '../marks/blocks'
import type { Cell } from '../marks/cells'
import type { Span } from '../marks/span'
import { tableNode, tableOf } from '../marks/tables'

/** Keeps the cursor out of the place behind a row's last mark: a click there means the last cell. */
export const rowEnds = EditorState.transactionFilter.of((tr) => {
  if (tr.docChanged || !tr.selection?.main.empty || !tr.isUserEvent('select')) return tr
  const { head } = tr.selection.main
  const line = tr.startState.doc.lineAt(head)
  if (head !== line.to || !line.length || !tableNode(tr.startState, head)) return tr
  const { at } = placeFor(tr.startState, head)
  return at === head ? tr : [tr, { selection: { anchor: at } }]
})

/** The part of a cell that people write in. A space before the next mark belongs to the mark. */
function spanOf(state: EditorState, { from, close }: Cell): Span {
  const space = state.sliceDoc(close - 1, close) === ' ' ? 1 : 0
  return { from, to: Math.max(from, close - space) }
}

/** Where text can be inserted that somebody wants to have here, and how it must look there. */
export function placeFor(state: EditorState, at: number): { at: number; convert(text: string): string } {
  const line = state.doc.lineAt(at)
  const table = tableNode(state, line.to)
  if (!table) {
    const isBelow = !line.length && line.number > 1 && tableNode(state, line.from - 1)
    return { at, convert: (text) => (isBelow && !text.startsWith('\n') ? `\n${text}` : text) }
  }
  const { rows } = tableOf(state, table)
  const row = rows.find((row) => row.line.from === line.from) ?? rows[0]!
  const spans = row.cells.map((cell) => spanOf(state, cell))
  const distance = ({ from, to }: Span) => Math.max(from - at, at - to, 0)
  const { from, to } = spans.reduce((best, span) => (distance(span) < distance(best) ? span : best))
  return { at: Math.min(Math.max(at, from), to), convert: inCell }
}

/** The marks of the tables that an edit touches without covering them. */
export function tableMarks(state: EditorState, from: number, to: number): Span[] {
  const marks: Span[] = []
  if (from === to) return marks
  treeUpTo(state, to).iterate({
    from: Math.max(0, from - 2),
    to: Math.min(state.doc.length, to + 1),
    enter: ({ name, node }) => {
      if (name !== 'Table' || (from <= node.from && to >= node.to)) return
      const { rows } = tableOf(state, node)
      // Text that stays above the table keeps the empty line between them.
      const start = rows[0]!.line.from
      const keepsGap = from > state.doc.lineAt(from).from && state.sliceDoc(Math.max(0, start - 2), start) === '\n\n'
      let end = start - (keepsGap ? 2 : 1)
      for (const cell of rows.flatMap(({ cells }) => cells)) {
        const span = spanOf(state, cell)
        marks.push({ from: end, to: span.from })
        end = span.to
      }
      // The empty line below ends the table.
      const below = /^\n(?:\n(?=[^\n]))?/.exec(state.sliceDoc(node.to, node.to + 3))?.[0].length ?? 0
      marks.push({ from: end, to: node.to + below })
    },
  })
  return marks
}
