import { EditorState } from '@codemirror/state'
import { numberedLists, recount } from './count'
import { blockAround } from './indent'

/** The edits after which numbered lists count on. */
const moving = ['delete', 'move', 'input.paste', 'input.drop', 'input.newline', 'input.block']

/** Lets numbered lists count on when items are added, deleted or moved. */
export const keepCounting = EditorState.transactionFilter.of((tr) => {
  if (!tr.docChanged || !moving.some((event) => tr.isUserEvent(event))) return tr
  const { startState: state, changes, newDoc } = tr
  let [from, to, lines] = [state.doc.length, 0, false]
  changes.iterChanges((fromA, toA, _fromB, _toB, inserted) => {
    from = Math.min(from, fromA)
    to = Math.max(to, toA)
    lines ||= inserted.lines > 1 || state.doc.lineAt(fromA).to < toA || /^\d+[.)] /.test(state.sliceDoc(fromA, toA))
  })
  if (!lines) return tr
  const region = blockAround(state, from, to)
  const lists = numberedLists(state.doc.sliceString(region.from, region.to))
  // Numbers that never counted on are there for a reason.
  if (!lists.every((items) => items.every(({ number }, index) => Number(number) === Number(items[0]!.number) + index))) return tr
  /** The list that the edit is in began with this number. */
  const own = lists.findLast((items) => region.from + items[0]!.at <= to && region.from + items.at(-1)!.item.to >= from)
  const counted = recount(newDoc, { from: region.from, to: changes.mapPos(region.to, 1) }, (at, number) => {
    const isOwn = own && at === changes.mapPos(region.from + own[0]!.at, -1)
    return isOwn ? Number(own[0]!.number) : number
  })
  return counted.length ? [tr, { changes: counted, sequential: true }] : tr
})
