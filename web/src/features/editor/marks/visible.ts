// The text that Write shows, and where its characters are in the source.
import type { EditorState } from '@codemirror/state'
import { IterMode } from '@lezer/common'
import { noteAt } from '@/lib/markdown/named'
import { markdown } from '@/lib/markdown/render'
import { treeUpTo } from './blocks'
import { isUsed } from './definitions'
import type { Atom } from './inline'
import { readMarks } from './read'
import type { Span } from './span'
import { type Table, tableOf } from './tables'

/** A part of the source that shows as another text, or as none. */
export interface Substitute extends Span {
  name: Atom['name'] | 'Mark' | 'Prefix' | 'Border' | 'Address'
  text: string
}

/** Stands for what has no letters, such as a picture. */
export const objectSign = '\ufffc'

/** The substitutes in the lines of a range. They may overlap, and reach beyond it. */
export function substitutesIn(state: EditorState, range: Span): Substitute[] {
  const { prefixes, pairs, atoms, walls } = readMarks(state, range.from, range.to)
  const found = [
    prefixes.map((prefix) =>
      prefix.block === 'wall' ? hidden({ from: prefix.from, to: prefix.line.to + 1 }) : hidden(prefix, 'Prefix'),
    ),
    [...walls, ...pairs.flatMap(({ open, close }) => [open, close])].map((mark) => hidden(mark)),
    atoms.map((atom) => ({ ...atom, text: textOf(atom, state.sliceDoc(atom.from, atom.to)) })),
  ]
  treeUpTo(state, range.to).iterate({
    from: range.from,
    to: range.to,
    mode: IterMode.IgnoreMounts,
    enter({ name, node, from, to }) {
      if (name === 'Table') found.push(bordersOf(tableOf(state, node)))
      if (name === 'Autolink') found.push(node.getChildren('LinkMark').map((mark) => hidden(mark)))
      const isDefinition = name === 'LinkReference' && isUsed(state, node)
      const isNote = name === 'URL' && noteAt(state.sliceDoc(from, to))
      if (isDefinition || isNote) found.push([{ name: 'Address', from, to, text: objectSign }])
    },
  })
  return found.flat()
}

const hidden = ({ from, to }: Span, name: Substitute['name'] = 'Mark'): Substitute => ({ name, from, to, text: '' })

function textOf({ name }: Atom, source: string): string {
  if (name === 'Escape' || name === 'Entity') return markdown.utils.unescapeAll(source)
  if (name === 'Mention') return markdown.utils.unescapeAll(source.slice(1, source.lastIndexOf('](')))
  if (name === 'LineBreak') return '\n'
  return name === 'HeadingEnd' ? '' : objectSign
}

/** Each cell is a line. */
function bordersOf({ rows, rule }: Table): Substitute[] {
  const borders = rows.flatMap(({ line, cells }) => [
    ...cells.map(({ from: to }, column): Substitute => {
      const before = cells[column - 1]
      return before ? { name: 'Border', from: before.to, to, text: '\n' } : hidden({ from: line.from, to })
    }),
    hidden({ from: cells.at(-1)?.to ?? line.from, to: line.to }),
  ])
  return [...borders, hidden({ from: rule.line.from - 1, to: rule.line.to })]
}

/** A stretch of visible text. One without a name is the same in the source. */
interface Run extends Span {
  name?: Substitute['name']
  offset: number
}

/** Offsets count in `text`, positions in the source. */
export class VisibleText {
  text = ''
  private readonly runs: Run[] = []

  constructor(
    state: EditorState,
    private readonly range: Span,
    substitutes = substitutesIn(state, range),
  ) {
    let at = range.from
    for (const each of [...substitutes].sort((a, b) => a.from - b.from || b.to - a.to)) {
      if (each.to <= at || each.from >= range.to) continue
      if (each.from > at) this.add({ from: at, to: each.from }, state.sliceDoc(at, each.from))
      if (each.from >= at) this.add(each, each.text)
      at = each.to
    }
    if (at < range.to) this.add({ from: at, to: range.to }, state.sliceDoc(at, range.to))
  }

  /** How many characters show before a position. */
  offsetAt(at: number): number {
    const run = this.runs[this.count(({ to }) => to <= at)]
    return run ? run.offset + (run.name ? 0 : Math.max(0, at - run.from)) : this.text.length
  }

  /** The source of some characters, without the marks around them. */
  sourceOf(start: number, end: number): Span {
    const runs = this.runsOf(start, end)
    const first = runs[0]
    const last = runs.at(-1)
    if (!first || !last) return { from: this.range.to, to: this.range.to }
    const from = first.name ? first.from : first.from + start - first.offset
    if (start === end) return { from, to: from }
    return { from, to: last.name ? last.to : last.from + end - last.offset }
  }

  /** Some characters, with the rest of a mention that they begin or end in. */
  whole(start: number, end: number): { start: number; end: number } {
    const mentionAround = (offset: number) =>
      this.runsOf(offset, offset).find((run) => run.name && run.offset < offset && offset < this.offsetAt(run.to))
    const last = mentionAround(end)
    return { start: mentionAround(start)?.offset ?? start, end: last ? this.offsetAt(last.to) : end }
  }

  /** Whether these characters are only text, and no mention, picture, border of a cell or the like. */
  isText(start: number, end: number): boolean {
    return this.runsOf(start, end).every(({ name }) => !name || /Escape|Entity|LineBreak/.test(name))
  }

  private add({ name, from, to }: Omit<Run, 'offset'>, text: string): void {
    if (text) this.runs.push({ name, from, to, offset: this.text.length })
    this.text += text
  }

  private runsOf(start: number, end: number): Run[] {
    const first = this.count(({ offset }) => offset <= start)
    const last = this.count(({ offset }) => offset < end)
    return this.runs.slice(first - 1, Math.max(first, last))
  }

  /** Counts the runs before some place, by binary search. */
  private count(isBefore: (run: Run) => boolean): number {
    let low = 0
    let high = this.runs.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (isBefore(this.runs[middle]!)) low = middle + 1
      else high = middle
    }
    return low
  }
}
