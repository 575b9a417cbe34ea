import type { Text } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { namedAt } from '@/lib/markdown/named'
import type { Span } from './span'

/** Marks around words: a format or a link. `name` is that of the syntax node. */
export interface Pair {
  name: string
  open: Span
  close: Span
}

/** Characters that show as one thing. The cursor is never inside, and they are deleted together. */
export interface Atom extends Span {
  name: 'Picture' | 'Mention' | 'EmptyLink' | 'Date' | 'Footnote' | 'Entity' | 'Escape' | 'LineBreak' | 'HeadingEnd'
}

const spanOf = ({ from, to }: Span): Span => ({ from, to })

/** The names of the nodes that `inlineMark` knows. */
export const inlineNodes = new Set([
  'Emphasis',
  'StrongEmphasis',
  'Strikethrough',
  'Highlight',
  'InlineCode',
  'Link',
  'Image',
  'Entity',
  'Escape',
  'HardBreak',
])

/** The pair or atom that one of the `inlineNodes` is. A link to a note counts as a mention. */
export function inlineMark(node: SyntaxNode, doc: Text): Pair | Atom | undefined {
  const { name, from, to } = node
  switch (name) {
    case 'Image':
      return { name: 'Picture', from, to }
    case 'Entity':
    case 'Escape':
      return { name, from, to }
    case 'HardBreak':
      return doc.sliceString(from, from + 1) === ' ' ? undefined : { name: 'LineBreak', from, to }
    case 'Link':
      return linkMark(node, doc)
    case 'InlineCode':
      return codeMark(node, doc)
    default:
      return { name, open: spanOf(node.firstChild!), close: spanOf(node.lastChild!) }
  }
}

function linkMark(node: SyntaxNode, doc: Text): Pair | Atom {
  const { from, to } = node
  const [open, close] = node.getChildren('LinkMark') as [SyntaxNode, SyntaxNode]
  const address = node.getChildren('URL').find((url) => url.from > close.from)
  if (to <= doc.lineAt(from).to) {
    if (address && namedAt(doc.sliceString(address.from, address.to))) return { name: 'Mention', from, to }
    if (!doc.sliceString(open.to, close.from).trim()) return { name: 'EmptyLink', from, to }
  }
  return { name: 'Link', open: spanOf(open), close: { from: close.from, to } }
}

/** A space on both sides of code belongs to its marks. */
function codeMark({ name, from, to, firstChild, lastChild }: SyntaxNode, doc: Text): Pair {
  const padding = /^ .*\S.* $/s.test(doc.sliceString(firstChild!.to, lastChild!.from)) ? 1 : 0
  return { name, open: { from, to: firstChild!.to + padding }, close: { from: lastChild!.from - padding, to } }
}
