// Write without a screen.
import { ensureSyntaxTree, indentUnit } from '@codemirror/language'
import { type ChangeSet, EditorState, type Transaction } from '@codemirror/state'
import { noteLanguage } from '@/lib/markdown/syntax'
import { type Change, diff } from '@/lib/merging/diff'
import { prefixAt, readMarks } from './marks/read'
import { covers, type Span } from './marks/span'
import { objectSign, VisibleText } from './marks/visible'
import { editFilter } from './repair/filter'
import { movedLinks, typedAddresses } from './retypedLinks'
import { newline } from './typing/newline'

/** The state of Write for a text without properties, with its whole syntax tree. */
export function detachedState(doc: string): EditorState {
  return parsed(EditorState.create({ doc, extensions: [noteLanguage, indentUnit.of('   '), editFilter] }))
}

function parsed(state: EditorState): EditorState {
  ensureSyntaxTree(state, state.doc.length, Infinity)
  return state.update({}).state
}

/**
 * The changes of the source when somebody makes the visible text of a range another one. What is the same at its start
 * and its end is not typed again, and a link whose words are typed elsewhere moves with them.
 */
export function typeOver(start: EditorState, range: Span, wanted: string): ChangeSet {
  let [state, all] = [start, start.changes()]
  function dispatch(tr: Transaction) {
    state = parsed(tr.state)
    all = all.compose(tr.changes)
  }
  const select = (anchor: number, head = anchor) => dispatch(state.update({ selection: { anchor, head } }))
  const type = (text: string) =>
    dispatch(state.update(state.replaceSelection(text), { userEvent: eventOf(state, text) }))
  for (const { from, to, insert } of editsOf(start, range, wanted).reverse()) {
    select(all.mapPos(from, -1), all.mapPos(to, -1))
    if (leavesFormat(state)) {
      type('')
      select(state.selection.main.head)
    }
    // Code and cells take line breaks as they are.
    const lines = prefixAt(state, state.selection.main.from).block === 'text' ? insert.split(/\n+/) : [insert]
    // The last line comes first, because Enter removes a space behind it.
    type(lines.pop()!)
    for (const line of lines.reverse()) {
      select(all.mapPos(from, -1))
      type(line)
      newline()({ state, dispatch })
    }
  }
  dispatch(state.update({ changes: movedLinks(start, range, state, all), filter: false }))
  return all.compose(state.changes(typedAddresses(state, all)))
}

/** Whether the selection begins with all words of a format and goes on. The new words would all get that format. */
function leavesFormat(state: EditorState): boolean {
  const { from, to } = state.selection.main
  return readMarks(state, from).pairs.some(({ open, close }) => open.from <= from && from <= open.to && close.to < to)
}

/** Typing over all words of a link would drop its address. */
function eventOf(state: EditorState, insert: string): string {
  const { main } = state.selection
  const { pairs } = readMarks(state, main.from, main.to)
  if (!insert) return 'delete.selection'
  const isInLink = pairs.some(({ name, open, close }) => name === 'Link' && covers({ ...open, to: close.to }, main))
  return isInLink ? 'input.paste.text' : 'input.type'
}

/** In scripts without capitals, each character counts as a word, because some have no spaces. */
const wordsOf = (text: string) => text.match(/[\p{LC}\d][\p{LC}\p{M}\d]*|[^]/gu) ?? []

/** The phrases that differ, in the source. They are apart only where some structure stays between them. */
function editsOf(state: EditorState, range: Span, wanted: string): Change[] {
  const visible = new VisibleText(state, range)
  const { text } = visible
  const formats = readMarks(state, range.from, range.to).pairs.map(({ open, close }) => ({
    from: visible.offsetAt(open.to),
    to: visible.offsetAt(close.from),
  }))
  /** A line break, a mention, a picture, or all words of a format or link. */
  const hasStructure = ({ from, to }: Span) =>
    text.slice(from, to).includes('\n') ||
    !visible.isText(from, to) ||
    formats.some((words) => covers({ from, to }, words))

  const [before, after] = [wordsOf(text), wordsOf(wanted)]
  const offsetOf = (word: number) => before.slice(0, word).join('').length
  const phrases: Change[] = []
  for (const { aFrom, aTo, bFrom, bTo } of diff(before, after)) {
    const [from, to, insert] = [offsetOf(aFrom), offsetOf(aTo), after.slice(bFrom, bTo).join('')]
    const { start } = visible.whole(from, to)
    const last = phrases.at(-1)
    if (last && (start <= last.to || !hasStructure({ from: last.to, to: start }))) {
      Object.assign(last, { to, insert: last.insert + text.slice(last.to, from) + insert })
    } else phrases.push({ from: start, to, insert: text.slice(start, from) + insert })
  }
  return phrases.map(({ from, to, insert }) => {
    // Write joins two lines only if the selection goes into the second.
    const joins = from < to && text[to - 1] === '\n' && from > 0 && text[from - 1] !== '\n' && !insert.endsWith('\n')
    const { end } = visible.whole(from, joins ? to + (/^./u.exec(text.slice(to))?.[0].length ?? 0) : to)
    const at = from ? visible.sourceOf(from - 1, from).to : range.from
    const words = from < end ? visible.sourceOf(from, end) : { from: at, to: at }
    return { ...words, insert: (insert + text.slice(to, end)).replaceAll(objectSign, '') }
  })
}
