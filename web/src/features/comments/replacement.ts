// A suggestion is the edit that typing would make.
import { findBlock } from '@/lib/markdown/frontMatter'
import type { Change } from '@/lib/merging/diff'
import type { Words } from '@/lib/merging/words'
import { detachedState, typeOver } from '../editor/detached'
import { readMarks } from '../editor/marks/read'
import { VisibleText } from '../editor/marks/visible'

/** Write has the text behind the properties. */
function inWrite(text: string, { from, to }: Words) {
  const offset = findBlock(text).text.length
  const range = { from: Math.max(0, from - offset), to: Math.max(0, to - offset) }
  return { offset, range, state: detachedState(text.slice(offset)) }
}

/** What Write shows of a part of a note. */
export function visibleWords(text: string, words: Words): string {
  const { state, range } = inWrite(text, words)
  return new VisibleText(state, range).text
}

/** The change of a note's Markdown that shows `typed` in place of some words. It has both marks of a pair, or none. */
export function replacementOf(text: string, words: Words, typed: string): Change {
  const { state, range, offset } = inWrite(text, words)
  const changes = typeOver(state, range, typed)
  let { from, to } = range
  changes.iterChangedRanges((start, end) => {
    from = Math.min(from, start)
    to = Math.max(to, end)
  })
  const edges = { from, to }
  for (const { open, close } of readMarks(state, from, to).pairs) {
    if (![open, close].some((mark) => mark.to > edges.from && mark.from < edges.to)) continue
    from = Math.min(from, open.from)
    to = Math.max(to, close.to)
  }
  const insert = changes.apply(state.doc).sliceString(from, to + changes.newLength - changes.length)
  return { from: from + offset, to: to + offset, insert }
}
