import { isBlank, isElement, styleOf, unwrap, wrapRuns } from './dom'

/** Whether an element has a format; undefined if it is like the element around it. */
type Trait = (element: Element) => boolean | undefined

/** Word processors set bold by styles, and wrap whole documents in a <b> that is not bold. */
const isBold: Trait = (element) => {
  const weight = styleOf(element, 'font-weight')
  return weight ? weight.startsWith('bold') || Number(weight) >= 600 : /^(?:b|strong)$/.test(element.localName) || undefined
}

const isItalic: Trait = (element) => {
  const style = styleOf(element, 'font-style')
  return style ? style === 'italic' : /^(?:i|em)$/.test(element.localName) || undefined
}

const isStruck: Trait = (element) => styleOf(element, 'text-decoration(?:-line)?')?.includes('line-through') || /^(?:s|del|strike)$/.test(element.localName) || undefined

const isMarked: Trait = (element) => element.localName === 'mark' || undefined

/** The formats that Markdown has marks for, the innermost first. */
const formats = { s: isStruck, em: isItalic, strong: isBold, mark: isMarked }

const formatting = 'b, strong, i, em, s, del, strike, u, ins, span, font, big, small, mark, label, sub, sup, abbr, cite, time'

/**
 * Rewrites formats as <strong>, <em>, <s> and <mark> right around the text. Pages put them around whole
 * blocks, into styles or around each word, where Markdown's marks would not be read.
 */
export function normalizeFormats(root: HTMLElement): void {
  for (const element of root.querySelectorAll('sup, sub')) raise(element)
  const found = Object.entries(formats).map(([tag, has]) => ({ tag, formatted: piecesWith(root, has) }))
  for (const element of root.querySelectorAll(formatting)) unwrap(element)
  for (const { tag, formatted } of found) {
    const belongs = (node: Node): boolean => {
      const parts = isPiece(node) ? [] : [...node.childNodes]
      return formatted.has(node) || (parts.length > 0 && parts.every((part) => isBlank(part) || belongs(part)))
    }
    if (formatted.size) wrapRuns(root, belongs, () => root.ownerDocument.createElement(tag))
  }
  root.normalize()
}

/** Writes numbers above and below the line as such characters: 10 to the 6th is not 106. */
function raise(element: Element): void {
  const digits = element.localName === 'sup' ? '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻' : '₀₁₂₃₄₅₆₇₈₉₊₋'
  const text = element.textContent!.trim().replace('−', '-')
  if (/^[-+]?\d+$/.test(text)) element.textContent = text.replace(/./g, (digit) => digits['0123456789+-'.indexOf(digit)]!)
}

/** A text, an image, a piece of code or of Markdown. */
const isPiece = (node: Node) => !isElement(node) || /^(?:code|img|nw-markdown)$/.test(node.localName)

/** A heading is bold by itself. */
const isHeading = (element: Element) => /^(?:th|h[1-6]|summary)$/.test(element.localName) || element.hasAttribute('data-heading')

/** The pieces outside code blocks that have a format. */
function piecesWith(parent: Element, trait: Trait, around = false, found = new Set<Node>()): Set<Node> {
  if (parent.localName === 'pre' || (trait === isBold && isHeading(parent))) return found
  const has = trait(parent) ?? around
  for (let node = parent.firstChild; node; node = node.nextSibling) {
    if (!isPiece(node)) piecesWith(node as Element, trait, has, found)
    else if (has) found.add(node)
  }
  return found
}
