import { syntaxTree } from '@codemirror/language'
import { EditorState, type Extension } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'

const formats = new Set(['StrongEmphasis', 'Emphasis', 'Strikethrough', 'Highlight', 'InlineCode', 'Link'])

/** Where the words of formatted text end, and only marks follow. */
function wordsEnd(node: SyntaxNode): number {
  const close = node.name === 'Link' ? node.getChildren('LinkMark')[1]! : node.lastChild!
  const last = close.prevSibling
  return last?.to === close.from && formats.has(last.name) ? wordsEnd(last) : close.from
}

/**
 * The end of a line is behind its last mark. Marks that are hidden have no width, so End, a click or an
 * arrow key would put the cursor before them, and what is typed next would be bold or part of a link.
 * Once the cursor is there, the marks are shown, and each place between them can be reached.
 */
export const lineEnd: Extension = EditorState.transactionFilter.of((tr) => {
  const { startState: state, selection } = tr
  if (tr.docChanged || !selection?.main.empty || !tr.isUserEvent('select')) return tr
  const { head } = selection.main
  const line = state.doc.lineAt(head)
  let marked: SyntaxNode | undefined
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(line.to, -1); node?.to === line.to; node = node.parent) if (formats.has(node.name)) marked = node
  if (!marked || head === line.to || head < wordsEnd(marked)) return tr
  const { from, to } = state.selection.main
  const isShown = from <= marked.to && to >= marked.from
  return isShown ? tr : [tr, { selection: { anchor: line.to } }]
})
