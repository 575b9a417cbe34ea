import type { SyntaxNode } from '@lezer/common'
import type { Canvas, Draw } from './canvas'
import { drawDue } from './due'
import { Box, bullet, Shown } from './widgets'

/** The deepest list that is set in further than the one above it. */
const maxDepth = 8

/** Sets the visible lines of an item in, and draws its date. */
const item: Draw = ({ node, from, to }, canvas) => {
  const { doc } = canvas.state
  const depth = depthOf(node)
  const last = Math.min(to, canvas.end)
  for (let at = doc.lineAt(Math.max(from, canvas.start)).from; at <= last; at = doc.lineAt(at).to + 1) {
    canvas.setIn(at, depth, doc.lineAt(at).to >= from && at <= from)
  }
  drawDue(node, canvas)
}

/** How far a node is set in. */
export function depthOf(node: SyntaxNode): number {
  let depth = 0
  for (let at: SyntaxNode | null = node; at; at = at.parent) if (at.name === 'ListItem') depth++
  return Math.min(maxDepth, depth)
}

/** The number of an item on the page. A list whose first two items have the same number counts. */
function numberOnPage(item: SyntaxNode, { state }: Canvas): number {
  const numberOf = ({ firstChild }: SyntaxNode) => parseInt(state.sliceDoc(firstChild!.from, firstChild!.to))
  const first = item.parent!.firstChild!
  let second = first.nextSibling
  while (second && second.name !== 'ListItem') second = second.nextSibling
  if (!second || numberOf(first) !== numberOf(second)) return numberOf(item)
  let number = numberOf(first)
  for (const cursor = item.cursor(); cursor.prevSibling(); ) if (cursor.name === 'ListItem') number++
  return number
}

/** Bullets and boxes stand for their marks, unless the cursor is in these. Numbers stay. */
const listMark: Draw = ({ node, from, to }, canvas) => {
  const task = node.nextSibling?.name === 'Task' ? node.nextSibling.firstChild : null
  const last = task ? task.to : to
  const end = last + canvas.spacesAt(last, 1)
  if (canvas.touches(from, end - 1)) canvas.mark(from, end, 'nw-item-mark')
  else if (task) canvas.replace(from, end, new Box(/x/i.test(canvas.state.sliceDoc(task.from, task.to))))
  else if (!/\d/.test(canvas.state.sliceDoc(from, to))) canvas.replace(from, end, bullet)
  else {
    const number = numberOnPage(node.parent!, canvas)
    if (String(number) === canvas.state.sliceDoc(from, to - 1)) canvas.mark(from, end, 'nw-item-mark')
    else canvas.replace(from, end, new Shown(`${number}. `, 'nw-item-mark'))
  }
}

export const lists: Record<string, Draw> = { ListItem: item, ListMark: listMark }
