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
    const { column } = cellAt(table, head)
    const textOf = ({ cells }: Row) =>
      cells[column] ? plain(state.sliceDoc(cells[column].from, cells[column].to)) : ''
    const rows = table.rows.slice(1).map((row) => ({ line: row.line, text: textOf(row).trim() }))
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
    const heading = table.rows[0]!.cells[column]?.to ?? table.from
    dispatch(state.update({ changes, selection: { anchor: heading }, userEvent: 'move.block', filter: false }))
    return true
  }

export const sortAscending = sortRows(1)
export const sortDescending = sortRows(-1)
