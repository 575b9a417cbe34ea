import { ChangeSet, type Text } from '@codemirror/state'
import type { NewEdit } from '@/api/gen/note'
import { findViews } from '@/lib/markdown/view'
import { mayWithhold, type Range, withheldIn } from '@/lib/markdown/withheld'
import { stringOf } from '@/lib/merging/text'

/** More than the three seconds after which the server counts an edit as late. */
const lateAge = 6_000

function withheldRanges(doc: Text): Range[] {
  const text = stringOf(doc)
  return [...(mayWithhold(text.slice(0, 200)) ? withheldIn(text) : []), ...findViews(text)]
}

const overlaps = (ranges: Range[], from: number, to: number) =>
  ranges.some((range) => from < range.to && to > range.from)

/**
 * The time at which an edit of `saved` counts as typed. One in the properties, in other withheld text or in a view is
 * dated back, so that it is a late change if it meets another. Merged by characters, the two could tear a line, or
 * publish it.
 */
export function typedAtOf(edit: NewEdit, saved: Text, typedAt: number): number {
  const change = ChangeSet.fromJSON(edit.change)
  const [before, after] = [withheldRanges(saved), withheldRanges(change.apply(saved))]
  let isWithheld = false
  change.iterChangedRanges((from, to, newFrom, newTo) => {
    isWithheld ||= overlaps(before, from, to) || overlaps(after, newFrom, newTo)
  })
  return isWithheld ? typedAt - lateAge : typedAt
}
