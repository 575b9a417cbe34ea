// Commands that change the kind of the selected lines.
import type { ChangeSpec, EditorState, StateCommand } from '@codemirror/state'
import { toggled } from '@/lib/markdown/box'
import { nodeAround } from '../marks/blocks'
import { isGap } from '../marks/gaps'
import { isEmpty, isLazy, partOf, itemOf } from '../marks/prefix'
import { type Prefix, prefixAt, readMarks, isItem } from '../marks/read'
import type { Span } from '../marks/span'
import { change, writesMarkdown, andThen } from '../repair/edit'
import { withPrefix } from '../repair/headings'
import { keepLinesBelow, keepText } from '../repair/lines'

/** The selected lines of text, without empty ones among them and without titles of folds and callouts. */
function selectedLines(state: EditorState): Prefix[] {
  const { from, to, empty } = state.selection.main
  const { prefixes, walls } = readMarks(state, from, to)
  return prefixes.filter((prefix) => {
    const { line } = prefix
    const isSelected = line.to >= from && (empty || line.from <= from ? line.from <= to : prefix.to < to)
    const isTitle = partOf(prefix, 'callout') || walls.some((wall) => wall.from >= line.from && wall.to <= line.to)
    const isGap = !empty && isEmpty(prefix) && !partOf(prefix, 'item')
    return isSelected && prefix.block === 'text' && !isTitle && !partOf(prefix, 'footnote') && !isGap
  })
}

/** The marks of an item and a heading in a prefix. */
function ownMarks({ parts, to }: Prefix): Span {
  const lastQuote = parts.findLastIndex(({ kind }) => kind === 'quote')
  return { from: parts[lastQuote + 1]?.from ?? to, to }
}

/** Frees the selected lines from their neighbours: no pair reaches across their ends, and no heading is underlined. */
function detached(state: EditorState): ChangeSpec {
  const { from, to } = state.selection.main
  const { prefixes, pairs } = readMarks(state, from, to)
  const source = (marks: Span[]) => marks.map((mark) => state.sliceDoc(mark.from, mark.to)).join('')
  const across = pairs.filter(({ open, close }) => state.doc.lineAt(open.from).to < close.from)
  const splits = prefixes.slice(1).map((prefix, index) => {
    const above = prefixes[index]!.line
    const around = across.filter(({ open, close }) => open.to <= above.to && close.from > above.to)
    return [
      { from: above.from + above.text.trimEnd().length, insert: source(around.map(({ close }) => close).reverse()) },
      {
        from: prefix.line.to - state.sliceDoc(prefix.to, prefix.line.to).trimStart().length,
        insert: source(around.map(({ open }) => open)),
      },
    ]
  })
  const headings = selectedLines(state).flatMap(({ line }) => nodeAround(state, line.to, /Heading\d$/) ?? [])
  const once = headings.filter((heading, index) => heading.from !== headings[index - 1]?.from)
  return [once.map((heading) => withPrefix(state, heading)), splits]
}

/** Moves the further lines of an item as far as its new marker is wider, so that they stay in it. */
function keepNested(state: EditorState, prefix: Prefix, marks: string): ChangeSpec {
  const { doc } = state
  const old = partOf(prefix, 'item')
  const item = itemOf(prefix)
  if (!old || !item) return []
  const by = (/^(?:-|\d+\.) /.exec(marks)?.[0].length ?? 0) - (old.to - old.from)
  const changes: ChangeSpec[] = []
  for (let number = prefix.line.number + 1; number <= doc.lineAt(item.to).number; number++) {
    const line = doc.line(number)
    const from = line.from + old.from - prefix.from
    const isIndented = line.text.startsWith(' '.repeat(old.to - old.from), from - line.from)
    if (isIndented) changes.push(by > 0 ? { from, insert: ' '.repeat(by) } : { from, to: from - by })
  }
  return changes
}

/** Plain text directly below an item would belong to it. */
function leaveBlockAbove(state: EditorState, lines: number[]): ChangeSpec {
  const lazy = lines.map((at) => prefixAt(state, at)).filter(isLazy)
  const firsts = lazy.filter(({ line }, index) => lazy[index - 1]?.line.number !== line.number - 1)
  return firsts.map(({ from, to }) => ({ from, insert: `${state.sliceDoc(from, to).trimEnd()}\n` }))
}

/** A command that makes these changes. The lines below keep their kind. */
const command =
  (changesFor: (state: EditorState, lines: Prefix[]) => ChangeSpec): StateCommand =>
  ({ state, dispatch }) => {
    const { changes } = andThen(state, change(state, detached(state), 0), (start) => {
      const lines = selectedLines(start)
      const marked = change(start, changesFor(start, lines), 0)
      const escapes = (next: EditorState) =>
        lines.flatMap((old) => keepText(next, old, marked.changes.mapPos(old.to, 1)))
      const escaped = andThen(start, marked, (next) => change(next, escapes(next), 0))
      const starts = lines.filter((old) => !isLazy(old)).map(({ line }) => escaped.changes.mapPos(line.to, 1))
      return keepLinesBelow(
        start,
        andThen(start, escaped, (next) => change(next, leaveBlockAbove(next, starts), 0)),
      )
    })
    dispatch(
      state.update({
        changes,
        selection: state.selection.map(changes, 1),
        scrollIntoView: true,
        userEvent: 'input.format',
        annotations: writesMarkdown,
      }),
    )
    return true
  }

/** Paragraphs that become items lose the gaps between them, and items that become paragraphs get those. */
function spacing(state: EditorState, above: Prefix | undefined, prefix: Prefix, mark: string): ChangeSpec {
  if (!above) return []
  const { line } = prefix
  const distance = line.number - above.line.number
  const wereParagraphs = !above.containers.length && !prefix.containers.length
  if (wereParagraphs && distance === 2 && /^[-\d]/.test(mark) && isGap(state, state.doc.line(line.number - 1)))
    return { from: above.line.to, to: line.from - 1 }
  const wasItem = !!partOf(prefix, 'item') && prefix.containers.length === 1
  return wasItem && distance === 1 && !mark ? { from: above.line.to, insert: '\n' } : []
}

/** Gives the selected lines other marks. `index` counts the lines in the same item or quote. */
const changeLines = (marksFor: (old: string[]) => (index: number) => string): StateCommand =>
  command((state, lines) => {
    const spans = lines.map(ownMarks)
    const markOf = marksFor(spans.map(({ from, to }) => state.sliceDoc(from, to)))
    const counts = new Map<number | undefined, number>()
    return lines.map((prefix, number) => {
      const span = ownMarks(prefix)
      const parent = prefix.containers.findLast((node) => !isItem(node) || node.from < prefix.from)?.from
      const index = counts.get(parent) ?? 0
      counts.set(parent, index + 1)
      return [
        { ...span, insert: markOf(index) },
        keepNested(state, prefix, markOf(index)),
        spacing(state, lines[number - 1], prefix, markOf(index)),
      ]
    })
  })

/** Text becomes a heading, a heading a smaller one, and the smallest text again. */
export const changeHeading = changeLines(
  ([first = '']) =>
    () =>
      ({ 0: '## ', 1: '## ', 2: '### ' })[first.split('#').length - 1] ?? '',
)

/** Makes lines headings of a level, or text if they are that already. Level 0 is text. */
export const setHeading = (level: number): StateCommand =>
  changeLines((old) => {
    const mark = level ? `${'#'.repeat(level)} ` : ''
    return () => (old.every((one) => one === mark) ? '' : mark)
  })

/** Makes lines items with this mark, or text again if all of them are such items. */
const changeList = (isSuch: RegExp, mark: (index: number) => string): StateCommand =>
  changeLines((old) => (old.every((one) => isSuch.test(one)) ? () => '' : mark))
export const changeBullets = changeList(/^[-*+] *$/, () => '- ')
export const changeNumbers = changeList(/^\d/, (index) => `${index + 1}. `)
export const changeTasks = changeList(/\[/, () => '- [ ] ')

/** Ticks or unticks tasks, and turns other lines into tasks. */
export const tick = command((state, lines) =>
  lines.map((prefix) => {
    const box = partOf(prefix, 'task')
    const item = partOf(prefix, 'item')
    if (!box) return item ? { from: item.to, to: prefix.to, insert: '[ ] ' } : { ...ownMarks(prefix), insert: '- [ ] ' }
    const from = box.from + 1
    return { from, to: from + 1, insert: toggled(state.sliceDoc(from - 1, from + 2)) }
  }),
)
