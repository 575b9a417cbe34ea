import type { EditorState } from '@codemirror/state'
import { nodeAround } from '../marks/blocks'
import { marksOfPairs, skip } from '../marks/cursor'
import { isInFold } from '../marks/gaps'
import { readMarks } from '../marks/read'

/** Whether Enter needs an empty line to begin a paragraph here: in prose at the top level. */
export function needsEmptyLine(state: EditorState, at: number): boolean {
  const line = state.doc.lineAt(at)
  const paragraph = nodeAround(state, line.from + line.text.trimEnd().length, /^Paragraph$/)
  if (!line.text.trim() || !paragraph?.parent?.type.isTop || isInFold(state, at)) return false
  const beginsFurtherLine =
    paragraph.from < line.from && skip(marksOfPairs(readMarks(state, at).pairs), at, -1) === line.from
  return !beginsFurtherLine && !isUnfinished(state.sliceDoc(paragraph.from, at))
}

/** A footnote goes on, and so do a table and a formula that are being typed. */
function isUnfinished(before: string): boolean {
  const line = before.slice(before.lastIndexOf('\n') + 1)
  const formula = /^\\?\$\\?\$(?:(?!\$\\?\$)[^])*(\$\\?\$)?/gm
  const isInFormula = [...before.matchAll(formula)].some(([, closing]) => !closing)
  return /^\[\^[^\s\]]+\]:/.test(before) || /^\s*\\?\|/.test(line) || isInFormula
}
