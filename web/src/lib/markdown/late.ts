import { t } from '@/i18n/reader'

/**
 * Draws the formulas and diagrams of rendered Markdown, colours its code and adds a button that copies
 * it. What that needs loads only when there are some; without a network, all of them stay text. Returns
 * whether the text of the page has changed. It waits for diagrams only if asked, because their text stays.
 */
export async function drawLate(content: ParentNode, waits = false): Promise<boolean> {
  // Code with marks of what was added or deleted stays as it is.
  const all = (selector: string) => [...content.querySelectorAll<HTMLElement>(selector)].filter((one) => !one.childElementCount)
  const [code, formulas, diagrams] = [all('pre > code:not(.language-mermaid)'), all('.formula'), all('.language-mermaid')]
  try {
    const drawn = diagrams.length ? (await import('./diagrams')).drawDiagrams(diagrams) : undefined
    if (formulas.length) (await import('./drawFormulas')).drawFormulas(formulas)
    const isColoured = code.length > 0 && (await (await import('./code')).colourCode(code, t('reader.copy')))
    if (waits) await drawn
    return isColoured || formulas.length > 0
  } catch (err) {
    if (err instanceof TypeError) return false // a part could not be fetched
    throw err
  }
}
