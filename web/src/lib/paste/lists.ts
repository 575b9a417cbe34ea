import type TurndownService from 'turndown'
import { isElement, rename, styleOf, unwrap } from './dom'

const isList = (node: Node | null): node is HTMLElement => isElement(node) && /^[uo]l$/.test(node.localName)

/** Rewrites lists as lists inside items, and the boxes of tasks as an attribute of their items. */
export function normalizeLists(root: HTMLElement): void {
  for (const item of root.querySelectorAll('li')) if (!isList(item.parentNode)) addList(item)
  for (const paragraph of root.querySelectorAll<HTMLElement>('p[style*="mso-list"]')) listParagraph(paragraph)
  for (const list of root.querySelectorAll<HTMLElement>('ul[data-indent], ol[data-indent]')) nest(list, Number(list.dataset.indent))
  for (const list of root.querySelectorAll('ul, ol')) gather(list)
  for (const item of root.querySelectorAll('li')) tighten(item)
  for (const list of root.querySelectorAll('ol')) number(list)
  for (const box of root.querySelectorAll<HTMLInputElement>('li input[type="checkbox"]')) {
    box.closest('li')!.dataset.task ??= box.hasAttribute('checked') ? 'x' : ' '
  }
  for (const item of root.querySelectorAll<HTMLElement>('li[aria-checked], li[data-checked]')) {
    item.dataset.task = (item.getAttribute('aria-checked') ?? item.dataset.checked) === 'true' ? 'x' : ' '
  }
  for (const item of root.querySelectorAll<HTMLElement>('li:not([data-task])')) readWrittenBox(item)
}

/** Notion writes the box of a task as text, before two spaces. */
function readWrittenBox(item: HTMLElement): void {
  const showText = 4 // the importer runs without NodeFilter
  const text = item.ownerDocument.createTreeWalker(item, showText).nextNode()
  const box = /^\[([ x])\] {2}(?=\S|$)/.exec(text?.nodeValue ?? '')
  if (!text || !box || text.parentElement?.closest('li, code') !== item) return
  item.dataset.task = box[1]
  text.nodeValue = box.input.slice(box[0].length)
}

/** Parts of lists arrive as items without a list. */
function addList(item: Element): void {
  const before = item.previousSibling
  const list = isList(before) ? before : item.ownerDocument.createElement('ul')
  if (list !== before) item.before(list)
  list.append(item)
}

/** What stands between items belongs to the item before it; pages put lists there. */
function gather(list: Element): void {
  let item: Element | undefined
  for (const node of [...list.childNodes]) {
    if (isElement(node) && node.localName === 'li') item = node
    else if (item) item.append(node)
    else list.before(node)
  }
}

/** Writes its number into each item. An item may name its own. */
function number(list: Element): void {
  let next = Number.parseInt(list.getAttribute('start') ?? '1', 10)
  for (const item of list.children) {
    next = Math.max(Number.parseInt(item.getAttribute('value') ?? '', 10) || next || 0, 0)
    item.setAttribute('data-number', String(next++))
  }
}

/** An item with one paragraph is a line of its list. */
function tighten(item: Element): void {
  const paragraphs = [...item.children].filter(({ localName }) => localName === 'p')
  if (paragraphs.length === 1) unwrap(paragraphs[0]!)
}

/** Word writes an item as a paragraph with its bullet or number in the text. */
function listParagraph(paragraph: HTMLElement): void {
  const level = /level(\d)/.exec(styleOf(paragraph, 'mso-list') ?? '')?.[1]
  const marker = [...paragraph.querySelectorAll('span')].find((span) => styleOf(span, 'mso-list') === 'ignore')
  if (!level || !marker) return
  const number = /^\s*(\w+)[.)]/.exec(marker.textContent!)?.[1]
  marker.remove()
  const list = paragraph.ownerDocument.createElement(number ? 'ol' : 'ul')
  list.dataset.indent = String(Number(level) - 1)
  if (Number(number) > 1) list.setAttribute('start', number!)
  paragraph.replaceWith(list)
  list.append(paragraph)
  rename(paragraph, 'li')
}

/**
 * Joins a list with the one before it: into its last item, or if both have the same level, as more
 * items.
 */
function nest(list: HTMLElement, indent: number): void {
  let host = list.previousElementSibling
  if (!isList(host)) return
  for (let level = 0; level < indent; level++) {
    const inner: Element | null | undefined = host.lastElementChild?.lastElementChild
    if (!inner || !isList(inner)) return host.lastElementChild?.append(list)
    host = inner
  }
  if (host.localName === list.localName) {
    host.append(...list.children)
    list.remove()
  }
}

export function addLists(service: TurndownService): void {
  service.addRule('list', {
    filter: ['ul', 'ol'],
    replacement: (content, node) => (node.parentElement?.localName === 'li' && !node.nextSibling ? `\n${content}` : `\n\n${content}\n\n`),
  })
  service.addRule('item', {
    filter: 'li',
    replacement: (content, node) => {
      const bullet = node.dataset.number ? `${node.dataset.number}. ` : '- '
      const text = content.trim().replace(/\n(?!\n)/g, `\n${' '.repeat(bullet.length)}`)
      const box = node.dataset.task ? `[${node.dataset.task}] ` : ''
      return `${bullet}${box}${text}${node.nextSibling ? '\n' : ''}`
    },
  })
}
