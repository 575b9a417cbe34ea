import { calloutIn } from '@/lib/markdown/callouts'
import { markdown } from '@/lib/markdown/render'
import { tableNode } from '../table/find'
import type { Draw } from './canvas'
import { fence } from './code'
import { isWhole } from './whole'
import { newLine, Shown } from './widgets'

/** The marks of bold, italic, struck and code text, shown while the selection touches the text. */
const inline: Draw = ({ from, to }, canvas) => {
  const text = canvas.parents.at(-1)!
  if (!canvas.touches(text.from, text.to)) canvas.hide(from, to)
}

const inlineCode: Draw = ({ node, from, to }, canvas) => {
  canvas.mark(from, to, 'nw-inline-code', { spellcheck: 'false' })
  const code = canvas.state.sliceDoc(from, to)
  if (!code.includes('\\|') || canvas.touches(from, to) || !tableNode(canvas.state, node.from)) return
  for (const { index } of code.matchAll(/\\\|/g)) canvas.hide(from + index, from + index + 1)
}

const highlight: Draw = ({ from, to }, canvas) => canvas.mark(from, to, 'nw-highlight')

/** A character that is written by its name or number. */
const entity: Draw = ({ from, to }, canvas) => {
  if (!canvas.touches(from, to)) canvas.replace(from, to, new Shown(markdown.parseInline(canvas.state.sliceDoc(from, to), {})[0]!.children![0]!.content))
}

/** A part that can be folded is always open here. Its tags are shown around the cursor; elsewhere, one alone on its line is a dashed line. */
const foldMark: Draw = ({ from, to }, canvas) => {
  const line = canvas.parents.at(-1)!
  if (canvas.touches(line.from, line.to)) canvas.mark(from, to, 'nw-tag')
  else if (/^<summary/i.test(canvas.state.sliceDoc(from, to))) canvas.replace(from, to, new Shown('', 'nw-fold-sign'))
  else if (canvas.state.doc.lineAt(from).text.trim().length <= to - from) canvas.replace(from, to, new Shown('', 'nw-fold-edge'))
  else canvas.hide(from, to)
}

const foldTitle: Draw = ({ from, to }, canvas) => canvas.mark(from, to, 'nw-fold-title')

const block: Draw = ({ from, to }, canvas) => canvas.keepSpaces(from, to)

const fencedCode: Draw = (node, canvas) => {
  block(node, canvas)
  return isWhole(canvas.state, node.from) ? false : undefined
}

/**
 * The marks of a heading. While they are shown, they hang in the margin, so that the words stay where
 * they are.
 */
const heading: Draw = ({ node, from, to }, canvas) => {
  const { name, from: start } = node.parent!
  if (!name.startsWith('ATX')) return canvas.touches(start, to) ? undefined : canvas.hide(from, to)
  const line = canvas.state.doc.lineAt(from)
  const words = from === start ? to + canvas.spacesAt(to, line.to - to) : from
  if (canvas.touches(line.from, line.to)) canvas.mark(from, words, 'nw-hanging')
  else if (from === start && /^[\s#]*$/.test(canvas.state.sliceDoc(to, line.to))) canvas.replace(from, words, new Shown('', 'nw-empty-heading'))
  else canvas.hide(from, Math.max(words, to))
}

/** The mark of a quote. A line at the side stands for it. */
const quote: Draw = ({ from, to }, canvas) => {
  const end = to + canvas.spacesAt(to, 1)
  if (!canvas.touches(from, end - 1)) canvas.hide(from, end)
}

/** A callout has the colour of its kind. Its first line is the title. */
const callout: Draw = ({ node, from, to }, canvas) => {
  const { doc } = canvas.state
  const text = node.firstChild!.nextSibling
  const head = text?.name === 'Paragraph' ? doc.sliceString(text.from, doc.lineAt(text.from).to) : ''
  const found = calloutIn(head)
  if (!text || !found) return
  for (let line = doc.lineAt(Math.max(from, canvas.start)); line.from <= Math.min(to, canvas.end); line = doc.line(line.number + 1)) {
    canvas.line(line.from, `nw-callout nw-callout-${found.tone}`)
    if (line.number === doc.lines) break
  }
  const end = text.from + found.length
  canvas.mark(text.from, text.from + head.length, 'nw-callout-head')
  if (canvas.touches(text.from, text.from + head.length)) return
  canvas.replace(text.from, end, new Shown(found.length < head.length ? '' : found.name, found.fold ? 'nw-callout-head nw-fold-sign' : 'nw-callout-head'))
}

/** A backslash before a character that would be a mark. */
const escape: Draw = ({ from, to }, canvas) => {
  if (!canvas.touches(from, to)) canvas.hide(from, from + 1)
}

/** Three dashes are a line across the page. */
const rule: Draw = ({ from, to }, canvas) => {
  if (canvas.touches(from, to)) return
  canvas.line(canvas.state.doc.lineAt(from).from, 'nw-rule')
  canvas.hide(from, to)
}

/** A line break in a cell, or a backslash at the end of a line. */
const lineBreak: Draw = ({ from, to }, canvas) => {
  const sign = canvas.state.sliceDoc(from, from + 1)
  if (sign === '\\' && !canvas.touches(from, from + 1)) canvas.hide(from, from + 1)
  if (sign !== '<') return
  canvas.replace(from, to, newLine)
  canvas.skip(from, to)
}

export const marks: Record<string, Draw> = {
  EmphasisMark: inline,
  StrikethroughMark: inline,
  HighlightMark: inline,
  Highlight: highlight,
  Entity: entity,
  FoldMark: foldMark,
  FoldTitle: foldTitle,
  InlineCode: inlineCode,
  FencedCode: fencedCode,
  CodeBlock: block,
  CodeMark: (node, canvas) => (node.node.parent!.name === 'InlineCode' ? inline : fence)(node, canvas),
  HeaderMark: heading,
  QuoteMark: quote,
  Blockquote: callout,
  Escape: escape,
  HorizontalRule: rule,
  HardBreak: lineBreak,
}
