import type { EditorState, StateCommand } from '@codemirror/state'
import { isWithheld } from '../marks/withheld'
import { moveItemOut } from '../lists/indent'
import { nodeAround } from '../marks/blocks'
import { marksOfPairs, placeAt, skip } from '../marks/cursor'
import { continuation, indentAt, isEmpty, itemOf, partOf, successor } from '../marks/prefix'
import { isItem, type Marks, type Prefix, prefixAt, readMarks } from '../marks/read'
import { isBeforeDate } from '../repair/date'
import { change, type Repair, writesMarkdown } from '../repair/edit'
import { keepLinesBelow } from '../repair/lines'
import { needsEmptyLine } from './paragraph'

/** Enter begins the next block. With `inBlock`, as for Shift Enter, the new line stays in its paragraph or item. */
export const newline =
  (inBlock = false): StateCommand =>
  ({ state, dispatch }) => {
    const { from, to, empty } = state.selection.main
    const at = placeAt(state, from)
    const marks = readMarks(state, at)
    const prefix = prefixAt(state, at, marks)
    const isNested = !!itemOf(prefix) && prefix.containers.at(-2)?.name === 'ListItem'
    if (empty && !inBlock && isNested && isEmpty(prefix) && partOf(prefix, 'item'))
      return moveItemOut({ state, dispatch })

    const changesBlock = empty && !inBlock && !isSectionLine(state, prefix)
    const special =
      enterFold(state, marks, prefix, at) ?? (changesBlock ? changeBlock(state, marks, prefix, at) : undefined)
    if (special) {
      const { changes, cursor } = keepLinesBelow(state, special)
      dispatch(
        state.update({
          changes,
          selection: { anchor: cursor },
          scrollIntoView: true,
          userEvent: 'input.block',
          annotations: writesMarkdown,
        }),
      )
      return true
    }
    if (empty && isSectionLine(state, prefix)) {
      const lineBreak = { changes: { from: at, insert: '\n' }, selection: { anchor: at + 1 } }
      dispatch(
        state.update(lineBreak, { scrollIntoView: true, userEvent: 'input.newline', annotations: writesMarkdown }),
      )
      return true
    }
    const rest = skip(marksOfPairs(marks.pairs), placeAt(state, to), 1)
    const hasText = !!state.sliceDoc(rest, state.doc.lineAt(to).to).trim()
    const staysInside =
      (inBlock && !nodeAround(state, prefix.line.to, /Heading\d$/)) || !!nodeAround(state, at, /^Formula$/, 0)
    let next = staysInside ? continuation(state, prefix) : successor(state, prefix, hasText)
    if (prefix.block === 'code') next = continuation(state, prefix) + /^[ \t]*/.exec(state.sliceDoc(prefix.to, at))![0]
    // An empty line could publish what follows it.
    if (!staysInside && needsEmptyLine(state, at) && !isWithheld(state, at)) next = '\n'
    const end = prefix.line.to
    const lineBreak =
      empty && !inBlock && isBeforeDate(state, rest)
        ? { changes: { from: end, insert: `\n${next}` }, selection: { anchor: end + 1 + next.length } }
        : state.replaceSelection(`\n${next}`)
    dispatch(state.update(lineBreak, { scrollIntoView: true, userEvent: 'input.newline' }))
    return true
  }

/** The closing line of a withheld section makes a heading of the lines above it, which nobody means. */
const isSectionLine = (state: EditorState, { line }: Prefix) =>
  !!nodeAround(state, line.to, /^SetextHeading/) && isWithheld(state, line.from)

/** From the title of a fold, the cursor goes to an empty line inside it. */
function enterFold(state: EditorState, { walls }: Marks, prefix: Prefix, at: number): Repair | undefined {
  const { line } = prefix
  const titleEnd = walls.find(({ name, opens, from }) => name === 'Fold' && !opens && from >= at && from < line.to)
  if (!titleEnd) return undefined
  const indent = `\n${continuation(state, prefix)}`
  if (titleEnd.to < line.to) {
    const isEnd = /^<\/details/i.test(state.sliceDoc(titleEnd.to, line.to))
    const changes = state.changes({ from: titleEnd.to, insert: isEnd ? indent + indent : indent })
    return { changes, cursor: titleEnd.to + indent.length }
  }
  if (/^<\/details/i.test(state.sliceDoc(titleEnd.from, titleEnd.to)))
    return change(state, { from: line.to, insert: indent }, line.to)
  const below = line.to < state.doc.length ? prefixAt(state, line.to + 1) : undefined
  return below && isEmpty(below)
    ? change(state, [], below.to)
    : change(state, { from: line.to, insert: indent }, line.to)
}

/** What Enter does in place of splitting a line, if anything. */
function changeBlock(state: EditorState, marks: Marks, prefix: Prefix, at: number): Repair | undefined {
  const { line, parts } = prefix
  if (prefix.block === 'code') return leaveWalls(state, marks, prefix)
  if (prefix.block !== 'text') return undefined
  const fence = /^\\(`{3,}|~{3,})[^\s`]*$/.exec(state.sliceDoc(prefix.to, line.to))?.[1]
  if (fence && at === line.to) {
    const indent = `\n${continuation(state, prefix)}`
    const changes = state.changes([
      { from: prefix.to, to: prefix.to + 1 },
      { from: at, insert: indent + indent + fence },
    ])
    return { changes, cursor: at - 1 + indent.length }
  }
  const last = parts.at(-1)
  // An empty further line of an item, such as the one below a new picture, becomes the next item.
  const above = line.from && isEmpty(prefix) && !partOf(prefix, 'item') && prefixAt(state, line.from - 1, marks)
  if (above && itemOf(above) && !isEmpty(above) && line.text === continuation(state, above))
    return change(state, { from: line.from - 1, to: line.to, insert: `\n${successor(state, above, false)}` }, line.to)
  if (isEmpty(prefix))
    return last && last.kind !== 'callout' ? leaveBlock(state, prefix) : leaveWalls(state, marks, prefix)
  const isPlain = (!last || last.kind === 'quote') && !nodeAround(state, line.to, /Heading\d$/)
  if (at > prefix.to || isPlain) return undefined

  // At the start of its text, the whole block moves down.
  const item = partOf(prefix, 'item')
  const start = last?.kind === 'callout' ? parts.at(-2)!.from : prefix.to
  const added = item
    ? state.sliceDoc(line.from, item.to) + (partOf(prefix, 'task') ? '[ ] ' : '')
    : indentAt(state, start).trimEnd()
  return change(state, { from: line.from, insert: `${added}\n` }, at)
}

/** An empty item, quote or heading becomes a line of text, apart from the list or quote above it. */
function leaveBlock(state: EditorState, prefix: Prefix): Repair {
  const { line, parts, containers } = prefix
  const last = parts.at(-1)!
  const { from } = last.kind === 'task' ? (partOf(prefix, 'item') ?? last) : last
  const container = containers.at(-1)
  const block = container && isItem(container) ? container.parent : container
  const isBelow = last.kind !== 'heading' && !!block && block.from < line.from
  return change(state, { from, to: line.to, insert: isBelow ? `\n${indentAt(state, from)}` : '' }, line.to)
}

/** Enter on the second empty line at the end of code or of a fold continues below that block. */
function leaveWalls(state: EditorState, marks: Marks, prefix: Prefix): Repair | undefined {
  const { line } = prefix
  const wall = marks.walls.find(({ opens, outer }) => !opens && outer.from === line.to)
  if (!wall || !isEmpty(prefix) || line.number < 3) return undefined
  const above = prefixAt(state, line.from - 1, marks)
  if (!isEmpty(above)) return undefined
  const isFirst = readMarks(state, above.from).walls.some(({ outer }) => outer.to === above.to)
  const end = state.doc.lineAt(wall.to).to
  const empty = { from: isFirst ? above.line.to : above.from - 1, to: line.to }
  return change(state, [empty, { from: end, insert: `\n${continuation(state, prefix)}` }], end)
}
