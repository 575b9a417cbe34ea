import type { Text } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { viewLanguage } from '@/lib/properties/template'

/** Whether a block of code is a table or a board. Inside a list or a quote, Write shows its code. */
export function isView(fence: SyntaxNode, doc: Text): boolean {
  const info = fence.getChild('CodeInfo')
  if (!info || doc.sliceString(info.from, info.to) !== viewLanguage) return false
  return !fence.parent?.parent && doc.lineAt(fence.from).from === fence.from && fence.getChildren('CodeMark').length > 1
}
