// The pages of a PDF, below each other. Only those near the screen are drawn.
// PDF.js's default build runs only in the newest browsers; `legacy` brings what the others lack.
import * as pdfjs from 'pdfjs-dist/legacy/build/pdf.mjs'
import worker from 'pdfjs-dist/legacy/build/pdf.worker.min.mjs?url'
import { base } from '@/api/base'
import { t } from '@/i18n/reader'
import { fold } from '@/ui/fold'
import { element } from '@/ui/element'
import type { Frame } from './frame'
import type { PdfPlace } from './open'

pdfjs.GlobalWorkerOptions.workerSrc = worker

/** Safari on a phone draws no larger canvas. */
const maxPixels = 16_000_000
/** Milliseconds after the last zoom until the pages are drawn sharply. */
const pause = 150

export async function showPages(frame: Frame, content: File, place: PdfPlace): Promise<void> {
  const { stage, sheet, zoom, closed } = frame
  const files = new URL(`${base}/${import.meta.env.VITE_PDF_FILES}/`, location.href).href
  const task = pdfjs.getDocument({
    data: await content.arrayBuffer(),
    cMapUrl: `${files}cmaps/`,
    standardFontDataUrl: `${files}standard_fonts/`,
    wasmUrl: `${files}wasm/`,
    useWasm: false, // the content security policy forbids it
    verbosity: pdfjs.VerbosityLevel.ERRORS,
  })
  void closed.then(() => task.destroy())
  const pdf = await task.promise
  const first = Math.min(Math.max(place.page ?? 1, 1), pdf.numPages)
  const size = (await pdf.getPage(first)).getViewport({ scale: 1 })
  const pages = Array.from({ length: pdf.numPages }, (_, at) => new Page(pdf, at + 1, size, place.words ?? []))
  sheet.replaceChildren(...pages.map(({ box }) => box))
  const opened = pages[first - 1]!
  opened.box.scrollIntoView()
  addPageField(frame, pages)

  const near = new Set<Page>()
  const byElement = new Map<Element, Page>(pages.map((page) => [page.box, page]))
  const follow = ({ target, isIntersecting }: IntersectionObserverEntry) => {
    const page = byElement.get(target)!
    if (isIntersecting) near.add(page)
    else near.delete(page)
    return isIntersecting ? page.draw() : page.clear()
  }
  const visibility = new IntersectionObserver((all) => all.forEach(follow), { root: stage, rootMargin: '50%' })
  for (const { box } of pages) visibility.observe(box)
  let timer: ReturnType<typeof setTimeout> | undefined
  zoom.onChange = () => {
    clearTimeout(timer)
    timer = setTimeout(() => near.forEach((page) => void page.draw()), pause)
  }
  const sizes = new ResizeObserver(zoom.onChange)
  sizes.observe(stage)
  void closed.then(() => [visibility, sizes].forEach((observer) => observer.disconnect()))
  await opened.draw()
  opened.box.querySelector('.viewer-found')?.scrollIntoView({ block: 'center' })
}

/** Shows the number of the page that is being read, and goes to one that is typed. */
function addPageField({ stage, status }: Frame, pages: Page[]): void {
  const field = Object.assign(element('input', 'viewer-number'), { inputMode: 'numeric', ariaLabel: t('viewer.page') })
  stage.onscroll = () => {
    const middle = stage.scrollTop + Math.min(stage.clientHeight, pages[0]!.box.clientHeight) / 2
    field.value = String(Math.max(1, pages.findLastIndex(({ box }) => box.offsetTop <= middle) + 1))
  }
  field.onfocus = () => field.select()
  field.onchange = () => {
    pages[Math.min(Math.max(parseInt(field.value) || 1, 1), pages.length) - 1]!.box.scrollIntoView()
    stage.focus()
  }
  field.value = '1'
  status.append(field, ` / ${pages.length}`)
}

class Page {
  readonly box = element('div', 'viewer-page')
  /** The width in pixels for which it is drawn, or being drawn. */
  private width = 0
  private drawn: Promise<void> = Promise.resolve()

  constructor(
    private readonly pdf: pdfjs.PDFDocumentProxy,
    private readonly number: number,
    guess: pdfjs.PageViewport,
    private readonly words: string[],
  ) {
    this.box.dataset.page = String(number)
    this.setSize(guess)
  }

  private setSize({ width, height }: pdfjs.PageViewport): void {
    this.box.style.aspectRatio = `${width} / ${height}`
  }

  /** A page that cannot be drawn says so, and the others still are. */
  draw(): Promise<void> {
    const width = this.box.clientWidth
    if (width === this.width) return this.drawn
    this.width = width
    const failed = () => this.box.replaceChildren(element('p', 'viewer-message', t('viewer.unreadablePage')))
    return (this.drawn = this.drawn.then(() => (this.width === width ? this.paint(width) : undefined)).catch(failed))
  }

  clear(): void {
    this.width = 0
    this.box.replaceChildren()
  }

  private async paint(width: number): Promise<void> {
    const page = await this.pdf.getPage(this.number)
    const viewport = page.getViewport({ scale: width / page.getViewport({ scale: 1 }).width })
    this.setSize(viewport)
    const density = Math.min(devicePixelRatio, Math.sqrt(maxPixels / (viewport.width * viewport.height)))
    const canvas = element('canvas', 'viewer-canvas')
    canvas.width = viewport.width * density
    canvas.height = viewport.height * density
    const text = element('div', 'viewer-text')
    text.style.setProperty('--total-scale-factor', String(viewport.scale * viewport.userUnit))
    const layer = new pdfjs.TextLayer({ textContentSource: page.streamTextContent(), container: text, viewport })
    const transform = [density, 0, 0, density, 0, 0]
    await Promise.all([page.render({ canvas, viewport, transform }).promise, layer.render()])
    for (const line of layer.textDivs) {
      const words = fold(line.textContent).text
      if (this.words.some((word) => words.includes(word))) line.classList.add('viewer-found')
    }
    if (this.width) this.box.replaceChildren(canvas, text)
    page.cleanup()
  }
}
