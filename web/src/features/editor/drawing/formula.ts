import { type EditorView, WidgetType } from '@codemirror/view'
import { type Formula, formulaAt } from '@/lib/markdown/formulas'
import type { Draw, DrawWhole } from './canvas'

class Drawn extends WidgetType {
  constructor(private readonly formula: Formula) {
    super()
  }
  override eq({ formula }: Drawn) {
    return formula.tex === this.formula.tex && formula.isBlock === this.formula.isBlock
  }
  override toDOM(view: EditorView) {
    const { tex, isBlock } = this.formula
    const holder = document.createElement('span')
    holder.className = isBlock ? 'formula formula-block' : 'formula'
    holder.textContent = tex
    void import('@/lib/markdown/drawFormulas').then(
      ({ drawFormula }) => {
        drawFormula(holder, tex, isBlock)
        view.requestMeasure()
      },
      () => undefined, // without a network, the formula stays text
    )
    return holder
  }
  override ignoreEvent() {
    return false
  }
}

/** A formula is drawn unless the cursor is in it. */
export const formula: Draw = ({ from, to }, canvas) => {
  const source = canvas.state.sliceDoc(from, to)
  const found = !source.includes('\n') && !canvas.touches(from, to) && formulaAt(source, 0)
  if (found) canvas.replace(from, to, new Drawn(found))
}

/** The same for one of several lines. Those in a quote begin with its mark. */
export const longFormula: DrawWhole = ({ from, to }, { doc }) => {
  const source = doc.sliceString(from, to)
  const found = source.includes('\n') && formulaAt(source.replace(/\n[ \t>]*/g, '\n'), 0)
  return found ? new Drawn(found) : undefined
}
