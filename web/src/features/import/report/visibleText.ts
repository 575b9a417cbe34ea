import { formula, texOf } from '@/lib/paste/blocks'
import { isBlock, isElement, styleOf, walk } from '@/lib/paste/dom'
import { isEmoji } from '@/lib/paste/links'
import type { Seen, Structure } from '../convert/note'

const isUnseen = (element: Element) =>
  /^(?:script|style|title|noscript|template|button|select|iframe|desc|metadata|annotation)$/.test(element.localName) ||
  element.hasAttribute('hidden') ||
  /(?:^| )(?:sr-only|visually-hidden)(?: |$)/.test(element.getAttribute('class') ?? '') ||
  /display: ?none|mso-hide:all|mso-list:\s*Ignore/.test(element.getAttribute('style') ?? '')

/** What stands between a word and an element: nothing for one that only gives a format. */
function gapOf(element: Element): string {
  if (isBlock(element) || element.localName === 'br') return '\n'
  const isApart = /^(?:a|sup|sub|img|input|text|mi|mn|en-media|en-todo)$/.test(element.localName) || /^(?:block|flex|grid|list-item)/.test(styleOf(element, 'display') ?? '')
  return isApart ? ' ' : ''
}

/** Without headings, a table of one row, or around tables or the lines of code, only arranges a page. */
function hasData(table: HTMLTableElement): boolean {
  const rows = [...table.rows]
  if (rows.length < 2 || !rows.some(({ cells }) => cells.length > 1)) return false
  const hasHeadings = table.getAttribute('role') === 'table' || rows.some(({ cells }) => [...cells].some(({ localName }) => localName === 'th'))
  return !table.closest('pre') && (hasHeadings || !table.querySelector('table, [class*="-code"]'))
}

/** What a browser shows of a page. */
export function seenIn(root: Element): Seen {
  const pieces: string[] = []
  const addresses: string[] = []
  const structure: Structure = { headings: [], tables: [], pictures: 0 }
  const formulas = new Set(root.querySelectorAll(formula))
  /** Where the text of each open heading and cell begins. */
  const starts = new Map<Node, number>()
  /** The outermost table of data that is open. */
  let table: Element | undefined

  function enter(node: Node) {
    if (!isElement(node)) return void (node.nodeType === Node.TEXT_NODE && pieces.push(node.textContent!))
    const tex = formulas.has(node) && texOf(node)
    if (tex) pieces.push(` ${tex} `)
    if (tex || isUnseen(node)) return false
    const name = node.localName
    const address = name === 'img' ? node.getAttribute('src') : name === 'a' && node.textContent.trim() && node.getAttribute('href')
    const isSign = name === 'img' && isEmoji(node.getAttribute('alt')?.trim() ?? '')
    if (address && !isSign && !/^\s*(?:#|data:|javascript:|$)/i.test(address)) addresses.push(address.trim())
    if (address && !isSign && name === 'img') structure.pictures++
    if (name === 'table' && !table && hasData(node as HTMLTableElement)) {
      table = node
      structure.tables.push([])
    }
    const isOwn = table && /^t[rdh]$/.test(name) && node.closest('table') === table
    if (isOwn && name === 'tr') structure.tables.at(-1)!.push([])
    else if (isOwn || (/^h[1-6]$/.test(name) && !node.closest('td, th, summary, pre'))) starts.set(node, pieces.length)
    pieces.push(gapOf(node))
  }

  function leave(node: Node) {
    if (!isElement(node)) return
    if (node === table) table = undefined
    if (starts.has(node)) {
      const text = pieces.slice(starts.get(node)).join('').replace(/\s+/g, ' ').trim()
      if (node.localName.startsWith('h')) structure.headings.push({ level: Number(node.localName[1]), text })
      else structure.tables.at(-1)!.at(-1)?.push(text)
    }
    pieces.push(gapOf(node))
  }

  walk(root, enter, leave)
  return { text: pieces.join(''), addresses, structure }
}
