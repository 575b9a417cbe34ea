import type { EditorState } from '@codemirror/state'
import { nodeAround } from '../marks/blocks'
import { change, type Edit, type Repair } from './edit'
import { typing } from './typing'

const address = /(?<=^|[\s(])(www(?:\.[a-z\d-]+){2,}(?:\/[\w./?=&#%-]*[a-z\d/]|\/)?)[.,;:!?)]*$/i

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
