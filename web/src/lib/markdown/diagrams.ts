import { t } from '@/i18n/reader'
import { enlargeButton, viewPicture } from '../viewer/open'
import type { Drawing } from './diagramWorker'
import { markdown } from './render'

/**
 * What stands for the diagrams that were drawn last, by their source: an image, in which neither scripts
 * nor requests work and the page's content security policy forbids no styles, or words that say why there
 * is none.
 */
const drawings = new Map<string, HTMLElement>()
const maxDrawings = 200

let worker: Worker | undefined
let last: Promise<unknown> = Promise.resolve()

/** Draws one diagram after the other. */
function draw(source: string): Promise<unknown> {
  last = last.then(async () => {
    const drawing = drawings.has(source) ? undefined : await ask(source)
    if (!drawing) return // there is no network, or it has been drawn since
    drawings.set(source, 'svg' in drawing ? await imageOf(drawing) : problemOf(drawing))
    if (drawings.size > maxDrawings) drawings.delete(drawings.keys().next().value!)
  })
  return last
}

function ask(source: string): Promise<Drawing | undefined> {
  const own = (worker ??= new Worker(new URL('./diagramWorker.ts', import.meta.url), { type: 'module' }))
  return new Promise((done) => {
    own.onmessage = ({ data }: MessageEvent<Drawing | undefined>) => done(data)
    own.onerror = () => {
      worker = undefined
      done(undefined)
    }
    own.postMessage(source)
  })
}

/** The image has loaded, so that its copies are there at once: a page for the printer cannot wait. */
async function imageOf({ svg, width, height, words }: Extract<Drawing, { svg: string }>): Promise<HTMLElement> {
  const image = new Image(width, height)
  image.alt = t('diagram.label', { words })
  image.style.setProperty('--width', `${width}px`)
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`
  await image.decode().catch(() => undefined) // then the page shows its words
  return image
}

function problemOf({ problem, line, why }: Extract<Drawing, { problem: string }>): HTMLElement {
  const note = document.createElement('span')
  note.className = 'diagram-problem'
  note.textContent = t(`diagram.${problem}`, { line, why })
  return note
}

const sourceOf = (block: HTMLElement) => block.textContent.trimEnd()

/** Draws the diagrams of these blocks of code. */
export async function drawDiagrams(blocks: readonly HTMLElement[]): Promise<void> {
  await Promise.all(blocks.map(async (block) => showDiagram(block) || (await draw(sourceOf(block)), showDiagram(block))))
}

/** Draws all diagrams of a note, for `showDiagram`. */
export function drawAhead(body: string): void {
  if (!body.includes('mermaid')) return
  for (const { type, info, content } of markdown.parse(body, {})) if (type === 'fence' && /^mermaid(?!\S)/.test(info)) void draw(content.trimEnd())
}

/** Shows the diagram of a block of code, if it has been drawn before. A wrong one stays code, too. */
export function showDiagram(block: HTMLElement): boolean {
  const drawing = drawings.get(sourceOf(block))
  if (!drawing) return false
  block.parentElement!.classList.toggle('diagram', drawing instanceof HTMLImageElement)
  const copy = drawing.cloneNode(true)
  block.before(copy)
  if (!(copy instanceof HTMLImageElement)) return true
  const picture = () => ({ name: copy.alt, address: copy.src })
  copy.after(enlargeButton(t('viewer.enlargeDiagram'), picture))
  copy.onclick = () => copy.closest('.cm-content') ?? viewPicture(picture()) // in the editor, a click shows the source
  return true
}
