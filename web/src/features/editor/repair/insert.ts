// Inserts text at a position. Blocks are pasted as blocks, and code stays inside its fences.
import type { ChangeSpec, EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { markdownOfText } from '@/lib/markdown/text'
import { parse } from '../marks/blocks'
import { marksOfPairs, skip } from '../marks/cursor'
import { formats } from '../marks/pieces'
import { continuation, indentAt, isEmpty, itemOf, markerOf, partOf, successor } from '../marks/prefix'
import { type Marks, type Prefix, prefixAt, readMarks } from '../marks/read'
import { isInside } from '../marks/span'
import { tableNode } from '../marks/tables'
import { andThen, change, type Edit, isLiteral, type Repair } from './edit'
import { maxParagraph } from './words/paragraph'
import { replaceWords } from './words/replace'
import { splitWords } from './words/split'
import { placeFor } from './tables'
import { formatsAt } from './typing'

export function insertAt(state: EditorState, edit: Edit): Repair {
  const { from: at, insert } = edit
  const marks = readMarks(state, at)
  const prefix = prefixAt(state, at, marks)
  const put = (state: EditorState, at: number) => insertAt(state, { ...edit, from: at, to: at })
  if (marks.walls.some(({ outer }) => isInside(outer, at))) {
    const line = { changes: state.changes({ from: at, insert: '\n' }), cursor: at && at + 1 }
    return edit.gesture === 'newline' ? line : andThen(state, line, put)
  }
  if (prefix.block === 'code') return insertCode(state, prefix, edit)
  if (continuesRule(state, prefix, edit)) return change(state, { from: at, insert }, at)
  const cell = placeFor(state, at)
  if (prefix.block === 'table') return insertInCell(state, { ...edit, from: cell.at, to: cell.at }, cell.convert)
  if (cell.convert(insert) !== insert) return andThen(state, change(state, { from: at, insert: '\n' }, at), put)
  const lacksSpace = prefix.parts.at(-1)?.to === at && /^\S\S/.test(state.sliceDoc(at - 1, at) + insert)
  if (lacksSpace && at === prefix.line.to) return andThen(state, change(state, { from: at, insert: ' ' }, at), put)
  const isTitle = marks.walls.some(({ opens, from }) => !opens && from >= at && from < prefix.line.to)
  if (isTitle) return replaceWords(state, { ...edit, insert: insert.replace(/\s*\n\s*/g, ' ') })
  if (edit.gesture === 'paste') return paste(state, marks, prefix, edit)
  if (!isLiteral(edit)) return insertWords(state, marks, edit)
  if (!insert.includes('\n') && insert.length <= maxParagraph) return replaceWords(state, edit)
  const escaped = { ...edit, insert: markdownOfText(insert) }
  if (edit.gesture === 'type') return splitWords(state, escaped)
  return paste(state, marks, prefix, { ...escaped, gesture: 'paste' })
}

/** A table that is typed forms before its line of dashes is complete. */
function continuesRule(state: EditorState, { block, line }: Prefix, { from, insert, gesture }: Edit): boolean {
  if (block !== 'table' || gesture !== 'type' || from !== line.to || !/^[-|: ]+$/.test(line.text + insert)) return false
  return state.doc.lineAt(tableNode(state, from)?.from ?? from).number === line.number - 1
}

function insertInCell(state: EditorState, edit: Edit, convert: (text: string) => string): Repair {
  const { from, insert } = edit
  if (!isLiteral(edit)) return replaceWords(state, { ...edit, insert: convert(insert) })
  if (insert.endsWith('\\') && state.sliceDoc(from, from + 1) === '|') {
    const space = { changes: state.changes({ from, insert: ' ' }), cursor: from }
    return andThen(state, space, (next) => insertInCell(next, edit, convert))
  }
  if (!/[|\n]/.test(insert)) return replaceWords(state, edit)
  const markdown = formatsAt(state, from) & formats.code ? insert : markdownOfText(insert, 'line')
  return replaceWords(state, { ...edit, insert: convert(markdown), gesture: 'complete' })
}

function insertWords(state: EditorState, { pairs }: Marks, edit: Edit): Repair {
  const isInLink = pairs.some(
    ({ name, open, close }) => name === 'Link' && open.to <= edit.from && edit.from <= close.from,
  )
  const splits = edit.insert.includes('\n') || (isInLink && edit.insert.includes(']('))
  return splits ? splitWords(state, edit) : replaceWords(state, edit)
}

/** Indents all lines but the first. */
function indented(text: string, indent: string): string {
  return text.replace(/\n(?=(\n?))/g, (_, blank) => `\n${blank ? indent.trimEnd() : indent}`)
}

function insertCode(state: EditorState, prefix: Prefix, { from, insert, gesture }: Edit): Repair {
  if (!prefix.fence) return change(state, { from, insert }, from)
  const indent = continuation(state, prefix)
  const missing = prefix.to === prefix.line.to ? indent.slice(prefix.to - prefix.from) : ''
  const text = missing + (gesture === 'newline' ? insert : indented(insert, indent))
  return change(state, { from, insert: text }, from)
}

/** Makes the fences of a block longer than any line of its code that would close it. */
export function keepFences(state: EditorState, fence: SyntaxNode, { changes, cursor }: Repair): Repair {
  const fences = fence.getChildren('CodeMark')
  const [open, close] = fences
  const sign = state.sliceDoc(open!.from, open!.from + 1)
  const end = close ? state.doc.lineAt(close.from).from : fence.to
  const code = changes.apply(state.doc).sliceString(open!.to, changes.mapPos(end, 1))
  const closers = [...code.matchAll(new RegExp(`\\n[ \\t>]*(${sign}{3,})[ \\t]*(?=\\n|$)`, 'g'))]
  const length = Math.max(0, ...closers.map(([, signs]) => signs!.length)) + 1
  if (length <= open!.to - open!.from) return { changes, cursor }
  const longer: ChangeSpec = fences.map(({ from, to }) => ({
    from,
    insert: sign.repeat(Math.max(0, length - (to - from))),
  }))
  const fix = state.changes(longer).map(changes)
  return { changes: changes.compose(fix), cursor: fix.mapPos(cursor, -1) }
}

const isText = (node: SyntaxNode | null) => !node || node.name === 'Paragraph' || node.name === 'CodeBlock'
const isList = (node: SyntaxNode | null) => !!node?.name.endsWith('List')

/**
 * Text joins the line at the cursor. Other blocks stand apart from it, inside the quote or item that
 * the cursor is in. Items become the neighbours of an item, and a heading leaves the list.
 */
function paste(state: EditorState, marks: Marks, prefix: Prefix, edit: Edit): Repair {
  const { firstChild: first, lastChild: last } = parse(edit.insert).topNode
  const isInCode = marks.pairs.some(
    ({ name, open, close }) => name === 'InlineCode' && open.to <= edit.from && edit.from <= close.from,
  )
  if (!edit.insert.includes('\n') && (isText(first) || isInCode)) return insertWords(state, marks, edit)

  const { line } = prefix
  const hidden = marksOfPairs(marks.pairs)
  const atStart = skip(hidden, edit.from, -1) <= prefix.to
  const atEnd = !state.sliceDoc(skip(hidden, edit.from, 1), line.to).trim()
  const item = itemOf(prefix)
  const own = prefix.parts.find(({ kind }) => kind !== 'quote')
  const besideItem = !!item && isList(first)
  const leaves = !!item && /Heading/.test(first?.name ?? '')
  const outer = leaves ? prefix.containers.find(({ name }) => name === 'ListItem')! : item
  const indent = besideItem || leaves ? indentAt(state, markerOf(state, outer!).from) : continuation(state, prefix)
  const text = closed(edit.insert, last)
  const blocks = text.replace(/^\n+|\n+$/g, '')
  const gap = besideItem && isList(last) ? '\n' : '\n\n'

  if (atStart && own && !atEnd && (!isText(first) || !isText(last) || own.kind === 'heading')) {
    const above = leaves ? indent : indentAt(state, own.from)
    const lines = indented(blocks + gap, above)
    return change(state, { from: line.from, insert: above + lines.slice(0, lines.length - above.length) }, prefix.to)
  }
  if (isEmpty(prefix) && !isText(first)) {
    const replaces = besideItem || leaves || own?.kind === 'heading'
    const from = replaces ? line.from : edit.from
    const follows = !own && line.number > 1 && /[^\s>]/.test(state.doc.line(line.number - 1).text)
    const needsGap = follows && /^(?:HorizontalRule|Table)$/.test(first!.name)
    const insert = (replaces ? indent : '') + indented((needsGap ? '\n' : '') + text, indent)
    return { changes: state.changes({ from, to: edit.from, insert }), cursor: from + insert.length }
  }
  const before = isText(first) || atStart ? /^\n*/.exec(text)![0] : besideItem ? '\n' : '\n\n'
  const standsApart = !atEnd && (!isText(last) || !!partOf(prefix, 'heading') || besideItem || leaves)
  if (!standsApart) {
    const after = blocks && isText(first) ? /\n*$/.exec(text)![0] : ''
    return splitWords(state, { ...edit, insert: indented(before + blocks + after, indent) })
  }
  const next = successor(state, prefix, true)
  const insert = indented(before + blocks, indent) + indented(gap, indent).replace(/[^\n]*$/, next)
  return splitWords(state, { ...edit, insert, gesture: next ? 'newline' : 'paste' })
}

/** Closes a fence that pasted text leaves open. */
function closed(text: string, last: SyntaxNode | null): string {
  const fences = last?.name === 'FencedCode' ? last.getChildren('CodeMark') : []
  return fences.length === 1 ? `${text.trimEnd()}\n${text.slice(fences[0]!.from, fences[0]!.to)}` : text
}
