import type { EditorState, Extension } from '@codemirror/state'
import { ViewPlugin } from '@codemirror/view'
import { addressOf } from '@/api/base'
import { renderMarkdown } from '@/lib/markdown/render'
import { fenced } from '@/lib/paste/code'
import { nameFiles, unfold } from '../reader/still'
import { blocksIn, nodeAround, textIn } from './format/blocks'
import { markdownOf } from './format/marks'
import { piecesOf, type Span } from './format/pieces'

/** Is in the formatted text that the editor copies. The plain text beside it is then the exact Markdown. */
export const ownCopy = 'data-noteworks'

/** Adds formatted text for other programs to the Markdown that CodeMirror puts on the clipboard. */
export const copyFormatted: Extension = ViewPlugin.define((view) => {
  let before = view.state
  const remember = () => (before = view.state) // cutting deletes the selection
  const add = ({ clipboardData, defaultPrevented }: ClipboardEvent) => {
    if (defaultPrevented && !before.selection.main.empty) clipboardData?.setData('text/html', htmlOf(excerptOf(before, before.selection.main)))
  }
  for (const type of ['copy', 'cut'] as const) {
    view.dom.addEventListener(type, remember, { capture: true })
    view.dom.addEventListener(type, add)
  }
  return {}
})

/** Markdown that reads as a part of the text does, also if that begins or ends among marks. */
function excerptOf(state: EditorState, { from, to }: Span): string {
  const { doc } = state
  const code = nodeAround(state, from, /^FencedCode$/, 0)
  if (code && to < code.to) return fenced(doc.sliceString(from, to))
  const blocks = blocksIn(state, from, to)
  const [first, last] = [blocks[0], blocks.at(-1)]
  if (first && first.from <= from && first.to >= to) return partOf(state, first, from, to)
  const [startTable, endTable] = [nodeAround(state, from, /^Table$/, 1), nodeAround(state, to, /^Table$/)]
  let [start, before] = [from, '']
  if (startTable) {
    const rule = doc.line(doc.lineAt(startTable.from).number + 1)
    before = doc.sliceString(doc.lineAt(startTable.from).from, rule.to)
    start = Math.max(rule.to, doc.lineAt(from).from - 1)
  } else if (first && first.from <= from) {
    before = doc.sliceString(doc.lineAt(first.from).from, first.from).trimStart() + partOf(state, first, from, first.to)
    start = first.to
  }
  if (endTable || !last || last.to <= to || last.from < start) return before + doc.sliceString(start, Math.max(start, endTable ? doc.lineAt(to).to : to))
  return before + doc.sliceString(start, last.from) + partOf(state, last, last.from, to)
}

/** A link that is not there as a whole leaves its words. */
function partOf(state: EditorState, block: Span, from: number, to: number): string {
  const pieces = piecesOf(textIn(state, block)).filter((piece) => block.from + piece.from < to && block.from + piece.to > from)
  const [open, close] = [pieces.findIndex(({ kind }) => kind === 'open'), pieces.findLastIndex(({ kind }) => kind === 'close')]
  return markdownOf(pieces.filter(({ kind }, at) => (kind === 'open' ? at < close : kind !== 'close' || (open >= 0 && at > open))))
}

/** Other programs have neither the style sheet nor the right to read files. */
function htmlOf(markdown: string): string {
  const page = document.createElement('div')
  page.setAttribute(ownCopy, '')
  page.append(renderMarkdown(markdown))
  nameFiles(page)
  unfold(page)
  const each = (selector: string, change: (element: HTMLElement) => void) => page.querySelectorAll<HTMLElement>(selector).forEach(change)
  each('a:is([href^="/people/"], [href^="/groups/"], [href^="#"])', (link) => link.replaceWith(...link.childNodes))
  each('a[href^="/"]', (link) => link.setAttribute('href', addressOf(link.getAttribute('href')!)))
  each('.remote-image', (holder) => holder.replaceWith(Object.assign(document.createElement('a'), { href: holder.dataset.image, textContent: holder.dataset.alt || holder.dataset.image })))
  each('.task', (task) => (task.querySelector(':scope > p') ?? task).prepend(task.classList.contains('task-done') ? '☑ ' : '☐ '))
  each('table', (table) => table.setAttribute('border', '1'))
  each(':scope > p:only-child', (line) => line.replaceWith(...line.childNodes)) // words stay in the line where they are pasted
  return new XMLSerializer().serializeToString(page)
}
