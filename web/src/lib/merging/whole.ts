import { type ChangeSpec, ChangeSet, type Text } from '@codemirror/state'

/** Whether the position is between the two UTF-16 units of one character. */
const cuts = (text: Text, at: number) =>
  at > 0 && at < text.length && /^[\ud800-\udbff][\udc00-\udfff]$/.test(text.sliceString(at - 1, at + 1))

/** In a `u` pattern, this range matches only halves that stand alone. */
const half = /[\ud800-\udfff]/gu

/**
 * The same change of `text`, in whole characters. CodeMirror replaces only the units that differ:
 * for two emoji often the second half. The server rejects such a change. Half a character that is
 * inserted alone becomes U+FFFD, which has one unit, too.
 */
export function wholeCharacters(change: ChangeSet, text: Text): ChangeSet {
  const parts: ChangeSpec[] = []
  let whole = true
  change.iterChanges((fromA, toA, _fromB, _toB, inserted) => {
    const from = cuts(text, fromA) ? fromA - 1 : fromA
    const to = cuts(text, toA) ? toA + 1 : toA
    const typed = text.sliceString(from, fromA) + inserted.toString() + text.sliceString(toA, to)
    const insert = typed.replace(half, '\ufffd')
    whole &&= from === fromA && to === toA && insert === typed
    parts.push({ from, to, insert })
  })
  return whole ? change : ChangeSet.of(parts, text.length)
}
