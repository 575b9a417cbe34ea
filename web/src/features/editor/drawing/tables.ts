import type { SyntaxNode } from '@lezer/common'
import { cellsOf } from '../marks/cells'
import type { Canvas, Draw } from './canvas'
import { directionIn } from './direction'
import { depthOf } from './lists'
import { quoteClasses } from './quotes'

/**
 * Draws a row by the browser's own table layout: lines that follow each other and are displayed as
 * rows share their columns. So a cell stays ordinary text, in which cursors, comments, input methods
 * and the edits of others work as everywhere.
 */
const row: Draw = ({ node, name, from }, canvas) => {
  const { doc } = canvas.state
  const line = doc.lineAt(from)
  canvas.line(line.from, name === 'TableHeader' ? 'nw-row nw-row-head' : 'nw-row', 'row')
  const sides = sidesOf(canvas, node.parent!)
  const cells = cellsOf(line, from)
  let shown = line.from - 1
  for (const [index, { open, close, from: start, to }] of cells.entries()) {
    const last = index === cells.length - 1
    const [left, right] = [index ? open : line.from, last ? line.to : close]
    const end = canvas.cursorIn(to, close) ?? to // spaces that were just typed
    // CodeMirror would join two neighbours that are alike.
    const classes = `nw-cell nw-column-${index} ${sides[index] ?? ''}`
    canvas.around(left, right, classes, name === 'TableHeader' ? 'columnheader' : 'cell')
    canvas.hide(left, start)
    canvas.hide(end, right)
    canvas.skip(shown, start)
    shown = end
  }
  // For a click behind the last row, the nearest place would be below the table; see rowEnds.
  canvas.skip(shown, node.nextSibling ? line.to + 1 : line.to)
}

/** The side to which each column is aligned. */
function sidesOf({ state: { doc } }: Canvas, table: SyntaxNode): string[] {
  const rule = doc.line(doc.lineAt(table.from).number + 1)
  const marks = rule.text.match(/:?-+:?/g) ?? []
  return marks.map((mark) => (mark.endsWith(':') ? (mark.startsWith(':') ? 'nw-center' : 'nw-end') : ''))
}

/** The line below the headings has no text. */
const rule: Draw = ({ node, from }, canvas) => {
  if (node.parent!.name !== 'Table') return
  const line = canvas.state.doc.lineAt(from)
  canvas.line(line.from, 'nw-row-rule', 'none')
  canvas.hide(line.from, line.to)
  canvas.skip(line.from - 1, line.to + 1)
}

/** Its buttons need room above it, which an empty line gives in part. */
const table: Draw = ({ node, from, to }, canvas) => {
  const { doc } = canvas.state
  const first = doc.lineAt(from)
  const isClose = first.number > 1 && /[^\s>]/.test(doc.line(first.number - 1).text)
  const dir = directionIn(canvas.state, node)
  const classes = ['nw-table', `nw-table-in-${depthOf(node)}`, ...quoteClasses(canvas.state, node)]
  if (isClose) classes.push('nw-table-close')
  canvas.group(first.from, doc.lineAt(to).from + 1, classes.join(' '), { role: 'table', dir })
}

export const tables: Record<string, Draw> = { Table: table, TableHeader: row, TableRow: row, TableDelimiter: rule }
