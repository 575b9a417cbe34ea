// Where the text is that public links leave out.
import { type EditorState, Facet, type Text } from '@codemirror/state'
import { mayWithhold, type Range, withheldIn } from '@/lib/markdown/withheld'

/** Returns the beginning of the note that the editor does not have. */
export const textAbove = Facet.define<() => string, () => string>({ combine: ([first]) => first ?? (() => '') })

/** The withheld parts of a text of this editor. */
export function withheldParts(state: EditorState, doc: Text = state.doc): Range[] {
  const above = state.facet(textAbove)()
  if (!above && !mayWithhold(doc.sliceString(0, 200))) return []
  const inEditor = (at: number) => Math.max(0, at - above.length)
  return withheldIn(above + doc.toString())
    .map(({ from, to }) => ({ from: inEditor(from), to: inEditor(to) }))
    .filter(({ to }) => to > 0)
}

export const isWithheld = (state: EditorState, at: number): boolean =>
  withheldParts(state).some(({ from, to }) => from <= at && state.doc.lineAt(at).from < to)

/** Whether a text would be withheld if it were inserted at a position. */
export function isWithheldWith(state: EditorState, at: number, insert: string): boolean {
  const doc = state.changes({ from: at, insert }).apply(state.doc)
  return withheldParts(state, doc).some(({ from, to }) => from <= at && at < to)
}
