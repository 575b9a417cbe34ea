import { showPlace } from '@/lib/markdown/anchors'
import { reveal } from '@/lib/markdown/furnish'
import { drawLate } from '@/lib/markdown/late'
import { marked } from '@/pages/search/highlight'

const searchPrefix = '#search='

/** The fragment that opens a page at the words of a query. A fragment reaches no server. */
export const fragmentFor = (query: string): string => searchPrefix + encodeURIComponent(query.replaceAll('"', ' '))

/** Draws diagrams and formulas, and keeps the place that the address names on the screen, until the visitor acts. */
export async function drawAndKeepPlace(body: HTMLElement): Promise<void> {
  let hasActed = false
  for (const type of ['keydown', 'pointerdown', 'wheel']) {
    addEventListener(type, () => (hasActed = true), { once: true })
  }
  addEventListener('hashchange', () => showHit(body))
  showHit(body)
  await drawLate(body, true)
  if (hasActed) return
  showPlace(body, location.hash)
  showHit(body)
}

/** Goes to the first block with the most words of the query. */
function showHit(body: HTMLElement): void {
  const query = location.hash.startsWith(searchPrefix) && new URLSearchParams(location.hash.slice(1)).get('search')
  if (!query) return
  const blocks = [...body.querySelectorAll('p, li, tr, pre, summary, h1, h2, h3, h4, h5, h6')]
  const words = query.split(/\s+/)
  const counts = blocks.map(({ textContent }) => words.filter((word) => has(textContent, word)).length)
  const most = counts.reduce((a, b) => Math.max(a, b), 1)
  reveal(blocks[counts.indexOf(most)], 'center')
}

const has = (text: string, word: string) => marked(text, word).some(({ hit }) => hit)
