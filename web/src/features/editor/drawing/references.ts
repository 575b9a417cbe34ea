import { nodeAround } from '../marks/blocks'
import { definitionOf, isUsed } from '../marks/definitions'
import type { Canvas, Draw } from './canvas'
import { Rendered } from './rendered'

/** The page hides a definition that a link uses. Here it is small, so that nobody deletes it as an empty line. */
export const definition: Draw = ({ from, to }, canvas) => {
  if (!isUsed(canvas.state, { from, to })) return
  canvas.mark(from, to, 'nw-definition')
  return false
}

/**
 * The parser does not know whether `[label]` and `[label][]` are links. Their words are their
 * address, so they open for editing at the cursor.
 */
export function drawReferences(canvas: Canvas): void {
  const { state, start, end } = canvas
  for (const { 0: all, 1: picture, 2: label, index } of state.sliceDoc(start, end).matchAll(/(?<!(?<!\\)\\)(!?)\[(?![ xX]\]|\^)((?:\\.|[^[\]\\]){1,999})\](?:\[\])?/g)) {
    const [from, to] = [start + index, start + index + all.length]
    if (!canvas.shows({ from, to })) continue
    const open = from + picture!.length + 1
    const source = !nodeAround(state, open, /^(?:Link|Image|LinkReference|Autolink|URL|Formula|\w*Code\w*)$/) && definitionOf(state, label!)
    if (!source) continue
    if (!picture) canvas.mark(from, to, 'nw-link')
    if (canvas.touches(from, to)) continue
    if (picture) canvas.after(to, new Rendered(`${all}\n\n${source}`, 'nw-picture'))
    canvas.hide(from, picture ? to : open)
    canvas.hide(open + label!.length, to)
  }
}
