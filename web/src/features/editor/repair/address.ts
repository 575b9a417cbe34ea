import type { EditorState } from '@codemirror/state'
import { nodeAround } from '../marks/blocks'
import { readMarks } from '../marks/read'
import { andThen, change, type Edit, type Repair } from './edit'
import { typing } from './typing'

const address = /(?<=^|[\s(])(www(?:\.[\p{L}\d-]+){2,}(?:\/[\p{L}\w./?=&#%~-]*[\p{L}\d/]|\/)?)[.,;:!?)]*$/iu

/** A space or Enter behind `www.example.org` makes it a link. Markdown knows an address only by its scheme. */
export function linkAddress(state: EditorState, { from, insert, gesture }: Edit): Repair | undefined {
  const endsWord = (gesture === 'type' && insert === ' ') || gesture === 'newline'
  if (!endsWord || !state.field(typing).justTyped) return undefined
  const line = state.doc.lineAt(from)
  const found = address.exec(state.sliceDoc(Math.max(line.from, from - 300), from))
  if (!found || /\S/.test(state.sliceDoc(from, from + 1)) || nodeAround(state, from, /Code|Link|Image|Formula/))
    return undefined
  const start = from - found[0].length
  const closing = { from: start + found[1]!.length, insert: `](https://${found[1]})` }
  return change(state, [{ from: start, insert: '[' }, closing], from)
}

/** An edit of such an address ends its link, which would still lead to the old one. */
export function unlinkAddress(state: EditorState, { from }: Edit, repair: Repair): Repair {
  if (!state.doc.lineAt(from).text.includes('](https://www.')) return repair
  const link = readMarks(state, from).pairs.find(({ open, close }) => open.from <= from && from < close.to)
  const words = link ? state.sliceDoc(link.open.to, link.close.from) : ''
  const closing = `](https://${words})`
  if (!link || state.sliceDoc(link.close.from, link.close.to) !== closing) return repair
  return andThen(state, repair, (next, cursor) => {
    const start = repair.changes.mapPos(link.open.from, 1)
    const edited = readMarks(next, start).pairs.find(({ open }) => open.from === start)
    if (!edited || next.sliceDoc(edited.close.from, edited.close.to) !== closing) return undefined
    const isSame = next.sliceDoc(edited.open.to, edited.close.from) === words
    return isSame ? undefined : change(next, [edited.open, edited.close], cursor)
  })
}
