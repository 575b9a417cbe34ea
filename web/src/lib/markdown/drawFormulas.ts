import katex from 'katex'
import { drawer } from './formulas'

/** Draws a formula as MathML, which needs neither styles nor fonts. A wrong one stays as it was written. */
export function drawFormula(holder: HTMLElement, tex: string, isBlock: boolean): void {
  try {
    katex.render(tex, holder, { output: 'mathml', displayMode: isBlock, trust: false, maxExpand: 200, maxSize: 20 })
  } catch (err) {
    if (!(err instanceof katex.ParseError)) throw err
    holder.textContent = tex
    holder.classList.add('formula-wrong')
  }
}

export function drawFormulas(holders: readonly HTMLElement[]): void {
  for (const holder of holders) drawFormula(holder, holder.textContent, holder.classList.contains('formula-block'))
}
drawer.draw = drawFormulas
