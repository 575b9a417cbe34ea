// Draws the marks that `readMarks` finds. They stay hidden, also at the cursor.
import { t } from '@/i18n'
import { calloutTitle } from '@/i18n/reader'
import { calloutIn } from '@/lib/markdown/callouts'
import { today } from '@/lib/markdown/day'
import { datesIn } from '@/lib/markdown/due'
import { markdown } from '@/lib/markdown/render'
import { nodeAround } from '../marks/blocks'
import { definitionFor } from '../marks/definitions'
import { footnoteNumbers } from '../marks/footnotes'
import { isGap } from '../marks/gaps'
import type { Atom } from '../marks/inline'
import { depthOf, isEmpty, partOf } from '../marks/prefix'
import { isItem, type Prefix, type PrefixPart, readMarks, type Wall } from '../marks/read'
import type { Span } from '../marks/span'
import { isOpenTask } from '../marks/tasks'
import type { Canvas } from './canvas'
import { Tools } from './code'
import { Chip } from './due'
import { markerWidget, maxDepth } from './lists'
import { Picture } from './picture'
import { calloutOf } from './quotes'
import { Rendered } from './rendered'
import { isWhole } from './whole'
import { Hint, newLine, Shown } from './widgets'

export function drawMarks(canvas: Canvas): void {
  const { prefixes, pairs, atoms, walls } = readMarks(canvas.state, canvas.start, canvas.end)
  for (const prefix of prefixes) drawPrefix(prefix, canvas)
  for (const wall of walls) drawWall(wall, canvas)
  for (const { name, open, close } of pairs) {
    canvas.hide(open.from, open.to)
    canvas.hide(close.from, close.to)
    if (name === 'InlineCode') canvas.mark(open.from, close.to, 'nw-inline-code', { spellcheck: 'false' })
    if (name === 'Highlight') canvas.mark(open.from, close.to, 'nw-highlight')
  }
  for (const atom of atoms) {
    if (canvas.shows(atom)) drawAtom(atom, canvas)
    canvas.skip(atom.from, atom.to)
  }
}

function drawCalloutLine({ from, line, containers }: Prefix, canvas: Canvas): void {
  const quote = containers.findLast((container) => !isItem(container))
  const callout = quote && calloutOf(canvas.state, quote)
  if (!quote || !callout) return
  canvas.line(from, `nw-callout nw-callout-${callout.tone}`)
  if (quote.from >= line.from) canvas.line(from, 'nw-callout-first')
  if (quote.to <= line.to) canvas.line(from, 'nw-callout-last')
}

/** The cursor needs a whole line. After Shift Enter at the end of a paragraph, the gap is the line below it. */
function isDrawnAsGap({ line }: Prefix, canvas: Canvas): boolean {
  const { state } = canvas
  if (line.text.trim()) return false
  const hasCursor = ({ from, to }: Span) => state.selection.main.empty && canvas.touches(from, to)
  const above = state.doc.lineAt(Math.max(0, line.from - 1))
  return !hasCursor(line) && (isGap(state, line) || (hasCursor(above) && isGap(state, above)))
}

function drawPrefix(prefix: Prefix, canvas: Canvas): void {
  const { from, to, parts, block, fence } = prefix
  if (block === 'table') return // rows hide their own
  if (isDrawnAsGap(prefix, canvas)) canvas.line(from, 'nw-gap')
  drawCalloutLine(prefix, canvas)

  const depth = Math.min(maxDepth, depthOf(prefix))
  if (depth && (block !== 'code' || fence))
    canvas.line(from, `nw-in-${depth}${partOf(prefix, 'item') ? ' nw-first' : ''}`)
  let hidden = from
  for (const part of parts) {
    const widget = widgetFor(part, prefix, canvas)
    if (!widget) continue
    canvas.replace(hidden, part.to, widget)
    hidden = part.to
  }
  canvas.hide(hidden, to)
  if (partOf(prefix, 'callout')) canvas.mark(to, prefix.line.to, 'nw-callout-head')
  if (partOf(prefix, 'footnote')) canvas.line(from, 'nw-footnote')
}

function widgetFor(part: PrefixPart, prefix: Prefix, { state }: Canvas) {
  switch (part.kind) {
    case 'item':
    case 'task':
      return markerWidget(state, part, prefix)
    case 'heading':
      return isEmpty(prefix) ? new Hint(t('editor.blocks.heading')) : undefined
    case 'footnote':
      return new Shown(`${numberOf(state, part)}.`, 'nw-item-mark')
    case 'callout': {
      const { name, fold } = calloutIn(state.sliceDoc(part.from, part.to))!
      return new Shown(
        isEmpty(prefix) ? calloutTitle(name) : '',
        fold ? 'nw-callout-head nw-fold-sign' : 'nw-callout-head',
      )
    }
  }
}

function numberOf(state: Canvas['state'], { from, to }: Span): number | undefined {
  return footnoteNumbers(state).get(/\^([^\]]+)/.exec(state.sliceDoc(from, to))![1]!)
}

/** A fold is always open here. A tag that is alone in its line is a dashed line. */
function drawWall({ name, from, to, opens, outer, block }: Wall, canvas: Canvas): void {
  const { state } = canvas
  const source = state.sliceDoc(from, to)
  if (name === 'View' || (name === 'Fence' && isWhole(state, block!.from))) return
  if (name === 'Fence' && opens) canvas.after(to, new Tools(source.replace(/^[`~]+/, '').trim()))
  if (name === 'Divider') canvas.line(state.doc.lineAt(from).from, 'nw-rule')
  if (name !== 'Fold') canvas.hide(from, to)
  else if (/^<summary/i.test(source)) canvas.replace(from, to, new Shown('', 'nw-fold-sign'))
  else if (outer.from < from && outer.to > to) canvas.replace(from, to, new Shown('', 'nw-fold-edge'))
  else canvas.hide(from, to)
}

function drawAtom(atom: Atom, canvas: Canvas): void {
  const { state } = canvas
  const { name, from, to } = atom
  const source = state.sliceDoc(from, to)
  switch (name) {
    case 'Picture': {
      const definition = definitionFor(state, nodeAround(state, from, /^Image$/, 1)!)
      const picture = new Picture(`${source}\n\n${definition}`)
      if (!source.includes('\n')) return canvas.replace(from, to, picture)
      canvas.hide(from, to)
      return canvas.after(to, picture)
    }
    case 'Mention':
      return canvas.replace(from, to, new Rendered(source, 'nw-named'))
    case 'EmptyLink':
      return canvas.replace(from, to, new Shown(/\]\(<?([^\s>]+?)>?(?: .*)?\)$/.exec(source)?.[1] ?? source, 'nw-link'))
    case 'Date': {
      const { day } = datesIn(source)[0]!
      return canvas.replace(from, to, new Chip(day, day < today() && isOpenTask(state, from + 1)))
    }
    case 'Footnote':
      return canvas.replace(from, to, new Shown(String(numberOf(state, atom)), 'nw-footnote-mark'))
    case 'Entity':
      return canvas.replace(from, to, new Shown(markdown.parseInline(source, {})[0]!.children![0]!.content))
    case 'LineBreak':
      return source.startsWith('<') ? canvas.replace(from, to, newLine) : canvas.hide(from, to)
    case 'Escape':
      return canvas.hide(from, from + 1)
    case 'HeadingEnd':
      return canvas.hide(from, to)
  }
}
