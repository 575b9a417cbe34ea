import type { Token } from 'markdown-it'
import { markdown } from '../markdown/render'
import { formula, texOf } from '../paste/blocks'
import { isBlock, isElement, styleOf, walk } from '../paste/dom'
import { destination } from '../paste/links'
import { decoded, type Found, type Seen } from './found'
import { linksIn } from './links'
import { someOf } from './problem'

/** The note with a loss that names the words, numbers and addresses of its source that it lacks. */
export function checked({ seen, ...found }: Found): Found {
  if (!seen) return found
  const { title, tags, body } = found
  const left = new Map<string, number>()
  const isSame = seen.isSource && seen.text.trim() === body.trim()
  if (!isSame) for (const word of wordsIn([title, ...tags, seen.isSource ? body : textOf(markdown.parse(body, {}))].join(' '))) left.set(word, (left.get(word) ?? 0) + 1)
  const isThere = (word: string) => left.set(word, (left.get(word) ?? 0) - 1).get(word)! >= 0
  const linked = new Set(seen.addresses.length ? linksIn(body).map(({ address }) => decoded(address)) : [])
  const isLinked = (address: string) => linked.has(decoded(address)) || body.includes(destination(address.replace(/^mailto:|\/$/g, '')))
  const lacking = [...(isSame ? [] : wordsIn(seen.text).filter((word) => !isThere(word))), ...seen.addresses.filter((address) => !isLinked(address))]
  return lacking.length ? { ...found, losses: [...(found.losses ?? []), { why: 'partly', cause: 'lacking', detail: someOf(lacking) }] } : found
}

/** Words and numbers. 10³ is two numbers, so it differs from 103. */
function wordsIn(text: string): string[] {
  const plain = text.replace(/\p{Default_Ignorable_Code_Point}/gu, '').replace(/[²³¹⁰⁴-⁹₀-₉]+/g, ' $& ')
  return plain.normalize('NFKC').toLowerCase().match(/[\p{L}\p{M}]+|\p{N}+(?:[.,]\p{N}+)*/gu) ?? []
}

/** What the reader of this app shows. */
function textOf(tokens: Token[]): string {
  const pieces = tokens.map((token) => {
    const { type, tag, content, children } = token
    if (type === 'link_open' && token.info === 'auto') return ` ${token.attrGet('href')} ` // its text is shown without escapes
    if (type === 'inline') return ` ${textOf(children ?? [])} `
    if (type === 'text' || type === 'code_inline') return content
    return /^(?:strong|em|s|mark)$/.test(tag) ? '' : ` ${content} `
  })
  return pieces.join('')
}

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

/** What a browser shows of a page. */
export function seenIn(root: Element): Seen {
  const pieces: string[] = []
  const addresses: string[] = []
  const formulas = new Set(root.querySelectorAll(formula))
  const enter = (node: Node) => {
    if (!isElement(node)) return void (node.nodeType === Node.TEXT_NODE && pieces.push(node.textContent!))
    const tex = formulas.has(node) && texOf(node)
    if (tex) pieces.push(` ${tex} `)
    if (tex || isUnseen(node)) return false
    const address = node.localName === 'img' ? node.getAttribute('src') : node.localName === 'a' && node.textContent.trim() && node.getAttribute('href')
    if (address && !/^\s*(?:#|data:|javascript:|$)/i.test(address)) addresses.push(address.trim())
    pieces.push(gapOf(node))
  }
  walk(root, enter, (node) => isElement(node) && pieces.push(gapOf(node)))
  return { text: pieces.join(''), addresses }
}
