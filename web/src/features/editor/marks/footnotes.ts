// The parser does not know footnotes, because a reference is one only if the note has its text.
import { syntaxTree } from '@codemirror/language'
import type { EditorState, Text } from '@codemirror/state'
import type { Span } from './span'

interface FootnoteMark extends Span {
  label: string
  /** It begins the footnote's text, as in `[^a]: the text`. */
  isNote: boolean
}

/** The possible marks of footnotes in a range that begins with a line. */
function candidatesIn(state: EditorState, { from, to }: Span): FootnoteMark[] {
  const text = state.sliceDoc(from, to)
  return [...text.matchAll(/(?<!\\)\[\^([^\s[\]]+)\]/g)].flatMap(({ 0: mark, 1: label, index }) => {
    const end = index + mark.length
    const isNote = text[end] === ':' && /^[ \t>]*$/.test(text.slice(text.lastIndexOf('\n', index) + 1, index))
    const isText = !/Code|Formula|URL/.test(syntaxTree(state).resolveInner(from + index, 1).name)
    return isText ? [{ label: label!, from: from + index, to: from + end + (isNote ? 1 : 0), isNote }] : []
  })
}

const cache = new WeakMap<Text, Map<string, number>>()

/** The numbers of the footnotes by their label, in the order of their references, as on the page. */
export function footnoteNumbers(state: EditorState): Map<string, number> {
  let numbers = cache.get(state.doc)
  if (numbers) return numbers
  const marks = candidatesIn(state, { from: 0, to: state.doc.length })
  const notes = new Set(marks.filter(({ isNote }) => isNote).map(({ label }) => label))
  const labels = new Set(marks.filter(({ label, isNote }) => !isNote && notes.has(label)).map(({ label }) => label))
  numbers = new Map([...labels].map((label, index) => [label, index + 1]))
  cache.set(state.doc, numbers)
  return numbers
}

export function footnotesIn(state: EditorState, range: Span): FootnoteMark[] {
  return candidatesIn(state, range).filter(({ label }) => footnoteNumbers(state).has(label))
}
