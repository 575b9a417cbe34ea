import type { EditorState, Extension } from '@codemirror/state'
import { EditorView, ViewPlugin } from '@codemirror/view'
import { addressOf } from '@/api/base'
import { renderMarkdown } from '@/lib/markdown/render'
import { fenced } from '@/lib/paste/code'
import { markdownOfText } from '@/lib/markdown/text'
import { nameFiles, unfold } from '../../reader/still'
import { prefixAt } from '../marks/read'
import { hidesMarks } from '../repair/typing'
import { selectedCells } from './cells'
import { ownCopy } from './content'
import { excerptOf } from './excerpt'
import { plainTextOf } from './plainText'

/** Without a selection, CodeMirror would copy the source of the line. */
export const copyOnlySelection: Extension = EditorView.domEventHandlers({
  copy: (_, view) => view.state.selection.main.empty,
  cut: (_, view) => view.state.selection.main.empty,
})

/** Replaces the source that CodeMirror puts on the clipboard. */
export const copyFormatted: Extension = ViewPlugin.define((view) => {
  let before = view.state
  const remember = () => (before = view.state) // cutting deletes the selection
  const add = ({ clipboardData, defaultPrevented }: ClipboardEvent) => {
    if (clipboardData && defaultPrevented && !before.selection.main.empty) writeSelection(before, clipboardData)
  }
  for (const type of ['copy', 'cut'] as const) {
    view.dom.addEventListener(type, remember, { capture: true })
    view.dom.addEventListener(type, add)
  }
  return {}
})

/** Writes plain text and HTML for other programs. Attributes of the HTML carry the Markdown for this one. */
export function writeSelection(state: EditorState, data: DataTransfer): void {
  const { main } = state.selection
  const { block, fence } = prefixAt(state, main.from)
  const isCode = block === 'code' && !!fence && main.to < fence.to
  const excerpt = excerptOf(state, main)
  const info = fence?.getChild('CodeInfo')
  const blocks = isCode ? fenced(excerpt, info ? state.sliceDoc(info.from, info.to) : '') : excerpt
  const markdown = isCode && !excerpt.includes('\n') ? markdownOfText(excerpt) : blocks
  const text = hidesMarks(state) ? plainTextOf(state, main) : state.sliceDoc(main.from, main.to)
  const { cells, skipped } = selectedCells(state, main)

  const page = pageOf(blocks)
  page.setAttribute(ownCopy, hidesMarks(state) ? markdown : text)
  page.dataset.text = text
  if (cells) page.dataset.cells = cells.map((row) => row.join('\t')).join('\n')
  if (skipped) page.dataset.skipped = String(skipped)
  data.setData('text/plain', text)
  data.setData('text/html', new XMLSerializer().serializeToString(page))
}

/** Other programs have neither the style sheet nor the right to read files. */
function pageOf(markdown: string): HTMLElement {
  const page = document.createElement('div')
  page.append(renderMarkdown(markdown))
  nameFiles(page)
  unfold(page)
  const each = (selector: string, change: (element: HTMLElement) => void) =>
    page.querySelectorAll<HTMLElement>(selector).forEach(change)
  each('a:is([href^="/people/"], [href^="/groups/"], [href^="#"])', (link) => link.replaceWith(...link.childNodes))
  each('a[href^="/"]', (link) => link.setAttribute('href', addressOf(link.getAttribute('href')!)))
  each('.remote-image', (holder) =>
    holder.replaceWith(
      Object.assign(document.createElement('a'), {
        href: holder.dataset.image,
        textContent: holder.dataset.alt || holder.dataset.image,
      }),
    ),
  )
  each('.task', (task) =>
    (task.querySelector(':scope > p') ?? task).prepend(task.classList.contains('task-done') ? '☑ ' : '☐ '),
  )
  each('table', (table) => table.setAttribute('border', '1'))
  // Words stay in the line where they are pasted.
  each(':scope > p:only-child', (line) => line.replaceWith(...line.childNodes))
  return page
}
