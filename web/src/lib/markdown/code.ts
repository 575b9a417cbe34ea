import { classHighlighter, highlightTree } from '@lezer/highlight'
import { copyButton } from './copy'
import { languageOf } from './languages'

/**
 * Gives blocks of code their colours and a button that copies them. Returns whether elements of the
 * text have changed.
 */
export async function colourCode(blocks: readonly HTMLElement[], copy: string): Promise<boolean> {
  for (const block of blocks) block.before(copyButton(copy, () => block.textContent))
  const done = await Promise.all(blocks.map(colour))
  return done.includes(true)
}

async function colour(block: HTMLElement): Promise<boolean> {
  const description = languageOf(/language-(\S+)/.exec(block.className)?.[1] ?? '')
  // Without a network, code stays as it is.
  const support = await description?.load().catch(() => undefined)
  if (!support) return false
  const text = block.textContent
  const coloured: (Node | string)[] = []
  let end = 0
  highlightTree(support.language.parser.parse(text), classHighlighter, (from, to, classes) => {
    const part = document.createElement('span')
    part.className = classes
    part.textContent = text.slice(from, to)
    coloured.push(text.slice(end, from), part)
    end = to
  })
  block.replaceChildren(...coloured, text.slice(end))
  return true
}
