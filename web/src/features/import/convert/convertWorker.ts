import { DOMParser } from 'linkedom/worker'
import { markdownIn } from '@/lib/paste/convert'
import { pageOf } from './dom'
import type { Piece } from './toMarkdown'

// As much of a document as `markdown/entities.ts` uses.
const createContextualFragment = (html: string) => new DOMParser().parseFromString(`<p>${html}</p>`, 'text/html').documentElement
Object.assign(globalThis, { document: { createRange: () => ({ createContextualFragment }) } })

onmessage = ({ data }: MessageEvent<Piece[]>) => {
  try {
    postMessage(markdownIn(pageOf(data)))
  } catch {
    postMessage(undefined)
  }
}
