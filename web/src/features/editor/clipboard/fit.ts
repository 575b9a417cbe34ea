// Fits what is pasted to its place: plain words into code, cells into cells, and lines into items.
import type { EditorState, TransactionSpec } from '@codemirror/state'
import { markdownOfText } from '@/lib/markdown/text'
import { markdownOfCell } from '@/lib/paste/convert'
import { nodeAround, parse } from '../marks/blocks'
import { marksOfPairs, skip } from '../marks/cursor'
import { linkAt } from '../marks/links'
import { itemOf, successor } from '../marks/prefix'
import { prefixAt, readMarks } from '../marks/read'
import { covers } from '../marks/span'
import { tableAt } from '../marks/tables'
import { VisibleText } from '../marks/visible'
import { isBeforeDate } from '../repair/date'
import { andThen, type Repair, writesMarkdown } from '../repair/edit'
import { repair } from '../repair/repair'
import { fillCells } from './cells'
import type { Content } from './content'

/** The kind of code or formula that the selection is in. */
export function codeAround(state: EditorState): 'block' | 'inline' | undefined {
  const { main } = state.selection
  if (prefixAt(state, main.from).block === 'code') return 'block'
  const node = nodeAround(state, main.from, /^(?:InlineCode|Formula)$/, 0)
  if (!node || !covers(node, main)) return undefined
  return state.sliceDoc(node.from, node.from + 2) === '$$' ? 'block' : 'inline'
}

/** Replaces the selection in Write. */
export function fitted(state: EditorState, content: Content): TransactionSpec {
  const { text, markdown, cells } = content
  const { main } = state.selection
  const table = tableAt(state, main.from)
  const isInTable = table && !covers(main, table)
  if (isInTable && cells && main.to <= table.to) return repaired(fillCells(state, table, content))
  const code = codeAround(state)
  if (code) return asText(state, code === 'block' ? text : linesOf(text).join(' '))
  const isLineWithAddress = markdown === undefined && !/[\n\t]/.test(text) && /https?:\/\//i.test(text)
  if (isLineWithAddress && !linkAt(state)) return asMarkdown(state, markdownOfText(text))
  if (isInTable) return intoCell(state, content)
  const items = intoItems(state, content)
  if (items) return repaired(items)
  if (markdown === undefined && !text.includes('\n')) return asText(state, text)
  return asMarkdown(state, markdown ?? markdownOfText(text))
}

const asText = (state: EditorState, text: string) => ({
  ...state.replaceSelection(text),
  userEvent: 'input.paste.text',
})

export const asMarkdown = (state: EditorState, markdown: string): TransactionSpec => ({
  ...state.replaceSelection(markdown),
  userEvent: 'input.paste',
})

const repaired = ({ changes, cursor }: Repair): TransactionSpec => ({
  changes,
  selection: { anchor: cursor },
  userEvent: 'input.paste',
  annotations: writesMarkdown,
})

const linesOf = (text: string) => (text.includes('\n') ? text.split(/ {0,2}\n/).filter((line) => line.trim()) : [text])

/** Whether Markdown has only paragraphs, and no format that goes on in the next line. */
function isOnlyLines(markdown: string): boolean {
  for (let block = parse(markdown).topNode.firstChild; block; block = block.nextSibling) {
    if (block.name !== 'Paragraph') return false
    for (let child = block.firstChild; child; child = child.nextSibling) {
      if (/\S\s*\n/.test(markdown.slice(child.from, child.to))) return false
    }
  }
  return true
}

/** A cell has room for words, not for blocks. */
function intoCell(state: EditorState, { text, markdown, html }: Content): TransactionSpec {
  if (html && markdown && !isOnlyLines(markdown)) return asMarkdown(state, markdownOfCell(html))
  if (markdown === undefined || /^[ >]*(?:```|~~~|\||<details)/m.test(markdown))
    return asText(state, linesOf(text).join('\n').replaceAll('\t', ' '))
  const words = markdown
    .replace(/^(?:> ?)*(?:#{1,6} )?/gm, '')
    .replace(/^ *[-+*] (?:\[([ xX])\] )?/gm, (_, box?: string) => (!box ? '• ' : box === ' ' ? '☐ ' : '☑ '))
  return asMarkdown(state, linesOf(words).join('\n'))
}

/** In an item, each further line becomes an item of the same kind. */
function intoItems(state: EditorState, { text, markdown }: Content): Repair | undefined {
  const { from, to } = state.selection.main
  const prefix = prefixAt(state, from)
  if (!itemOf(prefix) || from < prefix.to || !(markdown ?? text).includes('\n')) return undefined
  const source = markdown ?? markdownOfText(text.replace(/\n\s*/g, '\n\n').replace(/^[ \t]+/, ' '))
  if (!source.trim() || !isOnlyLines(source)) return undefined
  const lines = linesOf(source)
  if (source.startsWith('\n') && from > prefix.to) lines.unshift('')
  if (source.endsWith('\n') && new VisibleText(state, { from: to, to: state.doc.lineAt(to).to }).text) lines.push('')
  const [first = '', ...others] = lines
  return andThen(state, repair(state, { from, to, insert: first, gesture: 'paste' }), (next, cursor) => {
    const item = prefixAt(next, cursor)
    const marker = successor(next, item, false)
    const insert = others.map((line) => `\n${marker}${line.trimStart()}`).join('')
    const at = isBeforeDate(next, skip(marksOfPairs(readMarks(next, cursor).pairs), cursor, 1)) ? item.line.to : cursor
    return insert ? repair(next, { from: at, to: at, insert, gesture: 'complete' }) : undefined
  })
}
