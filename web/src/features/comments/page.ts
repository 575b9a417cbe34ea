import type { Words } from '@/lib/merging/words'

/** The text of a rendered page, with its nodes. */
export interface PageText {
  text: string
  nodes: { node: Text; at: number }[]
}

const blocks = 'p, li, h1, h2, h3, h4, h5, h6, th, td, pre, summary'

export function pageText(page: Element): PageText {
  const nodes: PageText['nodes'] = []
  let text = ''
  let block: Element | null = null
  const walker = document.createTreeWalker(page, NodeFilter.SHOW_TEXT)
  for (let node = walker.nextNode() as Text | null; node; node = walker.nextNode() as Text | null) {
    if (node.parentElement!.closest('button, .nw-suggested, .nw-view')) continue // not the note's text
    const own = node.parentElement!.closest(blocks)
    if (own !== block) text += '\n'
    block = own
    nodes.push({ node, at: text.length })
    text += node.data
  }
  return { text, nodes }
}

export function rangeOf({ nodes }: PageText, { from, to }: Words): Range | undefined {
  const first = nodes.findLast(({ at }) => at <= from)
  const last = nodes.findLast(({ at }) => at < to)
  if (!first || !last) return undefined
  const range = document.createRange()
  range.setStart(first.node, Math.min(first.node.length, from - first.at))
  range.setEnd(last.node, Math.min(last.node.length, to - last.at))
  return range
}

/** The part of the text in a range; undefined if there is none. */
export function wordsIn({ nodes }: PageText, range: Range): Words | undefined {
  const inside = nodes.filter(({ node }) => range.intersectsNode(node))
  const [first, last] = [inside[0], inside.at(-1)]
  if (!first || !last) return undefined
  return {
    from: first.at + (first.node === range.startContainer ? range.startOffset : 0),
    to: last.at + (last.node === range.endContainer ? range.endOffset : last.node.length),
  }
}

/** The box of a character in the window. In a closed fold, it is the box of the fold. */
export function boxOf(page: PageText, at: number): DOMRect | undefined {
  const range = rangeOf(page, { from: at, to: at + 1 })
  const fold = range?.startContainer.parentElement?.closest('details:not([open])')
  return (fold ?? range)?.getBoundingClientRect()
}

/** The start of the first word below a height in the window, or else of the last word. */
export function wordBelow(page: PageText, height: number): number {
  // Some scripts have no spaces, so long runs count as several words.
  const starts = Array.from(page.text.matchAll(/\S{1,40}/g), ({ index }) => index)
  let [low, high] = [0, starts.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((boxOf(page, starts[middle]!)?.top ?? 0) < height) low = middle + 1
    else high = middle
  }
  return starts[low] ?? 0
}
