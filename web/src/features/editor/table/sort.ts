import type { StateCommand } from '@codemirror/state'
import { plain } from '@/lib/markdown/plain'
import { comparing } from '@/lib/properties/order'
import { refusesMove } from '../collaboration/busy'
import { cellAt, type Row, tableAt } from '../marks/tables'

/** Sorts the rows by the cursor's column. */
const sortRows =
  (order: 1 | -1): StateCommand =>
  ({ state, dispatch }) => {
    const { head } = state.selection.main
    const table = tableAt(state, head)
    if (!table) return false
    const { row, column } = cellAt(table, head)
    const textOf = ({ cells }: Row) =>
      cells[column] ? plain(state.sliceDoc(cells[column].from, cells[column].to)) : ''
    const rows = table.rows.slice(1).map((one) => ({ line: one.line, text: textOf(one).trim() }))
    const compare = comparing(
      rows.map(({ text }) => text),
      order,
    )
    const sorted = rows.toSorted((a, b) => compare(a.text, b.text))
    // Each row is replaced by itself, so that a comment finds its row by the length.
    const changes = rows.flatMap(({ line: { from, to, text } }, index) => {
      const insert = sorted[index]!.line.text
      return insert === text ? [] : [{ from, to, insert }]
    })
    if (changes.some((row) => refusesMove(state, row))) return true
    // The cursor stays in its row.
    const own = rows[row - 1]
    const above = own ? sorted.slice(0, sorted.indexOf(own)) : []
    const start = above.reduce((at, { line }) => at + line.length + 1, rows[0]?.line.from ?? 0)
    const anchor = own ? start + head - own.line.from : head
    dispatch(state.update({ changes, selection: { anchor }, userEvent: 'move.block', filter: false }))
    return true
  }

export const sortAscending = sortRows(1)
export const sortDescending = sortRows(-1)
