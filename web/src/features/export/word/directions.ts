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
  const walker = document.createTreeWalker(body, NodeFilter.SHOW_TEXT)
  const texts: Text[] = []
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  for (const text of texts) if (!text.parentElement!.closest('.formula')) markOpposite(text)
}

function markOpposite(text: Text): void {
  const opposite = text.parentElement!.closest<HTMLElement>('[dir]')?.dir === 'rtl' ? 'ltr' : 'rtl'
  for (const { start, end } of stretchesOf(text.data, opposite).reverse()) {
    text.splitText(end)
    const span = document.createElement('span')
    span.dir = opposite
    span.append(text.splitText(start))
    text.after(span)
  }
}

/** Finds the words that run in a direction, together with the signs between them. */
function stretchesOf(text: string, direction: 'ltr' | 'rtl') {
  const stretches: { start: number; end: number }[] = []
  let isInside = false
  for (const { 0: letter, index } of text.matchAll(/\p{L}[\p{M}\p{N}]*/gu)) {
    const fits = directionOf(letter) === direction
    if (fits && !isInside) stretches.push({ start: index, end: index })
    if (fits) stretches.at(-1)!.end = index + letter.length
    isInside = fits
  }
  return stretches
}
