// Reads what is pasted or dropped, whatever the place.
import { Text } from '@codemirror/state'
import { inCell, markdownOfText, markdownTable } from '@/lib/markdown/text'
import { fenced } from '@/lib/paste/code'
import { markdownOf } from '@/lib/paste/convert'
import { asClearMarkdown, cellsIn } from '@/lib/paste/plain'
import { parse } from '../marks/blocks'
import { cellsOf } from '../marks/cells'

export interface Content {
  text: string
  /** Undefined if the text is literal. */
  markdown?: string
  /** What another program's formats were converted from. */
  html?: string
  /** The Markdown of cells, row by row. */
  cells?: string[][]
  /** How many cells the first row lacks at its start. */
  skipped?: number
}

/** The attribute that has the Markdown in the HTML that the editor copies. */
export const ownCopy = 'data-noteworks'

/** Formats that are worth converting. */
const rich = new RegExp(
  [
    '<a\\s[^>]*href',
    '<img\\s[^>]*src="https?:',
    '<(?:strong|b|em|i|ul|ol|li|h[1-6]|hr|blockquote|pre|code|table|del|s|strike)[\\s>]',
    'font-weight:\\s*(?:bold|[6-9]00)|font-style:\\s*italic|text-decoration[^;"]*line-through|mso-list:\\s*l\\d',
  ].join('|'),
  'i',
)

/** Text from a block of code. Browsers copy its style, and the block itself only as a whole. */
const codeStyle = /^(?:<meta[^>]*>|\s|<!--\w+-->)*<(?:span|code)[^>]*font-family:[^;>]*mono[^>]*white-space:\s*pre/i

const textOn = (data: DataTransfer) =>
  (data.getData('text/plain') || data.getData('text/uri-list')).replace(/\r\n?/g, '\n')

/** The content without any formats. */
export function plainContent(data: DataTransfer): Content {
  const text = textOn(data)
  return { text, cells: text.includes('\t') ? literalCells(text) : undefined }
}

/** The content, if it comes with formats, or is a table. */
export function formattedContent(data: DataTransfer): Content | undefined {
  const html = data.getData('text/html')
  const { text, cells } = plainContent(data)
  const own = html.includes(ownCopy) && ownContent(html, text)
  if (own) return own
  if (!html && cells && cells.length > 1) return { text, cells, markdown: markdownTable(cells) }
  // Visual Studio Code copies its colours as HTML; people want the plain text.
  if (!html || data.getData('vscode-editor-data') || html.includes('--vscode-')) return undefined
  if (codeStyle.test(html)) return { text, markdown: /\n./.test(text) ? fenced(text.trimEnd()) : undefined }
  const markdown = (rich.test(html) || !text) && markdownOf(html)
  if (!markdown) return undefined
  return { text, html, markdown: withSpaces(markdown, text), cells: cellsOfTable(markdown) ?? columnOf(html, text) }
}

export function contentOf(data: DataTransfer): Content {
  const formatted = formattedContent(data)
  if (formatted) return formatted
  const { text, cells } = plainContent(data)
  const markdown = asClearMarkdown(text)
  return { text, markdown, cells: cells ?? cellsOfTable(markdown ?? '') }
}

/** Another program may keep the attributes while somebody edits the text, so they count only for the same text. */
function ownContent(html: string, text: string): Content | undefined {
  const own = new DOMParser().parseFromString(html, 'text/html').querySelector<HTMLElement>(`[${ownCopy}]`)
  if (!own || own.dataset.text?.replace(/\s/g, '') !== text.replace(/\s/g, '')) return undefined
  return {
    text,
    markdown: own.getAttribute(ownCopy)!,
    cells: own.dataset.cells?.split('\n').map((row) => row.split('\t')),
    skipped: Math.max(0, parseInt(own.dataset.skipped ?? '') || 0),
  }
}

/** Converting drops the spaces around words. */
function withSpaces(markdown: string, text: string): string {
  const { firstChild, lastChild } = parse(markdown).topNode
  const space = (sign = '', block = '') => (block === 'Paragraph' && /[ \u00a0]/.test(sign) ? ' ' : '')
  return space(text[0], firstChild?.name) + markdown + space(text.at(-1), lastChild?.name)
}

const literalCell = (text: string) => inCell(markdownOfText(text.trim(), 'line'))
const literalCells = (text: string) => cellsIn(text)?.map((row) => row.map(literalCell))

/** A table of one column is converted to lines. */
function columnOf(html: string, text: string): string[][] | undefined {
  const height = html.match(/<tr[\s>]/gi)?.length ?? 0
  const cells = height > 1 ? literalCells(text) : undefined
  return cells?.length === height ? cells : undefined
}

/** The cells of Markdown that is one table. */
function cellsOfTable(markdown: string): string[][] | undefined {
  const table = markdown.includes('|') && parse(markdown).topNode.firstChild
  if (!table || table.name !== 'Table' || table.nextSibling) return undefined
  const doc = Text.of(markdown.split('\n'))
  const rows = [...table.getChildren('TableHeader'), ...table.getChildren('TableRow')]
  return rows.map((row) => cellsOf(doc.lineAt(row.from)).map(({ from, to }) => markdown.slice(from, to)))
}
