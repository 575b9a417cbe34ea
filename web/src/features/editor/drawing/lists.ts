import type { EditorState } from '@codemirror/state'
import type { WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { stateOf } from '@/lib/markdown/box'
import type { Prefix, PrefixPart } from '../marks/read'
import { Box, bullet, Shown } from './widgets'

/** The deepest list that is set in further than the one above it. */
export const maxDepth = 8

/** How far a node is set in. */
export function depthOf(node: SyntaxNode): number {
  let depth = 0
  for (let at: SyntaxNode | null = node; at; at = at.parent) if (at.name === 'ListItem') depth++
  return Math.min(maxDepth, depth)
}

/** The number of an item on the page. A list whose first two items have the same number counts. */
function numberOnPage(item: SyntaxNode, state: EditorState): number {
  const numberOf = ({ firstChild }: SyntaxNode) => parseInt(state.sliceDoc(firstChild!.from, firstChild!.to))
  const first = item.parent!.firstChild!
  let second = first.nextSibling
  while (second && second.name !== 'ListItem') second = second.nextSibling
  if (!second || numberOf(first) !== numberOf(second)) return numberOf(item)
  let number = numberOf(first)
  for (const cursor = item.cursor(); cursor.prevSibling();) if (cursor.name === 'ListItem') number++
  return number
}

/** The bullet, number or box for a part of a prefix. A task has only its box. */
export function markerWidget(
  state: EditorState,
  part: PrefixPart,
  { parts, containers }: Prefix,
): WidgetType | undefined {
  const source = state.sliceDoc(part.from, part.to)
  if (part.kind === 'task') return new Box(stateOf(source))
  if (parts[parts.indexOf(part) + 1]?.kind === 'task') return undefined
  const item = containers.findLast(({ name, from }) => name === 'ListItem' && from <= part.from)!
  return /\d/.test(source) ? new Shown(`${numberOnPage(item, state)}. `, 'nw-item-mark') : bullet
}
