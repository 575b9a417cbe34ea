import { markdownIn } from '@/lib/paste/convert'
import { isElement, walk } from '@/lib/paste/dom'

/** Milliseconds for one page. A web clip of a megabyte takes a few seconds. */
const timeout = 20_000

/** A page as a list: a text, the start of an element with its attributes, or 0 for its end. */
export type Piece = string | [name: string, attributes: [string, string][]] | 0

let worker: Worker | undefined
let abandon: (() => void) | undefined

/**
 * Converts a page to Markdown; undefined if that fails or takes too long. A worker does it, which leaves
 * the app usable and can be ended at any time. The command has its own way, in `command/convert.ts`.
 */
export function converted(page: Document): Promise<string | undefined> {
  const here = () => Promise.resolve(page).then(markdownIn).catch(() => undefined)
  if (typeof Worker === 'undefined') return here()
  const own = (worker ??= new Worker(new URL('./convertWorker.ts', import.meta.url), { type: 'module' }))
  const late = setTimeout(stopConverting, timeout)
  return new Promise<string | undefined>((done) => {
    abandon = () => done(undefined)
    own.onmessage = ({ data }: MessageEvent<string | undefined>) => done(data)
    own.onerror = () => {
      done(here()) // it could not be loaded
      stopConverting()
    }
    own.postMessage(piecesOf(page))
  }).finally(() => clearTimeout(late))
}

/** Ends the worker. The next page starts another one. */
export function stopConverting(): void {
  worker?.terminate()
  worker = undefined
  abandon?.()
}

function piecesOf(page: Document): Piece[] {
  const pieces: Piece[] = []
  const enter = (node: Node) => {
    if (isElement(node)) pieces.push([node.localName, [...node.attributes].map(({ name, value }) => [name, value])])
    else if (node.nodeType === Node.TEXT_NODE) pieces.push(node.textContent!)
  }
  walk(page.documentElement, enter, (node) => isElement(node) && pieces.push(0))
  return pieces
}
