import { type Chapter, sectionsOf } from '../../reader/document'
import { wordFileOf } from './word'

// jsdom has no sizes of its own, and tables are measured in em.
document.head.appendChild(document.createElement('style')).textContent = 'table, .formula { font-size: 16px }'

/** For tests. */
export async function wordBytesOf(top: Chapter): Promise<Uint8Array<ArrayBuffer>> {
  return new Uint8Array(await wordFileOf(top.title, await sectionsOf(top)))
}
