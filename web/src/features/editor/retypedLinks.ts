// Links in text that was typed without a screen. `state` is the result of the changes `typed`.
import { type ChangeSet, type ChangeSpec, type EditorState, MapMode } from '@codemirror/state'
import { nodeAround } from './marks/blocks'
import { readMarks } from './marks/read'
import type { Span } from './marks/span'
import { VisibleText } from './marks/visible'
import { addressLinks } from './repair/address'

/** Puts each deleted link or mention of a range where its words were typed again. */
export function movedLinks(start: EditorState, range: Span, state: EditorState, typed: ChangeSet): ChangeSpec[] {
  const { pairs, atoms } = readMarks(start, range.from, range.to)
  const links = pairs.filter(({ name }) => name === 'Link').map(({ open, close }) => ({ ...open, to: close.to }))
  const moved: (Span & { insert: string })[] = []
  const isFree = ({ from, to }: Span) =>
    !nodeAround(state, from, /Code|Link|URL/, 1) && moved.every((other) => other.to <= from || to <= other.from)
  for (const link of [...links, ...atoms.filter(({ name }) => name === 'Mention')]) {
    if (typed.mapPos(link.to - 1, 1, MapMode.TrackDel) !== null) continue
    const words = new VisibleText(start, link).text
    const place = written(typed)
      .flatMap((span) => findWords(new VisibleText(state, span), words))
      .find(isFree)
    if (place) moved.push({ ...place, insert: start.sliceDoc(link.from, link.to) })
  }
  return moved
}

/** Links the addresses that were typed or changed. */
export function typedAddresses(state: EditorState, typed: ChangeSet): ChangeSpec[] {
  const all = written(typed).flatMap((span) => addressLinks(state, span))
  return [...new Map(all.map((change) => [JSON.stringify(change), change])).values()] // two spans may share a word
}

function written(changes: ChangeSet): Span[] {
  const spans: Span[] = []
  changes.iterChangedRanges((_from, _to, from, to) => spans.push({ from, to }))
  return spans
}

function findWords(visible: VisibleText, words: string): Span[] {
  const literal = words.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&') // iOS has RegExp.escape only from 18.2
  const whole = new RegExp(String.raw`(?<![\p{LC}\d])${literal}(?![\p{LC}\d])`, 'gu')
  return [...visible.text.matchAll(whole)].map(({ index }) => visible.sourceOf(index, index + words.length))
}
