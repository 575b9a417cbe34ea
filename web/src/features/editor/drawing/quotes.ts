// A line draws the bar and the box of its innermost quote. An element around the lines draws each outer one.
import type { EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { type Callout, calloutIn } from '@/lib/markdown/callouts'
import type { Draw } from './canvas'
import { directionIn } from './direction'
import { maxDepth } from './lists'

/** The callout that a quote is, if it is one. */
export function calloutOf(state: EditorState, quote: SyntaxNode): Callout | undefined {
  const text = quote.firstChild!.nextSibling
  if (text?.name !== 'Paragraph') return undefined
  return calloutIn(state.sliceDoc(text.from, state.doc.lineAt(text.from).to))
}

/** The innermost comes first. It stops after more than can be drawn. */
function quotesAround(node: SyntaxNode): SyntaxNode[] {
  const quotes: SyntaxNode[] = []
  for (let at = node.parent; at && quotes.length <= maxDepth; at = at.parent) {
    if (at.name === 'Blockquote') quotes.push(at)
  }
  return quotes
}

/** The classes with which the element around a block draws the quote that the block is in. */
export function quoteClasses(state: EditorState, block: SyntaxNode): string[] {
  const [quote] = quotesAround(block)
  if (!quote) return []
  const callout = calloutOf(state, quote)
  if (!callout) return ['nw-quoted']
  const classes = ['nw-quoted', 'nw-callout', `nw-callout-${callout.tone}`]
  return quote.to <= block.to ? [...classes, 'nw-callout-last'] : classes
}

export const nestedQuote: Draw = ({ node, from, to }, canvas) => {
  const around = quotesAround(node)
  const outermost = around.at(-1)
  if (!outermost || around.length > maxDepth) return
  const { doc } = canvas.state
  const dir = directionIn(canvas.state, outermost)
  const classes = quoteClasses(canvas.state, node).join(' ')
  const rank = 1 + maxDepth - around.length // above that of a table
  canvas.group(doc.lineAt(from).from, doc.lineAt(to).from + 1, classes, { dir }, rank)
}
