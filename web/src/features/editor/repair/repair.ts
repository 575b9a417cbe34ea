// The rule of Write: a gesture acts on what is visible.
import type { EditorState } from '@codemirror/state'
import { isWithheldWith } from '../marks/withheld'
import { nodeAround } from '../marks/blocks'
import { isSamePlace, placeAt } from '../marks/cursor'
import { isGap } from '../marks/gaps'
import { prefixAt } from '../marks/read'
import { isInside } from '../marks/span'
import { linkAddress, unlinkAddress } from './address'
import { placeBeforeDate } from './date'
import { andThen, change, type Edit, type Repair } from './edit'
import { keepHeadingEnd, plainHeadings } from './headings'
import { insertAt, keepFences } from './insert'
import { keepLines, keepLinesBelow } from './lines'
import { maxParagraph } from './words/paragraph'
import { replaceWords } from './words/replace'
import { removeAtCursor, removeRange, segmentsOf, visibleRange } from './remove'
import { typeShortcut } from './shortcuts'
import { takeBackInWord } from './takeBack'
import { remember, typing } from './typing'

/** In characters. Longer text that arrives at once was not typed key by key, and completes no shortcut. */
const maxTyped = 100

/** The changes that do to the visible text what an edit does to the source. */
export function repair(state: EditorState, edit: Edit): Repair {
  return unlinkAddress(state, edit, repairKeys(state, edit))
}

function repairKeys(state: EditorState, edit: Edit): Repair {
  const { gesture, insert } = edit
  if (gesture !== 'type' || insert.includes('\n')) return repairOne(state, edit)
  if (insert.length > maxTyped) return repairOne(state, { ...edit, gesture: 'text' })

  // A composition has the effect of its keys: each sign and space, and the words between them.
  const [first = '', ...keys] = insert.match(/[A-Za-z\d\P{ASCII}]+|./gu) ?? []
  let step = repairOne(state, { ...edit, insert: first })
  let { changes } = step
  let current = state
  for (const key of keys) {
    const at = step.cursor
    const effects = remember(step, true)
    current = current.update({ changes: step.changes, selection: { anchor: at }, effects, filter: false }).state
    step = repairOne(current, { from: at, to: at, insert: key, gesture })
    changes = changes.compose(step.changes)
  }
  return { ...step, changes }
}

function repairOne(state: EditorState, edit: Edit): Repair {
  const { from, to, insert } = edit
  const { main } = state.selection
  const insertNext = (next: EditorState, at: number) =>
    insert ? insertText(next, { ...edit, from: at, to: at }) : undefined
  if (!main.empty && from === 0 && to === state.doc.length)
    return andThen(state, change(state, { from, to }, 0), insertNext)
  const formula = nodeAround(state, from, /^Formula$/, 0)
  if (formula && isInside(formula, to)) return change(state, { from, to, insert }, to)

  const headings = state.changes(plainHeadings(state, edit))
  if (!headings.empty) {
    const moved = { ...edit, from: headings.mapPos(from, 1), to: headings.mapPos(to, 1) }
    const selection = state.selection.map(headings, 1)
    const next = repair(state.update({ changes: headings, selection, filter: false }).state, moved)
    return { ...next, changes: headings.compose(next.changes) }
  }
  if (from === to) return insertText(state, { ...edit, ...insertionPoint(state, edit) })
  if (!insert && main.empty && (main.head === from || main.head === to)) {
    const at = placeAt(state, main.head)
    return keepBlocks(state, { ...edit, from: at, to: at }, removeAtCursor(state, edit))
  }

  const range = { ...edit, ...visibleRange(state, edit) }
  if (!insert) return keepBlocks(state, range, removeRange(state, range))
  if (edit.gesture === 'type') range.to = endOfWholeLines(state, range)
  const [segment, second] = segmentsOf(state, range)
  const isWords =
    segment?.from === range.from &&
    !second &&
    !/[\n|]/.test(insert) &&
    edit.gesture !== 'paste' &&
    insert.length <= maxParagraph
  if (isWords && prefixAt(state, range.from).block !== 'code')
    return keepBlocks(state, range, replaceWords(state, { ...range, ...segment }))
  const removed = keepBlocks(state, { ...range, insert: '', gesture: 'delete' }, removeRange(state, range, true))
  return andThen(state, { ...removed, stored: undefined }, insertNext)
}

/** Typing over whole lines leaves the next line alone, and the gap above it, unless only that is selected. */
function endOfWholeLines(state: EditorState, { from, to }: Edit): number {
  const last = prefixAt(state, to)
  if (to !== last.to || last.from <= from) return to
  const above = state.doc.lineAt(last.from - 1)
  if (!isGap(state, above)) return above.to
  return from < above.from - 1 ? above.from - 1 : to
}

function insertText(state: EditorState, edit: Edit): Repair {
  const prepared = linkAddress(state, edit) ?? placeBeforeDate(state, edit) ?? takeBackInWord(state, edit)
  if (prepared) return andThen(state, prepared, (next, at) => insertText(next, { ...edit, from: at, to: at }))
  const shortcut = typeShortcut(state, edit)
  // A task, a divider or the end of code is complete as it is.
  const onlyDropsBackslash = shortcut?.changes.newLength === state.doc.length + edit.insert.length - 1
  if (shortcut && (shortcut.shortcut || !onlyDropsBackslash)) return keepLinesBelow(state, shortcut)
  return keepBlocks(state, edit, shortcut ?? insertAt(state, edit))
}

function keepBlocks(state: EditorState, edit: Edit, result: Repair): Repair {
  if (beginsSectionLine(state, edit)) return result
  const prefix = prefixAt(state, edit.from)
  const { fence, block } = prefix
  const keepsFence = fence && block === 'code' && !result.changes.touchesRange(fence.from)
  return keepLines(state, edit, keepsFence ? keepFences(state, fence, result) : keepHeadingEnd(state, prefix, result))
}

/** Below withheld text, the first letter of a line needs no empty line below it, which could publish that text. */
function beginsSectionLine(state: EditorState, { from, insert, gesture }: Edit): boolean {
  const line = state.doc.lineAt(from)
  if (gesture !== 'type' || line.length || !/^[\p{L}\d]/u.test(insert)) return false
  return isWithheldWith(state, from, insert)
}

/** Browsers type on either side of a hidden mark. The cursor says which side is meant. */
function insertionPoint(state: EditorState, { from, gesture }: Edit): { from: number; to: number } {
  const { head, empty } = state.selection.main
  const meant = empty && isSamePlace(state, head, from) ? head : from
  const continues = meant === head && gesture === 'type' && state.field(typing).justTyped
  const at = continues ? head : placeAt(state, meant)
  return { from: at, to: at }
}
