import DOMPurify, { type Config } from 'dompurify'
import createMarkdownIt, { type MarkdownIt, type StateCore, type Token } from 'markdown-it'
import cjkFriendly from 'markdown-it-cjk-friendly'
import { addresses } from './addresses'
import { classesOf, leadingBox, stateOf } from './box'
import { callouts } from './callouts'
import { directionOf } from './direction'
import { dueDates } from './due'
import { emptyItems } from './emptyItems'
import { faithful } from './faithful'
import { footnotes } from './footnotes'
import { formulas } from './formulas'
import { highlights } from './highlights'
import { tags } from './tags'

/**
 * Turns Markdown into a fragment that is safe to insert: no scripts, styles, forms, ids or requests
 * to other hosts. Remote images become elements with `data-image`, which load after a click.
 * Sanitising is the last step, so no earlier step has to be trusted.
 */
export function renderMarkdown(source: string): DocumentFragment {
  return sanitize(withoutOverrides(markdown.render(withoutOverrides(source))))
}

/** The same for the words of one line, in which no block begins. */
export function renderWords(source: string): DocumentFragment {
  return sanitize(withoutOverrides(markdown.renderInline(withoutOverrides(source))))
}

/**
 * Returns the safe part of any HTML. Returns nothing if a frameset replaces the body, because
 * DOMPurify then finds no body.
 */
export function sanitize(html: string): DocumentFragment {
  return (DOMPurify.sanitize(html, rules) as DocumentFragment | null) ?? document.createDocumentFragment()
}

/**
 * Removes direction overrides, also those written as entities. They make text look different from
 * what it is, for example the host of a link.
 */
const withoutOverrides = (text: string) => text.replace(/[\u202d\u202e]/g, '')

const rules = {
  RETURN_DOM_FRAGMENT: true as const,
  ALLOWED_TAGS: [
    'a', 'blockquote', 'br', 'code', 'details', 'em', 'h1', 'h2', 'h3', 'h4', 'h5', 'h6', 'hr', 'li', 'mark', 'ol', 'p', 'pre',
    's', 'span', 'strong', 'summary', 'sup', 'table', 'tbody', 'td', 'th', 'thead', 'tr', 'ul',
  ],
  ALLOWED_ATTR: ['href', 'title', 'class', 'start', 'dir', 'rel', 'target', 'open', 'value', 'data-image', 'data-alt', 'data-width'],
  // Other attributes must match the pattern for addresses below; these contain words.
  ADD_URI_SAFE_ATTR: ['class', 'start', 'dir', 'rel', 'target', 'open', 'value', 'data-alt', 'data-width'],
  ALLOW_DATA_ATTR: false,
  ALLOW_ARIA_ATTR: false,
  ALLOWED_URI_REGEXP: /^(?:https?:|mailto:|tel:|#|\/(?!\/))/i,
} satisfies Config

const blocks = new Set(['paragraph_open', 'heading_open', 'list_item_open', 'blockquote_open', 'td_open', 'th_open'])

export const markdown = createMarkdown()

function createMarkdown(): MarkdownIt {
  const md: MarkdownIt = createMarkdownIt({ html: false, linkify: true, breaks: true }).use(cjkFriendly).use(footnotes).use(formulas)
  md.use(highlights).use(tags).use(callouts).use(faithful).use(dueDates).use(emptyItems)
  md.linkify = addresses
  md.validateLink = (url) => rules.ALLOWED_URI_REGEXP.test(url.trim())
  md.core.ruler.push('noteworks', (state: StateCore) => state.tokens.forEach(refine))
  md.core.ruler.push('directions', directions)
  md.renderer.rules.image = (tokens, index, options, env) => image(md, tokens[index]!, md.renderer.renderInlineAsText(tokens[index]!.children ?? [], options, env))
  md.renderer.rules.link_open = (tokens, index, options, _env, self) => {
    const link = tokens[index]!
    if (!String(link.attrGet('href')).startsWith('#')) {
      link.attrSet('rel', 'noopener noreferrer')
      link.attrSet('target', '_blank')
    }
    return self.renderToken(tokens, index, options)
  }
  return md
}

function refine(token: Token, index: number, tokens: Token[]): void {
  if (blocks.has(token.type)) token.attrSet('dir', 'auto')
  if (token.type === 'td_open' || token.type === 'th_open') alignByClass(token)
  if (token.type === 'list_item_open') markTask(token, tokens[index + 1], tokens[index + 2])
}

const containers = new Set(['blockquote_open', 'list_item_open', 'table_open'])

/** Gives the blocks that hold other blocks the direction of their text. */
function directions({ src, tokens }: StateCore): void {
  if (!/[\u0590-\u08ff\ufb1d-\ufefc\u{1e900}-\u{1e95f}]/u.test(src)) return
  const lines = src.split('\n')
  for (const token of tokens) {
    if (!containers.has(token.type) || !token.map) continue
    const [first, end] = token.map
    token.attrSet('dir', directionOf(lines.slice(first, Math.min(end, first + 10)).join('\n')))
  }
}

/** The content security policy forbids style attributes. */
function alignByClass(token: Token): void {
  const side = /text-align:(left|center|right)/.exec(String(token.attrGet('style') ?? ''))?.[1]
  token.attrs = token.attrs?.filter(([name]) => name !== 'style') ?? null
  if (side) token.attrSet('class', `align-${side}`)
}

function markTask(item: Token, paragraph: Token | undefined, inline: Token | undefined): void {
  if (paragraph?.type !== 'paragraph_open' || inline?.type !== 'inline') return
  const first = inline.children?.[0]
  const box = leadingBox.exec(inline.content) // its first child has lost the backslash of \[
  if (!first || first.type !== 'text' || !box) return
  first.content = first.content.slice(box[0].length)
  item.attrSet('class', classesOf('task', stateOf(box[0])))
}

function image(md: MarkdownIt, token: Token, name: string): string {
  const src = String(token.attrGet('src') ?? '')
  const escape = md.utils.escapeHtml
  const width = token.attrGet('width')
  const data = `data-image="${escape(src)}" data-alt="${escape(name)}"${width ? ` data-width="${width}"` : ''}`
  if (src.startsWith('/files/')) return `<span ${data}>${escape(name)}</span>`
  if (!/^https?:/i.test(src) || !isAddress(src)) return escape(name)
  return `<span class="remote-image" ${data}></span>`
}

/** In place of `URL.canParse`, which iOS has only from 17. */
export function isAddress(text: string): boolean {
  try {
    return !!new URL(text)
  } catch {
    return false
  }
}
