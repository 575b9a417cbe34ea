import { useQueryClient } from '@tanstack/vue-query'
import { onBeforeUnmount, onMounted } from 'vue'
import type { Note } from '@/api/gen/note'
import { keys } from '@/data/runtime/keys'
import { loadAhead } from '@/ui/loadAhead'
import { hasCommand } from '@/ui/platform'
import { drawAhead, showDiagram } from '@/lib/markdown/diagrams'
import { drawer } from '@/lib/markdown/formulas'
import { furnish } from '@/lib/markdown/furnish'
import { renderMarkdown } from '@/lib/markdown/render'
import { withoutBlock } from '@/lib/markdown/frontMatter'
import { viewsIn } from '@/lib/markdown/view'
import { shownViews } from '../views/mount'
import { type Chapter, markIfRetired, sectionsOf } from './document'
import './document.css'
import { fitToPaper } from './fit'
import { forgetNames, showNames } from './names'
import { loadProperties, nameFiles, unfold } from './still'

/**
 * Prints a note, as it reads, from any mode. The page for the printer exists only while the
 * browser prints; the rules for it are in print.css.
 */
async function printNote(top: Chapter): Promise<void> {
  printSections(await sectionsOf(top, shownImages()))
}

export function printSections(sections: HTMLElement[]): void {
  const page = onPaper(sections)
  addEventListener('afterprint', () => page.remove(), { once: true })
  print()
}

function onPaper(sections: HTMLElement[]): HTMLElement {
  const page = document.createElement('div')
  page.className = 'on-paper'
  page.append(...sections)
  document.querySelector('.on-paper')?.remove() // of a browser that did not report the end
  document.body.append(page)
  return page
}

/**
 * Prints the open note also by the browser's own menu. That cannot wait, so the paper then has the pictures
 * and diagrams that are there, and the rows that are shown.
 */
export function usePrint(content: () => Chapter): void {
  const client = useQueryClient()
  function note(): Chapter {
    const shown = content()
    return { ...shown, isRetired: !!client.getQueryData<Note>(keys.note(shown.id ?? ''))?.retirement }
  }
  let page: HTMLElement | undefined
  let withProperties = withoutBlock

  function show() {
    hide()
    if (document.querySelector('.on-paper')) return // printSections has made it
    const { title, body, isRetired } = note()
    const text = document.createElement('article')
    text.className = 'prose'
    text.append(renderMarkdown(withProperties(body)))
    for (const { block, source } of viewsIn(text)) block.replaceWith(renderMarkdown(shownViews.get(source)?.() ?? ''))
    markIfRetired(text, { isRetired })
    furnish(text, shownImages())
    nameFiles(text)
    unfold(text)
    void showNames(text)
    forgetNames(text)
    for (const holder of text.querySelectorAll<HTMLElement>('[data-image^="/files/"]')) {
      const shown = document.querySelector(`[data-image="${CSS.escape(holder.dataset.image!)}"] img`)
      if (shown) holder.replaceChildren(shown.cloneNode())
    }
    drawer.draw?.([...text.querySelectorAll<HTMLElement>('.formula')])
    for (const block of text.querySelectorAll<HTMLElement>('.language-mermaid')) showDiagram(block)
    fitToPaper(text)
    const section = Object.assign(document.createElement('section'), { className: 'chapter' })
    section.append(Object.assign(document.createElement('h1'), { dir: 'auto', textContent: title }), text)
    page = onPaper([section])
  }
  function hide() {
    page?.remove()
    page = undefined
  }
  function key(event: KeyboardEvent) {
    if (event.key !== 'p' || !hasCommand(event) || event.shiftKey || event.altKey) return
    event.preventDefault()
    printNote(note()).catch(() => print()) // without a network, with what is there
  }

  onMounted(() => {
    drawAhead(note().body)
    loadAhead(async () => (withProperties = (await loadProperties()).withPropertyList))
    addEventListener('beforeprint', show)
    addEventListener('afterprint', hide)
    addEventListener('keydown', key)
  })
  onBeforeUnmount(() => {
    removeEventListener('beforeprint', show)
    removeEventListener('afterprint', hide)
    removeEventListener('keydown', key)
    hide()
  })
}

/** The images that the person has loaded. Others stay away, because their hosts would learn of it. */
export const shownImages = () => new Set([...document.images].map(({ src }) => src))
