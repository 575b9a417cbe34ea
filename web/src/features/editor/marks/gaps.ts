// Markdown separates blocks by an empty line. Write shows that as the gap between them, and further ones as lines.
import { syntaxTree } from '@codemirror/language'
import type { EditorState, Line, Text } from '@codemirror/state'
import type { Tree } from '@lezer/common'
import { treeUpTo } from './blocks'
import type { Span } from './span'

const isBlank = ({ text }: Line) => !text.trim()

/** How many empty lines follow a line in a direction, up to `most`, and the line behind those. */
export function emptyLinesFrom(doc: Text, { number }: Line, direction: 1 | -1, most = 4) {
  for (let count = 0; count < most; count++) {
    const next = number + direction * (count + 1)
    if (next < 1 || next > doc.lines) return { count, text: undefined }
    if (!isBlank(doc.line(next))) return { count, text: doc.line(next) }
  }
  return { count: most, text: undefined }
}

/** The first empty line below a block is a gap, and so is the last one above a block, if a line is left between. */
export function isGap(state: EditorState, line: Line): boolean {
  const { doc } = state
  if (!isBlank(line) || line.number === 1 || line.number === doc.lines) return false
  const above = emptyLinesFrom(doc, line, -1, 2)
  const isLast = !isBlank(doc.line(line.number + 1)) && !above.text
  return (!above.count || isLast) && isBetweenBlocks(state, line)
}

function isBetweenBlocks(state: EditorState, { from }: Line): boolean {
  return treeUpTo(state, from + 1).resolve(from, 0).type.isTop && !isInFold(state, from)
}

const foldsOf = new WeakMap<Tree, Span[]>()

/** The parts of a fold are neighbours in the syntax tree. */
export function isInFold(state: EditorState, at: number): boolean {
  const tree = syntaxTree(state).length >= at ? syntaxTree(state) : treeUpTo(state, at)
  if (!foldsOf.has(tree)) foldsOf.set(tree, findFolds(state, tree))
  return foldsOf.get(tree)!.some(({ from, to }) => from < at && at < to)
}

function findFolds(state: EditorState, tree: Tree): Span[] {
  const folds: Span[] = []
  const open: Span[] = []
  const block = tree.cursor()
  for (let has = block.firstChild(); has; has = block.nextSibling()) {
    const source = block.name === 'Fold' ? state.sliceDoc(block.from, block.to) : ''
    if (/^<details/i.test(source)) {
      open.push({ from: block.from, to: Infinity })
      folds.push(open.at(-1)!)
    }
    if (open.length && /<\/details>\s*$/i.test(source)) open.pop()!.to = block.to
  }
  return folds
}
