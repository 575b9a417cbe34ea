// A heading may have marks behind its text, or an underline. Those would show when the text is split,
// joined or emptied, so such an edit first rewrites the heading with a prefix alone.
import { ChangeSet, type ChangeSpec, type EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { isWithheld } from '../marks/withheld'
import { blocksIn, nodeAround } from '../marks/blocks'
import { partOf } from '../marks/prefix'
import { type Prefix, readMarks } from '../marks/read'
import type { Edit, Repair } from './edit'

/** The changes for the headings at the ends of an edit. */
export function plainHeadings(state: EditorState, edit: Edit): ChangeSpec {
  const [first, last] = [edit.from, edit.to].map((at) => nodeAround(state, state.doc.lineAt(at).to, /Heading\d$/))
  if (first && (staysInWords(state, edit) || closesSection(state, first))) return []
  return [first, last?.from === first?.from ? undefined : last].map((heading) =>
    heading ? withPrefix(state, heading) : [],
  )
}

/** The underline of such a heading is the closing line of a withheld section. */
const closesSection = (state: EditorState, { name, from }: SyntaxNode) =>
  name === 'SetextHeading2' && isWithheld(state, from)

function staysInWords(state: EditorState, { from, to, insert, gesture }: Edit): boolean {
  const [words] = blocksIn(state, from, from)
  if (!words || gesture === 'paste' || insert.includes('\n')) return false
  const end = words.from + state.sliceDoc(words.from, words.to).trimEnd().length
  return to <= end && (from > words.from || /^\p{L}/u.test(insert))
}

export function withPrefix(state: EditorState, { name, from, to, lastChild: mark }: SyntaxNode): ChangeSpec {
  if (mark?.name !== 'HeaderMark' || mark.from === from) return []
  if (name.startsWith('ATX')) return { from: mark.from - 1, to }
  const underline = state.doc.lineAt(mark.from)
  const lines = readMarks(state, from, to).prefixes.filter(({ line }) => line.to >= from && line.from < underline.from)
  const insert = name.endsWith('1') ? '# ' : '## '
  return [...lines.map((prefix) => ({ from: prefix.to, insert })), { from: underline.from - 1, to: underline.to }]
}

/** Keeps a `#` that an edit has left at the end of a heading from becoming a mark. */
export function keepHeadingEnd(state: EditorState, prefix: Prefix, repair: Repair): Repair {
  const closing = /(?<=\s)#+\s*$/
  if (!partOf(prefix, 'heading') || closing.test(state.sliceDoc(prefix.to, prefix.line.to))) return repair
  const { changes, cursor } = repair
  const doc = changes.apply(state.doc)
  const start = changes.mapPos(prefix.to, -1)
  const index = doc.sliceString(start, doc.lineAt(start).to).search(closing)
  if (index < 0) return repair
  const fix = ChangeSet.of({ from: start + index, insert: '\\' }, doc.length)
  return { ...repair, changes: changes.compose(fix), cursor: fix.mapPos(cursor, -1) }
}
