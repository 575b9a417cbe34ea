import { diffArrays } from 'diff/lib/diff/array.js'
import { diff, words } from '@/lib/merging/diff'

/** An element, or a word of a text. */
type Part = Element | string

const blocks = 'p, h1, h2, h3, h4, h5, h6, ul, ol, li, blockquote, pre, hr, table, thead, tbody, tr, th, td, details, summary'

/** Marks in a rendered text what was added since an earlier one, and puts back what was deleted. It uses up both. */
export function compared(earlier: DocumentFragment, later: DocumentFragment): DocumentFragment {
  compare(earlier, later)
  for (const fold of later.querySelectorAll('details')) fold.open = true
  return later
}

const marks = 'ins, del, .added, .deleted'

/** The first difference in a block of a compared text; null if it looks as before. */
export const differenceIn = (block: Element) => (block.matches(marks) ? block : block.querySelector(marks))

function compare(before: ParentNode, after: ParentNode): void {
  const [a, b] = [partsOf(before), partsOf(after)]
  const keys = (parts: Part[]) => parts.map((part) => (typeof part === 'string' ? part : part.outerHTML))
  const made = document.createDocumentFragment()
  const add = (parts: Part[]) => parts.forEach((part) => made.append(part))
  let at = 0
  for (const { aFrom, aTo, bFrom, bTo } of diff(keys(a), keys(b))) {
    add(b.slice(at, bFrom))
    add(changed(a.slice(aFrom, aTo), b.slice(bFrom, bTo)))
    at = bTo
  }
  add(b.slice(at))
  made.normalize()
  after.replaceChildren(made)
}

/** Without the line breaks between blocks, which would look like text that both versions have. */
function partsOf(parent: ParentNode): Part[] {
  const hasBlocks = [...parent.children].some((child) => child.matches(blocks))
  return [...parent.childNodes].flatMap((node): Part[] => {
    if (node instanceof Element) return [node]
    const text = node.textContent!
    return hasBlocks && !text.trim() ? [] : text.split(/(\n)/).flatMap((line) => words(line))
  })
}

/** What stands for parts that became others. Elements that are alike are compared inside. */
function changed(before: Part[], after: Part[]): Part[] {
  const isOnly = before.length === 1 && after.length === 1
  const comparator = (a: Part, b: Part) => typeof a !== 'string' && typeof b !== 'string' && isSameKind(a, b) && (isOnly || a.matches('th, td') && before.length === after.length || isAlike(a, b))
  const runs = diffArrays(before, after, { comparator, maxEditLength: 200 })
  if (!runs) return [...marked(before, 'del'), ...marked(after, 'ins')]
  let at = 0
  return runs.flatMap(({ value, added, removed }) => {
    if (added) return marked(value, 'ins')
    const old = before.slice(at, (at += value.length))
    if (removed) return marked(old, 'del')
    value.forEach((element, index) => compare(old[index] as Element, element as Element))
    return value
  })
}

/** Pictures and formulas are one piece. Another address, or a tick, makes another kind. */
const isSameKind = (a: Element, b: Element) => !a.matches('[data-image], .formula') && a.cloneNode().isEqualNode(b.cloneNode())

const known = new WeakMap<Element, Set<string>>()
function wordsIn(element: Element): Set<string> {
  if (!known.has(element)) known.set(element, new Set(element.textContent.match(/[\p{sc=Han}]|[\p{L}\p{N}]+/gu)))
  return known.get(element)!
}

/** Whether half of the words of the shorter one are in the other. */
function isAlike(a: Element, b: Element): boolean {
  const [ours, theirs] = [wordsIn(a), wordsIn(b)]
  return 2 * [...ours].filter((word) => theirs.has(word)).length >= Math.max(1, Math.min(ours.size, theirs.size))
}

/** Blocks get a class, because rows and items cannot have an element around them. */
function marked(parts: Part[], tag: 'ins' | 'del'): Element[] {
  const made: Element[] = []
  for (const part of parts) {
    if (typeof part !== 'string' && part.matches(blocks)) {
      part.classList.add(tag === 'ins' ? 'added' : 'deleted')
      made.push(part)
      continue
    }
    if (made.at(-1)?.localName !== tag) made.push(document.createElement(tag))
    made.at(-1)!.append(part)
  }
  return made
}
