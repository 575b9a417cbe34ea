import type { ChangeSpec, Line, StateCommand } from '@codemirror/state'
import { nodeAround } from './blocks'

/** What stands before the words of a line: quotes and spaces, and then the marks of an item and a heading. */
const lineStart = /^([\s>]*)((?:(?:[-*+]|\d+[.)])(?: +|$)(?:\[[ xX]\] +)?)?(?:#{1,6} +)?)/

/** Gives the selected lines other marks. Empty ones among them, code and tables stay as they are. */
const changeLines =
  (marksFor: (old: string[]) => (index: number) => string): StateCommand =>
  ({ state, dispatch }) => {
    const { from, to, empty } = state.selection.main
    const lines: Line[] = []
    for (let number = state.doc.lineAt(from).number; number <= state.doc.lineAt(empty ? to : to - 1).number; number++) {
      const line = state.doc.line(number)
      if ((empty || /[^\s>]/.test(line.text)) && !nodeAround(state, line.to, /^(?:FencedCode|CodeBlock|Table|HorizontalRule|Fold)$/)) lines.push(line)
    }
    const starts = lines.map(({ text }) => lineStart.exec(text)!)
    const markOf = marksFor(starts.map(([, , old]) => old!))
    const changes = state.changes(starts.map(([all, indent], index) => ({ from: lines[index]!.from + indent!.length, to: lines[index]!.from + all.length, insert: markOf(index) })))
    dispatch(state.update({ changes, selection: state.selection.map(changes, 1), scrollIntoView: true, userEvent: 'input.format' }))
    return true
  }

/** Text becomes a heading, a heading a smaller one, and the smallest text again. */
export const changeHeading = changeLines(([first = '']) => () => ({ 0: '## ', 1: '## ', 2: '### ' })[first.split('#').length - 1] ?? '')

/** Backspace at the start of a heading makes it text: its marks cannot be seen there. */
export const removeHeading: StateCommand = ({ state, dispatch }) => {
  const { head, empty } = state.selection.main
  const line = state.doc.lineAt(head)
  const marks = /^#{1,6} +/.exec(line.text)?.[0].length
  if (!empty || !marks || head !== line.from + marks) return false
  dispatch(state.update({ changes: { from: line.from, to: head }, userEvent: 'delete' }))
  return true
}

/** Makes lines items with this mark, or text again if all of them are such items. */
const changeList = (isSuch: RegExp, mark: (index: number) => string): StateCommand => changeLines((old) => (old.every((one) => isSuch.test(one)) ? () => '' : mark))
export const changeBullets = changeList(/^[-*+] *$/, () => '- ')
export const changeNumbers = changeList(/^\d/, (index) => `${index + 1}. `)
export const changeTasks = changeList(/\[/, () => '- [ ] ')

const item = /^(\s*(?:>\s*)*)((?:[-*+]|\d+[.)])\s+)?(\[([ xX])\]\s+)?/

/** Ticks or unticks a task. Turns any other line into a task. */
export function tickedLine(line: string): { from: number; to: number; insert: string } {
  const [, indent = '', bullet = '', box = '', state = ''] = item.exec(line) ?? []
  const start = indent.length + bullet.length
  if (box && bullet) return { from: start + 1, to: start + 2, insert: state === ' ' ? 'x' : ' ' }
  return bullet ? { from: start, to: start, insert: '[ ] ' } : { from: start, to: start, insert: '- [ ] ' }
}

export const tick: StateCommand = ({ state, dispatch }) => {
  const lines = new Set<number>()
  for (const range of state.selection.ranges) {
    const last = state.doc.lineAt(range.to).number
    for (let n = state.doc.lineAt(range.from).number; n <= last; n++) lines.add(n)
  }
  const changes: ChangeSpec[] = [...lines].map((n) => {
    const line = state.doc.line(n)
    const { from, to, insert } = tickedLine(line.text)
    return { from: line.from + from, to: line.from + to, insert }
  })
  dispatch(state.update({ changes, userEvent: 'input' }))
  return true
}
