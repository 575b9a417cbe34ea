import type { SyntaxNode } from '@lezer/common'
import { namedAt, noteAt } from '@/lib/markdown/named'
import type { Canvas, Draw } from './canvas'
import { definitionOf } from './references'
import { Rendered } from './rendered'
import { address, Shown } from './widgets'

/** The definition that a link or a picture needs: empty if it has its own address, undefined if the note lacks it. */
function definitionFor(node: SyntaxNode, { state }: Canvas): string | undefined {
  const label = node.getChild('LinkLabel')
  return label ? definitionOf(state, state.sliceDoc(label.from + 1, label.to - 1)) : ''
}

/**
 * Links show their words; around the cursor also their brackets, and around the address that, too. Those to
 * notes and people are one piece. A link without words shows its address.
 */
const link: Draw = ({ node, from, to }, canvas) => {
  const [open, close] = node.getChildren('LinkMark')
  const target = node.getChild('URL')
  if (!open || !close || definitionFor(node, canvas) === undefined) return
  const source = canvas.state.sliceDoc(from, to)
  if (target && namedAt(canvas.state.sliceDoc(target.from, target.to)) && !source.includes('\n')) {
    canvas.replace(from, to, new Rendered(source, 'nw-named'))
    canvas.skip(from, to)
    return false
  }
  if (!canvas.touches(from, to) && !canvas.state.sliceDoc(open.to, close.from).trim()) {
    if (source.includes('\n')) return
    const written = target && canvas.state.sliceDoc(target.from, target.to).replace(/^<|>$/g, '')
    canvas.replace(from, to, new Shown(written || source, 'nw-link'))
    return false
  }
  if (!canvas.touches(from, to)) {
    canvas.hide(from, open.to)
    canvas.hide(close.from, to)
  } else if (target && !canvas.touches(target.from, target.to)) canvas.replace(target.from, target.to, address)
}

/** The whole address of a note shows its title, unless the cursor is at it. */
const bare: Draw = ({ node, from, to }, canvas) => {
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

/** Pictures stay where they are. Around the cursor, their text lies on them, so that nothing moves. */
const picture: Draw = ({ node, from, to }, canvas) => {
  const definition = definitionFor(node, canvas)
  if (definition === undefined) return
  canvas.after(to, new Rendered(`${canvas.state.sliceDoc(from, to)}\n\n${definition}`, 'nw-picture'))
  if (canvas.touches(from, to)) canvas.mark(from, to, 'nw-on-picture')
  else canvas.hide(from, to)
}

export const links: Record<string, Draw> = { Link: link, Autolink: angles, URL: bare, Image: picture }
