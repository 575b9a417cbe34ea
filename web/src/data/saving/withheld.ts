import { ChangeSet, type Text } from '@codemirror/state'
import type { NewEdit } from '@/api/gen/note'
import { findViews } from '@/lib/markdown/view'
import { mayWithhold, type Range, withheldIn } from '@/lib/markdown/withheld'
import { stringOf } from '@/lib/merging/text'

/** More than the 30 seconds after which the server counts even an insertion as late. */
const lateAge = 60_000

function withheldRanges(doc: Text): Range[] {
  const text = stringOf(doc)
  return [...(mayWithhold(text.slice(0, 200)) ? withheldIn(text) : []), ...findViews(text)]
}

/** Whether a change writes withheld text outside the parts that had some already. */
function beginsPart(change: ChangeSet, saved: Text): boolean {
  const after = withheldRanges(change.apply(saved))
  const written: Range[] = []
  change.iterChangedRanges((from, to, newFrom, newTo) => {
    if (after.some((part) => newFrom < part.to && newTo > part.from)) written.push({ from, to })
  })
  if (!written.length) return false
  const hasContent = ({ from, to }: Range) => saved.lineAt(to).number - saved.lineAt(from).number > 1
  const before = withheldRanges(saved).filter(hasContent)
  return written.some(({ from, to }) => !before.some((part) => part.from < from && to < part.to))
}

/**
 * The time at which an edit of `saved` counts as typed. One that begins a withheld part is dated back, so that it is
 * a late change if it meets another. Merged by characters, its words could become public. The server notices that,
 * too, but it lacks what the other edit has deleted.
 */
export const typedAtOf = (edit: NewEdit, saved: Text, typedAt: number): number =>
  beginsPart(ChangeSet.fromJSON(edit.change), saved) ? typedAt - lateAge : typedAt
