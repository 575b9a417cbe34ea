import type { ChangeDesc, EditorState, Range, RangeSet, SelectionRange } from '@codemirror/state'
import { BlockWrapper, Decoration, type DecorationSet, type WidgetType } from '@codemirror/view'
import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common'
import type { Span } from '../marks/span'

/** Draws one kind of Markdown node. Returns false if what is inside is drawn with it. */
export type Draw = (node: SyntaxNodeRef, canvas: Canvas) => void | false

/** What stands for a node of several lines, if anything does. */
export type DrawWhole = (node: SyntaxNode, state: EditorState) => WidgetType | undefined

const hidden = Decoration.replace({})

export interface Drawing {
  inner: DecorationSet
  /** Elements around those of `inner`. */
  outer: DecorationSet
  /** Characters that the cursor moves over in one step. */
  skipped: DecorationSet
  /** Elements around whole lines. */
  groups: RangeSet<BlockWrapper>
}

/** The same drawing after a change of the text. */
export const moved = ({ inner, outer, skipped, groups }: Drawing, changes: ChangeDesc): Drawing => ({
  inner: inner.map(changes),
  outer: outer.map(changes),
  skipped: skipped.map(changes),
  groups: groups.map(changes),
})

/** Collects how the visible part of a note looks. The text itself never changes. */
export class Canvas {
  private readonly drawn: Range<Decoration>[] = []
  /** Elements around all others. */
  private readonly outer: Range<Decoration>[] = []
  private readonly groups: Range<BlockWrapper>[] = []
  private readonly skipped: { from: number; to: number }[] = []

  constructor(
    readonly state: EditorState,
    /** What is selected; nothing while the person is not writing. */
    private readonly selected: readonly SelectionRange[],
    /** Where the visible part begins and ends. */
    readonly start: number,
    readonly end: number,
    /** The same without the distant parts of very long lines, which CodeMirror leaves out. */
    private readonly visible: readonly Span[],
  ) {}

  shows({ from, to }: Span): boolean {
    return this.visible.some((part) => from < part.to && to > part.from)
  }

  /** Whether the selection touches these characters, ends included. Then their source is shown. */
  touches(from: number, to: number): boolean {
    return this.selected.some((range) => range.from <= to && range.to >= from)
  }

  /** The place of a cursor behind the first place, up to the second. */
  cursorIn(from: number, to: number): number | undefined {
    return this.selected.find(({ head }) => head > from && head <= to)?.head
  }

  hide(from: number, to: number): void {
    // CodeMirror does not let a plugin hide a line break.
    for (let at = from; at < to; ) {
      const end = Math.min(to, this.state.doc.lineAt(at).to)
      if (at < end) this.drawn.push(hidden.range(at, end))
      at = end + 1
    }
  }

  replace(from: number, to: number, widget: WidgetType): void {
    this.drawn.push(Decoration.replace({ widget }).range(from, to))
  }

  after(at: number, widget: WidgetType): void {
    this.drawn.push(Decoration.widget({ widget, side: 1 }).range(at))
  }

  mark(from: number, to: number, name: string, attributes?: Record<string, string>): void {
    if (from < to) this.drawn.push(Decoration.mark({ class: name, attributes }).range(from, to))
  }

  /** Puts one element around all others between these places. Its role is for screen readers. */
  around(from: number, to: number, name: string, role: string): void {
    if (from < to) this.outer.push(Decoration.mark({ class: name, inclusive: true, attributes: { role } }).range(from, to))
  }

  /** The cursor moves over these characters in one step. */
  skip(from: number, to: number): void {
    const [start, end] = [Math.max(0, from), Math.min(to, this.state.doc.length)]
    if (start < end) this.skipped.push({ from: start, to: end })
  }

  /** Puts one element around all lines that begin between these places. One with a higher rank is further out. */
  group(from: number, to: number, name: string, attributes: Record<string, string>, rank = 0): void {
    const wrapper = BlockWrapper.create({ tagName: 'div', attributes: { class: name, ...attributes }, rank })
    this.groups.push(wrapper.range(from, to))
  }

  /** Styles the whole line that begins here. */
  line(from: number, name: string, role?: string): void {
    this.drawn.push(Decoration.line({ class: name, attributes: role ? { role } : undefined }).range(from))
  }

  /** If we hid the start of a distant part, it would lose its height, and CodeMirror would draw all of it. */
  private isNear(range: Range<Decoration>): boolean {
    const { from, to, value } = range
    if (from === to) return true
    return value.point ? this.visible.some((part) => part.from <= from && to <= part.to) : this.shows(range)
  }

  finish(): Drawing {
    const near = this.drawn.filter((range) => this.isNear(range))
    return {
      inner: Decoration.set(near, true),
      outer: Decoration.set(this.outer, true),
      skipped: Decoration.set(joined(this.skipped)),
      groups: BlockWrapper.set(this.groups, true),
    }
  }
}

/** One range for those that overlap. CodeMirror would move the cursor from one to the other for ever. */
function joined(ranges: { from: number; to: number }[]): Range<Decoration>[] {
  const joined: { from: number; to: number }[] = []
  for (const { from, to } of ranges.sort((a, b) => a.from - b.from)) {
    const last = joined.at(-1)
    if (last && from < last.to) last.to = Math.max(last.to, to)
    else joined.push({ from, to })
  }
  return joined.map(({ from, to }) => hidden.range(from, to))
}
