import type TurndownService from 'turndown'
import { isElement, moveChildren, styleOf } from './dom'

const button = 'button, [role="button"], clipboard-copy, svg'
const numbering = /(?:^|[\s_-])(?:(?:line-?|ln-|blob-)num(?:ber)?s?|linenos?|gutter)(?:[\s_-]|$)/i
const languageClass = /(?:^|[\s-])(?:lang(?:uage)?-|highlight-source-|src-|brush:\s*|(?:hljs|sourceCode)\s+(?!lang))([\w+#-]+)/i

/**
 * Rewrites blocks of code as <pre> with text. Pages build them of tables or of an element for each
 * line, and add line numbers, a button to copy and the name of the language.
 */
export function normalizeCode(root: HTMLElement): void {
  for (const element of root.querySelectorAll('[class]')) if (isNumbering(element)) element.remove()
  for (const table of root.querySelectorAll('table')) if (isListing(table)) wrapInPre(table)
  for (const code of root.querySelectorAll('code')) if (code.querySelector('br') && !code.closest('pre')) wrapInPre(code)
  for (const pre of root.querySelectorAll('pre')) if (root.contains(pre)) normalizeBlock(root, pre)
  for (const code of root.querySelectorAll('code')) if (!code.closest('pre')) normalizeInline(code)
}

const isNumbering = (element: Element) => numbering.test(element.className) && /^[\s\d]*$/.test(element.textContent!)

/** A table with a row for each line of code. */
const isListing = (table: HTMLTableElement) =>
  !table.closest('pre') && !table.querySelector('pre, th') && table.rows.length > 0 && [...table.rows].every((row) => row.querySelector('[class*="-code"]'))

function wrapInPre(element: Element): void {
  const pre = element.ownerDocument.createElement('pre')
  element.replaceWith(pre)
  pre.append(element)
}

function normalizeBlock(root: HTMLElement, pre: HTMLElement): void {
  const { frame, label } = frameOf(root, pre)
  const [code, another] = pre.querySelectorAll('code')
  const isAll = code && !another && (hasButton(pre) || wordsOf(pre).trim() === code.textContent!.trim())
  const source = isAll ? code : pre
  const language = languageOf(source, frame) ?? label
  for (const element of pre.querySelectorAll(button)) element.remove()
  const block = pre.ownerDocument.createElement('pre')
  block.textContent = textOf(source)
  if (language && !/^(?:plain|text|plaintext|none)$/.test(language)) block.dataset.language = language
  frame.replaceWith(block)
}

/** The outermost element that holds only this code, and the name of the language written in it. */
function frameOf(root: HTMLElement, pre: HTMLElement): { frame: Element; label?: string } {
  let [frame, inner, label]: [Element, Element, string | undefined] = [pre, pre, undefined]
  for (let outer = pre.parentElement!; outer !== root && /^(?:div|figure|table|tbody|tr|td)$/.test(outer.localName); outer = outer.parentElement!) {
    const others = othersIn(outer, inner)
    if (!others || others.some(hasPicture)) break
    const words = others.map(wordsOf).join(' ').trim()
    const isLabel = /^[a-z][\w+#-]*$/i.test(words) && (words.toLowerCase() === languageOf(pre, outer) || others.some(hasButton))
    if (words && !isLabel) break
    label ??= words.toLowerCase() || undefined
    inner = outer
    if (/^(?:div|figure|table)$/.test(outer.localName)) frame = outer
  }
  return { frame, label }
}

/** The nodes beside `inner`; undefined if they are more than a frame has. */
function othersIn(outer: Element, inner: Element): Node[] | undefined {
  const others: Node[] = []
  for (let node = outer.firstChild; node; node = node.nextSibling) if (node !== inner && others.push(node) > 12) return undefined
  return others
}

const hasButton = (node: Node) => isElement(node) && (node.matches(button) || !!node.querySelector(button))

const hasPicture = (node: Node) => isElement(node) && [node, ...node.querySelectorAll('img')].some((one) => one.localName === 'img' && !one.closest(button))

/** The text of a node without its buttons. */
function wordsOf(node: Node): string {
  if (!isElement(node)) return node.textContent!
  return node.matches(button) ? '' : [...node.childNodes].map(wordsOf).join('')
}

function languageOf(code: Element, frame: Element): string | undefined {
  for (let element: Element | null = code; element && frame.contains(element); element = element.parentElement) {
    const name = languageClass.exec(element.className)?.[1] ?? element.getAttribute('data-lang') ?? element.getAttribute('data-language')
    if (name) return name.toLowerCase()
  }
  return undefined
}

const isLine = (element: Element) =>
  /^(?:div|p|li|tr|code)$/.test(element.localName) ||
  /(?:^|[\s_-])line(?:[\s_-]|$)/.test(element.className) ||
  element.hasAttribute('data-line') ||
  /^(?:block|flex|grid)/.test(styleOf(element, 'display') ?? '')

/** The lines of code. Between elements for lines, a page may write line breaks or leave them out. */
function textOf(code: Element): string {
  let text = ''
  let isOpen = false
  const add = (piece: string) => {
    if (isOpen && !piece.startsWith('\n')) text += '\n'
    isOpen = false
    text += piece
  }
  const read = (node: Node) => {
    if (!isElement(node)) return node.textContent && add(node.textContent)
    if (node.localName === 'br') return add('\n')
    if (node === code || !isLine(node)) return node.childNodes.forEach(read)
    if (isOpen || (text && !text.endsWith('\n'))) add('\n')
    const start = text.length
    node.childNodes.forEach(read)
    isOpen ||= text.length === start || !text.endsWith('\n')
  }
  read(code)
  return text.replaceAll('\u00a0', ' ').replaceAll('\u200b', '').replace(/\s+$/, '')
}

/** Markdown has no formats inside code. A link can be around it. */
function normalizeInline(code: Element): void {
  const link = code.querySelector('a[href]')
  const isLink = link?.textContent === code.textContent
  code.textContent = code.textContent!.replaceAll('\u00a0', ' ')
  if (!link || !isLink) return
  const around = link.cloneNode() as Element
  code.replaceWith(around)
  around.append(code)
}

/** Neighbouring pieces of code are one, because their marks would join. */
export function joinCode(root: HTMLElement): void {
  for (const code of root.querySelectorAll('code')) {
    const before = code.previousSibling
    if (!isElement(before) || before.localName !== 'code') continue
    moveChildren(code, before)
    code.remove()
  }
}

export function addCode(service: TurndownService): void {
  service.addRule('block of code', {
    filter: 'pre',
    replacement: (_, node) => node.textContent && `\n\n${fenced(node.textContent, node.dataset.language)}\n\n`,
  })
}

/** A block of code in Markdown. */
export function fenced(code: string, language = ''): string {
  let fence = '```'
  while (code.includes(fence)) fence += '`'
  return `${fence}${language}\n${code}\n${fence}`
}
