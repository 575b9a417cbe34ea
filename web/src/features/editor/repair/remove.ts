// Deletes what is visible. A join drops the prefix of the second line, and walls stay unless their
// whole block goes.
import { type EditorState, findClusterBreak, type Line } from '@codemirror/state'
import { isSamePlace, marksOfPairs, placeAt, skip } from '../marks/cursor'
import { emptyLinesFrom, isGap } from '../marks/gaps'
import { depthOf, isEmpty, itemOf, partOf } from '../marks/prefix'
import { type Marks, type Prefix, prefixAt, readMarks, type Wall } from '../marks/read'
import { covers, isInside, type Span, subtract } from '../marks/span'
import { change, type Edit, type Repair } from './edit'
import { replaceWords } from './words/replace'
import { placeFor, tableMarks } from './tables'
import { takeBack } from './takeBack'

/** A range with all of the atoms that it cuts, and of the blocks whose content it has. */
export function visibleRange(state: EditorState, range: Span): Span {
  const { atoms, walls } = readMarks(state, range.from, range.to)
  let from = placeAt(state, atoms.find((atom) => isInside(atom, range.from))?.from ?? range.from)
  let to = placeAt(state, atoms.find((atom) => isInside(atom, range.to))?.to ?? range.to)
  const outer = walls.map((wall) => wall.outer)
  for (const { block } of walls) {
    if (!block || (from > block.from && to < block.to)) continue
    const content = subtract(block, outer)
    if (content.every((span) => covers({ from, to }, span)) && from < block.to && to > block.from) {
      from = Math.min(from, block.from)
      to = Math.max(to, block.to)
    }
  }
  return { from, to: Math.max(from, to) }
}

/** The parts of a range between the walls and the marks of tables that stay. */
export function segmentsOf(state: EditorState, range: Span): Span[] {
  const standing = readMarks(state, range.from, range.to).walls.filter(({ block }) => !block || !covers(range, block))
  return subtract(range, [...standing.map(({ outer }) => outer), ...tableMarks(state, range.from, range.to)])
}

/** Deletes a visible range. If something is inserted there next, its first line keeps its prefix. */
export function removeRange(state: EditorState, range: Span, keepsPrefix = false): Repair {
  const repairs = segmentsOf(state, range).map((segment) => removeSegment(state, segment, keepsPrefix))
  if (repairs.length < 2) return repairs[0] ?? change(state, [], placeFor(state, range.from).at)
  return { changes: state.changes(repairs.map(({ changes }) => changes)), cursor: repairs[0]!.cursor }
}

function removeSegment(state: EditorState, { from, to }: Span, keepsPrefix: boolean): Repair {
  const marks = readMarks(state, from, to)
  const first = prefixAt(state, from, marks)
  const last = prefixAt(state, to, marks)
  if (first.block === 'code' && last.block === 'code') return change(state, { from, to }, from)
  const words = () => replaceWords(state, { from, to, insert: '', gesture: 'delete' })
  const startsLine = skip(marksOfPairs(marks.pairs), from, -1) <= first.to
  const continuesPair = marks.pairs.some(({ open, close }) => open.from < first.from && close.to > from)
  if (first === last || !startsLine || keepsPrefix || continuesPair) return words()

  // Nothing is left of the first line, so the last one keeps its kind of block.
  const cutsPair = marks.pairs.some(({ open, close }) => open.from < to && to < close.to)
  const losesParent = !!partOf(last, 'item') && depthOf(last) > Math.max(1, depthOf(first))
  if (to === last.to && !cutsPair && !losesParent) return change(state, { from: first.from, to: last.from }, to)
  const { changes, cursor } = words()
  const remains = to === last.to || skip(marksOfPairs(marks.pairs), to, 1) < last.line.to
  const insert = !remains ? '' : losesParent ? outdented(state, last, first) : state.sliceDoc(last.from, last.to)
  if (insert === state.sliceDoc(first.from, first.to)) return { changes, cursor }
  const prefix = state.changes({ from: first.from, to: first.to, insert }).map(changes, true)
  return { changes: changes.compose(prefix), cursor: first.from + insert.length }
}

/** The prefix for an item that takes the place of a line further out. */
function outdented(state: EditorState, item: Prefix, line: Prefix): string {
  const own = partOf(item, 'item')!
  const other = partOf(line, 'item')
  return other
    ? state.sliceDoc(line.from, other.to) + state.sliceDoc(own.to, item.to)
    : state.sliceDoc(own.from, item.to)
}

/** Backspace and Delete without a selection: `edit` is what they would delete in the source. */
export function removeAtCursor(state: EditorState, edit: Edit): Repair {
  const { head } = state.selection.main
  const forward = edit.to > head
  const at = placeAt(state, head)
  const marks = readMarks(state, at)
  const prefix = prefixAt(state, at, marks)
  const literal = !forward && takeBack(state, head)
  if (literal) return literal
  const edge = skip(marksOfPairs(marks.pairs), at, forward ? 1 : -1)
  if (!forward && edge === prefix.to && prefix.block === 'text' && beginsBlock(prefix)) return removePart(state, prefix)

  const wall = marks.walls.find(({ outer }) =>
    forward ? outer.from <= edge && edge < outer.to : outer.from < edge && edge <= outer.to,
  )
  if (wall) return removeAtWall(state, marks, prefix, wall, at, forward)
  const { line } = prefix
  let target = forward ? edit.to : edit.from
  if (forward && edge === line.to) target = acrossLineBreak(state, line, 1)
  else if (!forward && edge === prefix.to) target = acrossLineBreak(state, line, -1)
  else if (forward ? target <= edge : target >= edge)
    target = line.from + findClusterBreak(line.text, edge - line.from, forward, forward)
  else target = forward ? Math.min(target, line.to) : Math.max(target, prefix.to)
  const range = visibleRange(state, { from: Math.min(edge, target), to: Math.max(edge, target) })
  return isSamePlace(state, range.from, range.to) ? change(state, [], at) : removeRange(state, range)
}

/** Where a deletion from the edge of a line ends. One press joins two paragraphs, or deletes an empty one. */
function acrossLineBreak(state: EditorState, line: Line, direction: 1 | -1): number {
  const { doc } = state
  const next = Math.max(0, Math.min(doc.length, direction > 0 ? line.to + 1 : line.from - 1))
  const gap = doc.lineAt(next)
  if (gap.number === line.number || !isGap(state, gap)) return next
  const beyond = direction > 0 ? gap.to + 1 : gap.from - 1
  const { count, text } = emptyLinesFrom(doc, line, direction)
  const joins = count === 1 && prefixAt(state, beyond).block === 'text'
  const hasEmptyParagraph = !!line.text.trim() && count === (text ? 3 : 2)
  return joins || hasEmptyParagraph ? beyond : next
}

/** Whether the last mark of a prefix begins a block. A further line of a quote begins none. */
function beginsBlock({ parts, containers, line }: Prefix): boolean {
  const kind = parts.at(-1)?.kind
  return kind === 'quote' ? containers.at(-1)!.from >= line.from : kind !== undefined
}

/** Backspace at the start of a block makes it text. The text of an item goes to the item above, or below its list. */
function removePart(state: EditorState, prefix: Prefix): Repair {
  const last = prefix.parts.at(-1)!
  const { from } = last.kind === 'task' ? (partOf(prefix, 'item') ?? last) : last
  const item = /item|task/.test(last.kind) ? itemOf(prefix) : undefined
  const hasItemAbove = !!item?.parent && item.parent.from < item.from && !isEmpty(prefix)
  const marker = partOf(prefix, 'item')
  const isLast = hasItemAbove && prefix.containers.length === 1 && !item.nextSibling
  if (isLast)
    return change(state, { from, to: prefix.to, insert: state.doc.lineAt(from - 1).text.trim() && '\n' }, prefix.to)
  const insert = hasItemAbove && marker ? ' '.repeat(marker.to - marker.from) : ''
  return change(state, { from, to: prefix.to, insert }, prefix.to)
}

/**
 * At a wall, a key deletes a divider, an empty block or an empty line, but no view. Backspace enters the block
 * above.
 */
function removeAtWall(
  state: EditorState,
  marks: Marks,
  prefix: Prefix,
  wall: Wall,
  at: number,
  forward: boolean,
): Repair {
  const { doc } = state
  const { line } = prefix
  const outer = marks.walls.map((each) => each.outer)
  const isView = wall.name === 'View'
  const block = isView ? undefined : (wall.block ?? foldOf(state, wall))
  if (block && !subtract(block, outer).length && (wall.name !== 'Fold' || covers(block, { from: at, to: at }))) {
    if (at >= block.from && at <= block.to) return change(state, block, at)
    const from = doc.lineAt(block.from).from
    return change(state, forward ? { from: from - 1, to: block.to } : { from, to: block.to + 1 }, at)
  }
  const isInBlock = !isView && forward !== wall.opens
  if (!forward && isInBlock && wall.name === 'Fold' && block) {
    const tags = readMarks(state, block.from, block.to).walls.filter((each) => each.block?.from === block.from)
    const lineOf = ({ from, to, outer }: Wall) =>
      outer.from < from && outer.to > to
        ? { from: doc.lineAt(from).from, to: Math.min(doc.length, to + 1) }
        : { from, to }
    return change(state, tags.map(lineOf), at)
  }
  if (isInBlock) return change(state, [], at)
  const cursor = placeAt(
    state,
    forward ? Math.min(doc.length, wall.outer.to) : Math.max(0, wall.outer.from),
    forward ? 1 : -1,
  )
  if (prefix.block !== 'text' || !isEmpty(prefix)) return change(state, [], forward ? at : cursor)
  return change(state, forward ? { from: line.from, to: line.to + 1 } : { from: line.from - 1, to: line.to }, cursor)
}

/** The fold that a wall opens, however long it is. */
function foldOf(state: EditorState, wall: Wall): Span | undefined {
  if (!wall.opens) return undefined
  return readMarks(state, wall.from, state.doc.length).walls.find(({ from }) => from === wall.from)?.block
}
