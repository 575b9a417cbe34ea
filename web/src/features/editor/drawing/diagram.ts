import { type EditorView, WidgetType } from '@codemirror/view'
import { drawDiagrams, showDiagram } from '@/lib/markdown/diagrams'
import type { DrawWhole } from './canvas'
import { codeAt } from './code'

/** A diagram as the page shows it. */
class Diagram extends WidgetType {
  constructor(private readonly source: string) {
    super()
  }
  override eq({ source }: Diagram) {
    return source === this.source
  }
  override toDOM(view: EditorView) {
    const holder = document.createElement('span')
    holder.className = 'prose nw-diagram'
    const [block, code] = [document.createElement('pre'), document.createElement('code')]
    code.textContent = this.source
    block.append(code)
    block.tabIndex = 0 // its source may scroll sideways
    holder.append(block)
    if (!showDiagram(code)) void drawDiagrams([code]).then(() => view.requestMeasure())
    return holder
  }
  override ignoreEvent({ target }: Event) {
    return (target as Element).closest('button') !== null
  }
}

/** A block of Mermaid is a diagram. */
export const diagram: DrawWhole = (node, { doc }) => {
  const info = node.getChild('CodeInfo')
  return info && /^mermaid(?!\S)/.test(doc.sliceString(info.from, info.to)) ? new Diagram(codeAt(doc, node.from)) : undefined
}
