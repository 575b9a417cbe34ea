import { isBlank, isBreak, isElement, isInline, rename, styleOf, unwrap } from './dom'

/** Writes the lines that styles make as line breaks and blocks. Do this before the styles go. */
export function normalizeLines(root: HTMLElement): void {
  for (const span of root.querySelectorAll('span[style]')) {
    if (/^(?:block|flex|grid|list-item)/.test(styleOf(span, 'display') ?? '')) rename(span, 'div')
  }
  breakLines(root, false)
}

function breakLines(parent: Element, isKeptAround: boolean): void {
  const space = styleOf(parent, 'white-space(?:-collapse)?')
  const isKept = space ? /^(?:pre|break-spaces)/.test(space) : isKeptAround
  for (const node of [...parent.childNodes]) {
    if (isElement(node) && node.localName !== 'pre') breakLines(node, isKept)
    if (!isKept || node.nodeType !== Node.TEXT_NODE || !node.textContent!.includes('\n')) continue
    for (const [index, line] of node.textContent!.split('\n').entries()) node.before(...(index ? [parent.ownerDocument.createElement('br'), line] : [line]))
    node.remove()
  }
}

/**
 * Writes a <div> with text as a line, and two line breaks in a row as the start of a paragraph.
 * Removes line breaks at the edge of a block, which show nothing.
 */
export function normalizeBreaks(root: HTMLElement): void {
  // A <div> around another one adds nothing, and would have to move all its lines again.
  for (const div of root.querySelectorAll('div')) if (div.firstElementChild?.localName === 'div' && div.firstChild === div.lastChild) unwrap(div)
  for (const div of [...root.querySelectorAll('div')].reverse()) if (!hasBlocks(div)) asLine(div)
  const lines = new Map<Node, boolean>()
  for (const br of root.querySelectorAll('br')) {
    const [before, after] = [beside(br, 'previousSibling'), beside(br, 'nextSibling')]
    const isDouble = isBreak(after)
    const parent = br.parentNode!
    const isInLink = lines.get(parent) ?? isInline(parent)
    lines.set(parent, isInLink)
    const isInside = before && isInline(before) && after && isInline(after)
    if (isDouble && !isInLink) {
      after.remove()
      rename(br, 'p')
    } else if (isDouble || !(isInLink || isInside)) br.remove()
  }
}

function hasBlocks(parent: Element): boolean {
  for (let child = parent.firstElementChild; child; child = child.nextElementSibling) if (!isBreak(child as Node) && !isInline(child)) return true
  return false
}

function asLine(div: Element): void {
  const [before, after] = [beside(div, 'previousSibling'), beside(div, 'nextSibling')]
  if (before && isInline(before)) div.before(div.ownerDocument.createElement('br'))
  if (after && (isInline(after) || isBreak(after))) div.after(div.ownerDocument.createElement('br'))
  unwrap(div)
}

function beside(node: Node, side: 'nextSibling' | 'previousSibling'): Node | null {
  let at = node[side]
  while (at && !isElement(at) && isBlank(at)) at = at[side]
  return at
}
