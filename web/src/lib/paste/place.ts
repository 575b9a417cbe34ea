import type { EditorState } from '@codemirror/state'
import { noteLanguage } from '../markdown/syntax'

/** The marks of quotes and items at the start of a line. */
const opening = /^(?:\s*(?:>|[-*+](?=\s)|\d{1,9}[.)](?=\s))\s?)*\s*/

/** A place in a text and what to insert there. */
export interface Insertion {
  from: number
  to: number
  insert: string
}

/**
 * Fits Markdown into the selection. Blocks stand apart from the text around them and belong to the
 * quote or item that the cursor is in. A list takes the place of an empty item.
 */
export function placed(state: EditorState, markdown: string): Insertion {
  const { from, to } = state.selection.main
  const before = state.sliceDoc(state.doc.lineAt(from).from, from)
  const after = state.sliceDoc(to, state.doc.lineAt(to).to)
  const [start] = opening.exec(before)!
  const { isBlock, isList } = kindOf(markdown)
  const [bullet] = (isList && start === before && /(?:[-*+]|\d+[.)])\s*$/.exec(start)) || ['']
  const gapBefore = isBlock && start.length < before.length ? '\n\n' : ''
  const gapAfter = isBlock && after.trim() ? '\n\n' : ''
  const indent = start.slice(0, start.length - bullet.length).replace(/[^\s>]/g, ' ')
  return { from: from - bullet.length, to, insert: indented(gapBefore + markdown + gapAfter, indent) }
}

function kindOf(markdown: string): { isBlock: boolean; isList: boolean } {
  const first = noteLanguage.language.parser.parse(markdown).topNode.firstChild
  return { isBlock: !!first && (first.name !== 'Paragraph' || !!first.nextSibling), isList: /List$/.test(first?.name ?? '') }
}

/** Indents all lines but the first. */
const indented = (text: string, indent: string) => text.replace(/\n(?=(\n?))/g, (_, blank) => `\n${blank ? indent.trimEnd() : indent}`)
