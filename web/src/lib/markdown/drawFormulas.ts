import katex from 'katex'
import { drawer } from './formulas'
import { toMathCore } from './mathCore'

/** Draws a formula as MathML, in a font of the system. A wrong one stays as it was written. */
export function drawFormula(holder: HTMLElement, tex: string, isBlock: boolean): void {
  try {
    katex.render(tex, holder, { output: 'mathml', displayMode: isBlock, trust: false, maxExpand: 200, maxSize: 20 })
    toMathCore(holder)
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
