import type TurndownService from 'turndown'
import { unwrap } from './dom'

/** An element whose text is Markdown already. */
export function asMarkdown(page: Document, markdown: string): Element {
  const element = page.createElement('nw-markdown')
  element.textContent = markdown
  return element
}

/** The outermost element of a formula, as KaTeX, MathJax and Wikipedia draw it. */
export const formula = '.katex-display, .katex, mjx-container, .mwe-math-element, math'

export const texOf = (element: Element): string | undefined => element.querySelector('annotation[encoding="application/x-tex"]')?.textContent.replace(/\s+/g, ' ').trim()

/** Writes formulas as the TeX that pages keep beside the drawing, whose signs have another order. */
export function normalizeFormulas(root: HTMLElement): void {
  for (const element of root.querySelectorAll(formula)) {
    const tex = root.contains(element) && texOf(element)?.replace(/\\?\$/g, '\\char36 ').trim()
    if (!tex) continue
    const isBlock = element.matches('.katex-display, [display="block"], [display="true"]')
    const source = asMarkdown(root.ownerDocument, isBlock ? `$$${tex}$$` : `$${tex}$`)
    const line = isBlock && root.ownerDocument.createElement('p')
    if (line) line.append(source)
    // Beside a letter or digit, a dollar sign is text.
    if (!line && /[a-z\d]$/i.test(textBeside(element, 'previousSibling'))) element.before(' ')
    if (!line && /^[a-z\d]/i.test(textBeside(element, 'nextSibling'))) element.after(' ')
    element.replaceWith(line || source)
  }
}

function textBeside(node: Node, side: 'previousSibling' | 'nextSibling'): string {
  const beside = node[side]
  if (beside) return beside.nodeName === 'STYLE' || !beside.textContent ? textBeside(beside, side) : beside.textContent
  return node.parentElement?.localName === 'span' ? textBeside(node.parentElement, side) : ''
}

/** Only the first summary of a <details> is one. */
export function normalizeDetails(root: HTMLElement): void {
  for (const summary of root.querySelectorAll('summary')) if (summary.parentElement!.querySelector('summary') !== summary || summary.parentElement!.localName !== 'details') unwrap(summary)
}

const oneLine = (content: string) => content.trim().replace(/\s+/g, ' ')

/**
 * Adds rules for headings, details, callouts and footnotes. A callout is a quote with its kind in
 * `data-callout`, and a footnote one with its name in `data-footnote`.
 */
export function addBlocks(service: TurndownService): void {
  service.addRule('markdown', { filter: (node) => node.localName === 'nw-markdown', replacement: (_, node) => node.textContent })
  service.addRule('heading', {
    filter: ['h1', 'h2', 'h3', 'h4', 'h5', 'h6'],
    replacement: (content, node) => `\n\n${'#'.repeat(Number(node.localName[1]))} ${content.trim().replace(/\s*\n\s*/g, ' ')}\n\n`,
  })
  service.addRule('summary', { filter: 'summary', replacement: (content) => `\n\n<summary>${oneLine(content)}</summary>\n\n` })
  service.addRule('details', {
    filter: 'details',
    replacement: (content) => `\n\n<details>${content.trim().startsWith('<summary>') ? '' : '\n\n'}${content.trim()}\n\n</details>\n\n`,
  })
  service.addRule('callout', {
    filter: (node) => node.localName === 'blockquote' && node.hasAttribute('data-callout'),
    replacement: (content, node) => `\n\n${calloutOf(node.dataset.callout!, service.escape(oneLine(node.dataset.title ?? '')), content.trim())}\n\n`,
  })
  service.addRule('footnote', {
    filter: (node) => node.localName === 'blockquote' && node.hasAttribute('data-footnote'),
    replacement: (content, node) => `\n\n[^${node.dataset.footnote}]: ${content.trim().replace(/\n(?!\n)/g, '\n    ')}\n\n`,
  })
}

export const quoted = (markdown: string): string => markdown.split('\n').map((line) => (line ? `> ${line}` : '>')).join('\n')

/** A callout in Markdown. */
export const calloutOf = (kind: string, title: string, markdown: string): string => quoted([`[!${kind}] ${title}`.trim(), markdown].filter(Boolean).join('\n'))
