/** Names the Word style of each block in `data-style`. Word has no blocks around paragraphs. */
export function styleBlocks(body: HTMLElement): void {
  const all = (selector: string) => body.querySelectorAll<HTMLElement>(selector)
  for (const block of all('p, li, summary, pre, th, td, .formula-block')) {
    const style = styleOf(block)
    if (style) block.dataset.style = style
  }
  // With this attribute, a formula gets a paragraph without a style.
  for (const formula of all('[display]')) formula.removeAttribute('display')
  // The library does not count an item without words of its own.
  for (const list of all('li > ul:first-child, li > ol:first-child')) {
    if (!list.previousSibling?.textContent?.trim()) list.before('\u00a0', document.createElement('span'))
  }
  for (const block of all('table, pre + pre, blockquote + blockquote')) separate(block)
}

function styleOf(block: HTMLElement): string | undefined {
  if (block.matches('.diagram')) return 'Figure'
  if (block.localName === 'pre') return 'SourceCode'
  if (block.localName === 'th') return 'TableHeading'
  if (block.localName === 'td') return 'TableText'
  const quote = block.closest('blockquote')
  if (quote) {
    const tone = /callout-(\w+)/.exec(quote.className)?.[1]
    const suffix = quote.dir === 'rtl' ? '-rtl' : ''
    if (!tone) return `Quote${suffix}`
    return `${block.matches('.callout-head') ? 'CalloutTitle' : 'Callout'}-${tone}${suffix}`
  }
  if (block.localName === 'summary') return 'FoldTitle'
  return block.matches('.formula-block') ? 'Figure' : undefined
}

/** Word joins tables and boxes that touch, and has no space below a table. */
function separate(block: HTMLElement): void {
  const gap = document.createElement('p')
  gap.dataset.style = 'Gap'
  if (block.matches('table')) block.after(gap)
  else block.before(gap)
}
