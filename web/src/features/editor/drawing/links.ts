import { noteAt } from '@/lib/markdown/named'
import type { Draw } from './canvas'
import { embed } from './embed'
import { Rendered } from './rendered'

/** The whole address of a note shows its title, unless the cursor is at it. */
const bare: Draw = (place, canvas) => {
  const { node, from, to } = place
  embed(place, canvas)
  const source = canvas.state.sliceDoc(from, to)
  if (!noteAt(source.replace(/^<|>$/g, '')) || /Link|Image|Autolink/.test(node.parent!.name) || canvas.touches(from, to)) return
  canvas.replace(from, to, new Rendered(source, 'nw-named'))
  return false
}

/** The marks around an address: <https://example.org>. */
const angles: Draw = (place, canvas) => {
  const { from, to } = place
  if (bare(place, canvas) === false) return false
  if (canvas.touches(from, to)) return
  canvas.hide(from, from + 1)
  canvas.hide(to - 1, to)
}

/** Addresses without words open for editing at the cursor. */
export const links: Record<string, Draw> = { Autolink: angles, URL: bare, Link: embed }
