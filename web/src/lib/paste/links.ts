import type TurndownService from 'turndown'
import { markdown } from '../markdown/render'
import { isInline, unwrap, wrapRuns } from './dom'
import { literal, withoutFlags } from './literal'

/**
 * Removes the links that headings have to themselves. Puts links that go around headings and
 * paragraphs around the text in them.
 */
export function normalizeLinks(root: HTMLElement): void {
  for (const link of root.querySelectorAll(':is(h1, h2, h3, h4, h5, h6) a[href*="#"]')) if (/^[#¶§🔗\u200b\s]*$/u.test(link.textContent!)) link.remove()
  for (const link of root.querySelectorAll('a')) {
    if (isInline(link)) continue
    if (!link.querySelector('a')) wrapRuns(link, () => true, () => link.cloneNode() as Element)
    unwrap(link)
  }
}

export function addLinks(service: TurndownService): void {
  service.addRule('link', { filter: 'a', replacement: (content, node) => linked(content, node as HTMLAnchorElement) })
  service.addRule('image', { filter: 'img', replacement: (_, node) => pictured(node as HTMLImageElement) })
}

/** An address such as `ftp://…` or `slack://…`. The others here mean nothing outside their page. */
const ofOtherProgram = /^(?!javascript:|vbscript:|data:|blob:|about:)[a-z][a-z\d+.-]*:/i

/** A link. An address that the reader links by itself stays as it is, and one that cannot be a link stays as text. */
function linked(content: string, node: HTMLAnchorElement): string {
  const address = node.getAttribute('href')?.trim() ?? ''
  const text = node.textContent!.trim()
  if (!text && !content.trim()) return ''
  if (!markdown.validateLink(address)) {
    return ofOtherProgram.test(address) && address !== text ? `${content} (${literal(address)})` : content
  }
  if (sameAddress(text, address)) return isFound(text, node) ? text : `<${text}>`
  return `[${balanced(content)}](${destination(address)})`
}

const sameAddress = (text: string, address: string) => /^[^\s<>]+$/.test(text) && [`mailto:${text}`, text, `${text}/`].includes(address)

/** The reader makes a link of just this text, whatever stands beside it. */
function isFound(text: string, node: Node): boolean {
  const before = node.previousSibling?.textContent?.slice(-20) ?? ''
  const after = node.nextSibling?.textContent?.slice(0, 20) ?? ''
  return !!markdown.linkify.match(before + text + after)?.some(({ index, raw }) => index === before.length && raw === text)
}

/** Brackets would end the text of a link early, unless each has its counterpart. */
function balanced(content: string): string {
  const rest = withoutFlags(content).replace(/\[[^[\]]*\](?!\()/g, '')
  return /[[\]]/.test(rest) ? content.replace(/\ufdd0([[\]])/g, '\\$1') : content
}

/** An address as the target of a link. */
export function destination(address: string): string {
  const safe = address.replace(/[\s<>\\]/g, encodeURIComponent)
  return /[()]/.test(safe.replace(/\([^()]*\)/g, '')) ? `<${safe}>` : safe
}

/** Whether the name of a picture is the emoji that it shows. */
export const isEmoji = (alt: string): boolean => /^(?:\p{Emoji_Presentation}|:[\w+-]+:$)/u.test(alt)

/** An image on another site, or the text of an emoji. */
function pictured(node: HTMLImageElement): string {
  const alt = node.getAttribute('alt')?.trim() ?? ''
  const source = node.getAttribute('src') ?? ''
  if (isEmoji(alt)) return literal(alt)
  return /^https?:/i.test(source) ? `![${balanced(literal(alt))}](${destination(source)})` : ''
}
