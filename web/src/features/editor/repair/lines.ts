// Keeps the kind of each line after an edit. In Markdown it depends on the first characters of the
// line, and on the lines above it.
import { type ChangeSpec, type EditorState } from '@codemirror/state'
import { continuation, isEmpty, isLazy, itemOf, markerOf, partOf } from '../marks/prefix'
import { isItem, type Prefix, prefixAt, readMarks } from '../marks/read'
import { isInside } from '../marks/span'
import { keepLinesApart } from './apart'
import { andThen, change, type Edit, type Repair } from './edit'
import { splitWords } from './words/split'

/** In characters: no mark of a block is further from the start of a line's text. */
const markReach = 20

/** How many groups of lines below an edit are repaired. */
const maxRepairs = 10

/** Repairs the edited lines and the lines below them. */
export function keepLines(state: EditorState, edit: Edit, repair: Repair): Repair {
  const { changes } = repair
  const marks = readMarks(state, edit.from)
  const old = prefixAt(state, edit.from, marks)
  if (changes.empty || staysInLine(state, old, repair)) return repair
  const isDeletion = edit.gesture === 'delete'
  const isTitle = marks.walls.some(({ from }) => from === old.to)
  if (old.block !== 'text' || isTitle) return keepLinesBelow(state, keepLastLine(state, edit, repair), isDeletion)

  const isKey = edit.gesture === 'type' && !edit.insert.includes('\n')
  const isMarkdown = !isKey && !isDeletion && edit.gesture !== 'newline' && edit.gesture !== 'text'
  const edited = andThen(state, repair, (next, cursor) => {
    const start = isDeletion && edit.from <= old.to ? cursor : changes.mapPos(old.to, -1)
    const starts = next.doc.lineAt(start).to < cursor ? [start, cursor] : [start]
    const fixes = (isMarkdown ? [cursor] : starts).flatMap((at) => keepText(next, old, at, isKey ? cursor : undefined))
    if (!fixes.length && !isDeletion && isEmpty(old)) return change(next, endBlockAbove(next, old, start), cursor)
    const fix = next.changes(fixes)
    return { changes: fix, cursor: fix.mapPos(cursor, -1) }
  })
  const numbered = isDeletion && !beginsLate(state, old) ? andThen(state, edited, beginWithOne) : edited
  return keepLinesBelow(state, keepLastLine(state, edit, numbered), isDeletion)
}

/** A deletion can make a later item the first of its list. */
function beginWithOne(state: EditorState, cursor: number): Repair | undefined {
  const prefix = prefixAt(state, cursor)
  if (!beginsLate(state, prefix)) return undefined
  const { from, to } = partOf(prefix, 'item')!
  return change(state, { from, to, insert: state.sliceDoc(from, to).replace(/\d+/, '1') }, cursor)
}

/** A deletion across a wall joins no lines, so the text behind it may begin a line now. */
function keepLastLine(state: EditorState, { from, to }: Edit, repair: Repair): Repair {
  const marks = readMarks(state, to)
  const last = prefixAt(state, to, marks)
  const isTitle = marks.walls.some((wall) => wall.from >= to && wall.to <= last.line.to)
  if (last.from <= from || last.block !== 'text' || isTitle) return repair
  return andThen(state, repair, (next, cursor) => {
    const at = repair.changes.mapPos(to, 1)
    return next.doc.lineAt(cursor).to < at ? change(next, keepText(next, last, at), cursor) : undefined
  })
}

/** Whether an edit is inside the text of one line, where it cannot change a block. */
function staysInLine(state: EditorState, { line, to, block }: Prefix, { changes }: Repair): boolean {
  let stays = true
  changes.iterChanges((fromA, toA, _fromB, _toB, inserted) => {
    const isBehindStart = fromA > to + markReach || (fromA > to && /\p{L}/u.test(state.sliceDoc(to, to + 1)))
    stays &&= inserted.lines === 1 && fromA >= to && toA <= line.to && (isBehindStart || block !== 'text')
  })
  return stays
}

interface Fix {
  from: number
  to?: number
  insert: string
}

/**
 * Keeps the text that begins at `at` from being read as the mark of a block, unless the key that was
 * typed before `typedTo` has completed that mark.
 */
export function keepText(state: EditorState, old: Prefix, at: number, typedTo?: number): Fix[] {
  const marks = readMarks(state, at)
  const prefix = prefixAt(state, at, marks)
  const [found = '', spaces = ''] = /^([ \t]*)\d*/.exec(state.sliceDoc(at, prefix.line.to))!
  const allowed = Math.max(1, /^[ \t]*/.exec(old.line.text.slice(old.to - old.from))![0].length)
  if (at <= prefix.to && spaces.length > allowed) return [{ from: at + allowed, to: at + spaces.length, insert: '' }]

  const sign = at + found.length
  const wall = marks.walls.find((each) => each.from === sign || (each.name === 'Divider' && isInside(each, sign)))
  const part = prefix.parts.find(({ from }) => from === at + spaces.length)
  const nested = at === prefix.to && spaces ? keepBlocksInItem(state, old, prefix) : []
  if (!wall && !part) return nested
  if (typedTo !== undefined) {
    const endsMark =
      part?.to === typedTo && (/callout|footnote/.test(part.kind) || state.sliceDoc(typedTo - 1, typedTo) === ' ')
    if (endsMark || wall?.name === 'Fold') return []
  }
  return [{ from: sign, insert: '\\' }, ...nested]
}

/** A space before the text of an item widens its marker, so the blocks in the item need one, too. */
function keepBlocksInItem({ doc }: EditorState, old: Prefix, prefix: Prefix): Fix[] {
  const hasBlocks = !!itemOf(old)?.getChild('Paragraph')?.nextSibling
  if (!hasBlocks || prefix.parts.at(-1)?.kind !== 'item' || isEmpty(prefix)) return []
  const column = prefix.to - prefix.from
  const fixes: Fix[] = []
  for (let number = prefix.line.number + 1; number <= doc.lines; number++) {
    const { text, from } = doc.line(number)
    if (!/[^\s>]/.test(text)) continue
    if (!/^[ >]* {2}$/.test(text.slice(0, column)) || (!fixes.length && text[column] === ' ')) break
    fixes.push({ from: from + column, insert: ' ' })
  }
  return fixes
}

/** Text on the empty line below a list or a quote would belong to it. */
function endBlockAbove(state: EditorState, old: Prefix, at: number): Fix[] {
  const prefix = prefixAt(state, at)
  const insert = `${old.line.text.slice(0, old.to - old.from).trimEnd()}\n`
  return isLazy(prefix) && old.parts.every(({ kind }) => kind === 'quote') ? [{ from: prefix.from, insert }] : []
}

const kindOf = ({ block, wall, parts }: Prefix): string => [wall ?? block, ...parts.map(({ kind }) => kind)].join()

const isInList = ({ containers }: Prefix): boolean => containers.some(isItem)

/** Directly below text, the reader lets a list begin only with 1. */
function beginsLate(state: EditorState, prefix: Prefix): boolean {
  const item = partOf(prefix, 'item') && itemOf(prefix)
  const above = item?.parent!.from === item?.from ? item?.parent!.prevSibling : undefined
  const isBelowText = !!above && /^(?:Paragraph|Task)$/.test(above.name) && above.to === prefix.from - 1
  return isBelowText && /^(?!1\D)\d/.test(markerOf(state, item!).text)
}

function hasChanged(before: EditorState, old: Prefix, after: EditorState, now: Prefix): boolean {
  if (kindOf(old) !== kindOf(now)) return true
  if (isInList(old) && !isInList(now) && now.line.text.startsWith(' ')) return true
  return (isLazy(now) && !isLazy(old)) || (beginsLate(after, now) && !beginsLate(before, old))
}

/** Repairs the lines below the changes that have become another kind of block. */
export function keepLinesBelow(state: EditorState, repair: Repair, renumbers = false): Repair {
  const below = linesBelow(state, repair)
  let result = repair
  for (let count = 0; count < maxRepairs && below.length; count++) {
    const { changes } = result
    const next = andThen(state, result, (changed, cursor) => {
      const positions = below.map(({ line }) => changes.mapPos(line.to, -1))
      const marks = readMarks(changed, positions[0]!, positions.at(-1))
      const now = positions.map((at) => prefixAt(changed, at, marks))
      const index = below.findIndex((old, at) => hasChanged(state, old, changed, now[at]!))
      const fix = index < 0 ? undefined : restore(changed, below[index]!, now.slice(index), renumbers)
      if (!fix) return undefined
      const repaired = change(changed, fix, cursor)
      return cursor < now[index]!.from ? { ...repaired, cursor } : repaired
    })
    if (next === result) break
    result = next
  }
  return keepLinesApart(state, result)
}

/** The untouched lines whose kind may depend on the changed ones: up to the first that is not indented. */
function linesBelow(state: EditorState, { changes }: Repair): Prefix[] {
  const { doc } = state
  let end = 0
  let keepsStart = false
  changes.iterChanges((fromA, toA, _fromB, _toB, inserted) => {
    const isOnlyMarks = /^[*_~=`]*$/.test(doc.sliceString(fromA, toA) + inserted.toString())
    if (end && isOnlyMarks) return
    end = toA
    keepsStart =
      doc.lineAt(toA).from === toA &&
      (inserted.length ? inserted.line(inserted.lines).length === 0 : doc.lineAt(fromA).from === fromA)
  })
  const lastChanged = doc.lineAt(end)
  const first = lastChanged.number + (keepsStart && kindOf(prefixAt(state, end)) !== 'text' ? 0 : 1)
  if (first > doc.lines) return []
  let last = first
  while (last < doc.lines && /^>*(?:$|\s{2}|\s$)|^ /.test(doc.line(last).text)) last++
  const { prefixes } = readMarks(state, doc.line(first).from, doc.line(last).to)
  return prefixes.filter(({ line }) => line.number >= first && line.number <= last && /[^\s>]/.test(line.text))
}

/** Outdents lines that have lost their item, lets a list begin with 1, or adds an empty line above. */
function restore(state: EditorState, old: Prefix, lines: Prefix[], renumbers: boolean): ChangeSpec | undefined {
  const { doc } = state
  const { line } = lines[0]!
  const indentOf = ({ line }: Prefix) => /^(?:[ \t]*>)*[ \t]*/.exec(line.text)![0].length
  const indent = indentOf(lines[0]!)
  const end = lines.findIndex((each) => indentOf(each) < indent)
  const group = end < 0 ? lines : lines.slice(0, end)
  let above = line.number - 1
  while (above > 0 && !/[^\s>]/.test(doc.line(above).text)) above--

  const quotes = /^(?:[ \t]*> ?)*/.exec(line.text)![0]
  const parent = above > 0 ? prefixAt(state, doc.line(above).to) : undefined
  const inParent = parent && isInList(parent) ? continuation(state, parent) : ''
  const allowed = inParent.trim() === quotes.trim() ? Math.max(quotes.length, inParent.length) : quotes.length
  if (indent > allowed && isInList(old)) return group.map(({ from }) => ({ from: from + allowed, to: from + indent }))

  const numberOf = ({ line }: Prefix) => /^\d+(?=[.)] )/.exec(line.text.slice(indent))?.[0]
  const number = numberOf(lines[0]!)
  if (number && number !== '1' && (renumbers || indent > quotes.length)) {
    return group.filter(numberOf).map((item, index) => {
      const from = item.from + indent
      return { from, to: from + numberOf(item)!.length, insert: String(index + 1) }
    })
  }
  if (above === 0 || above < line.number - 1) return undefined
  const isInPair = readMarks(state, line.from).pairs.some(
    ({ open, close }) => open.from < line.from && close.to > line.from,
  )
  if (!isInPair) return { from: line.from, insert: `${quotes.trimEnd()}\n` }
  const at = line.from - 1
  return splitWords(state, { from: at, to: at, insert: `\n${quotes.trimEnd()}`, gesture: 'newline' }).changes
}
