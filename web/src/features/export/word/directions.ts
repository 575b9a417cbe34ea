import { directionOf } from '@/lib/markdown/direction'

/** Word does not find the direction of a text. Each paragraph needs one, and so do words that run against it. */
export function markDirections(body: HTMLElement): void {
  if (![...new Set(body.textContent)].some((letter) => directionOf(letter) === 'rtl')) return
  for (const block of body.querySelectorAll<HTMLElement>('[dir=auto]')) {
    // Without letters, such as a number in a cell, it follows the block around it.
    const around = block.parentElement!.closest<HTMLElement>('[dir]')
    block.dir = around && !/\p{L}/u.test(block.textContent) ? around.dir : directionOf(block.textContent)
  }
  for (const code of body.querySelectorAll('pre')) code.dir = 'ltr'
  for (const cell of body.querySelectorAll<HTMLElement>(':is(td, th)[dir=rtl]')) {
    if (/\p{N}/u.test(cell.textContent) && !/\p{L}/u.test(cell.textContent)) keepLeftToRight(cell)
  }
  for (const code of body.querySelectorAll<HTMLElement>(':not(pre) > code')) {
    if (code.closest<HTMLElement>('[dir]')?.dir === 'rtl' && directionOf(code.textContent) === 'ltr') isolate(code)
  }
  const walker = document.createTreeWalker(body, NodeFilter.SHOW_TEXT)
  const blocks = new Map<HTMLElement, Text[]>()
  while (walker.nextNode()) {
    const text = walker.currentNode as Text
    if (text.parentElement!.closest('.formula')) continue
    const block = text.parentElement!.closest<HTMLElement>('[dir], section')!
    if (!blocks.has(block)) blocks.set(block, [])
    blocks.get(block)!.push(text)
  }
  for (const [{ dir }, texts] of blocks) markOpposite(texts, dir === 'rtl' ? 'ltr' : 'rtl')
}

// Word follows the direction of a run. LibreOffice ignores it, and follows only these marks.
const [leftToRight, rightToLeft] = ['\u200e', '\u200f']

/** Returns a span that runs from left to right, and has the nodes between marks. */
function spanOf(...nodes: Node[]): HTMLElement {
  const span = document.createElement('span')
  span.dir = 'ltr'
  span.append(leftToRight, ...nodes, leftToRight)
  return span
}

/** On the screen, a cell without letters reads from left to right. */
function keepLeftToRight(cell: HTMLElement): void {
  cell.append(spanOf(...cell.childNodes))
}

/** Code keeps its signs in their order, and does not change that of the words around it. */
function isolate(code: HTMLElement): void {
  const before = document.createTextNode(rightToLeft)
  code.replaceWith(before)
  before.after(spanOf(code), rightToLeft)
}

/** Marks the words of a block that run in a direction. Formats may divide them into several nodes. */
function markOpposite(texts: Text[], direction: 'ltr' | 'rtl'): void {
  const all = texts.map(({ data }) => data).join('')
  const stretches = stretchesOf(all, direction)
  let offset = all.length
  for (const text of texts.reverse()) {
    offset -= text.length
    while (stretches.length && stretches.at(-1)!.end > offset) {
      const { start, end } = stretches.at(-1)!
      if (start >= offset + text.length) break
      text.splitText(Math.min(end - offset, text.length))
      const words = text.splitText(Math.max(start - offset, 0))
      const span = Object.assign(document.createElement('span'), { dir: direction })
      words.replaceWith(span)
      if (words.data !== rightToLeft) span.append(words) // the marks around code would reverse the words beside it
      if (start < offset) break
      stretches.pop()
    }
  }
}

/** Finds the words that run in a direction, together with the signs between them and the numbers behind them. */
function stretchesOf(text: string, direction: 'ltr' | 'rtl') {
  const stretches: { start: number; end: number }[] = []
  let isInside = false
  for (const { 0: letter, index } of text.matchAll(/[\p{L}\p{N}][\p{M}\p{N}]*/gu)) {
    const fits: boolean = /^\p{N}/u.test(letter) ? isInside : directionOf(letter) === direction
    if (fits && !isInside) stretches.push({ start: index, end: index })
    if (fits) stretches.at(-1)!.end = index + letter.length
    isInside = fits
  }
  return stretches
}
