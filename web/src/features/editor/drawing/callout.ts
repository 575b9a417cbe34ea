import type { EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { type Callout, calloutIn } from '@/lib/markdown/callouts'

/** The callout that a quote is, if it is one. */
export function calloutOf(state: EditorState, quote: SyntaxNode): Callout | undefined {
  const text = quote.firstChild!.nextSibling
  if (text?.name !== 'Paragraph') return undefined
  return calloutIn(state.sliceDoc(text.from, state.doc.lineAt(text.from).to))
}
