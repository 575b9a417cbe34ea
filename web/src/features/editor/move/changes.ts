// The changes that remove a block and put it elsewhere, with the empty lines that Markdown needs.
import { ChangeSet, type EditorState, type Text } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { recount } from '../lists/count'
import { type Block, blockAt, blockOf, isItem, isList, isNested, markerOf, parentOf, wholeTree } from './block'

/** A place before or after a block. */
export interface Target {
  block: Block
  after: boolean
}

export interface Insertion {
  changes: ChangeSet
  /** Where the block begins after the changes. */
  at: number
}

/** The end of the text above a block, and the start of the line with the text below it. */
function surroundings(doc: Text, { from, to }: Block): { above?: number; below?: number } {
  let [up, down] = [doc.lineAt(from).number - 1, doc.lineAt(to).number + 1]
  while (up >= 1 && !doc.line(up).text.trim()) up--
  while (down <= doc.lines && !doc.line(down).text.trim()) down++
  return { above: up >= 1 ? doc.line(up).to : undefined, below: down <= doc.lines ? doc.line(down).from : undefined }
}

/** Removes a block and one of the gaps around it. If it began a numbered list, the next item gets its number. */
function removal(state: EditorState, block: Block): ChangeSet {
  const { from, to, node } = block
  const { above, below } = surroundings(state.doc, block)
  if (below === undefined) return state.changes({ from: above ?? 0, to })
  if (isItem(block) && node.nextSibling) {
    const [own, next] = [markerOf(state, block), markerOf(state, blockOf(state, node.nextSibling))]
    const inherits = !node.prevSibling && own.marker !== next.marker
    const start = below + next.indent.length
    const number = inherits ? { from: start, to: start + next.marker.length, insert: own.marker } : []
    return state.changes([{ from, to: below }, number])
  }
  if (above === undefined) return state.changes({ from, to: below })
  if ((isItem(block) && node.prevSibling) || isNested(block) || below - to > 1)
    return state.changes({ from: above, to })
  return state.changes({ from, to: from - above > 1 ? below : to })
}

/** Only items go between sub-items. An item joins a list that is directly beside its target. */
export function allowedTarget(state: EditorState, moved: Block, { block, after }: Target): Target {
  if (!isItem(moved)) {
    const parent = parentOf(state, block)
    return parent ? allowedTarget(state, moved, { block: parent, after }) : { block, after }
  }
  if (isItem(block)) return { block, after }
  const beside = after ? block.last.nextSibling : block.node.prevSibling
  if (!isList(beside)) return { block, after }
  return { block: blockOf(state, (after ? beside.firstChild : beside.lastChild)!), after: !after }
}

/** The block's text, with the indentation and the marker of the items at its target. */
function textAt(state: EditorState, moved: Block, { block }: Target): string {
  const text = state.sliceDoc(moved.from, moved.to)
  if (!isItem(moved)) return text
  const old = markerOf(state, moved)
  const { indent, marker } = isItem(block)
    ? markerOf(state, block)
    : { indent: '', marker: old.marker.replace(/\d+/, '1') }
  const [had, prefix] = [(old.indent + old.marker).length, indent + marker.trimEnd() + ' ']
  const [first, ...rest] = text.split('\n')
  const reindent = (line: string) => line && line.replace(new RegExp(`^\\s{0,${had}}`), ' '.repeat(prefix.length))
  return [prefix + first!.slice(had), ...rest.map(reindent)].join('\n')
}

/** Items follow each other directly. Other blocks have an empty line on both sides. */
function insertion(doc: Text, at: number, text: string, after: boolean, isTight: boolean): Insertion {
  const beside = doc.lineAt(at).number + (after ? 1 : -1)
  const touches = !isTight && beside >= 1 && beside <= doc.lines && doc.line(beside).text.trim() !== ''
  const [inner, outer] = [isTight ? '\n' : '\n\n', touches ? '\n' : '']
  const [above, below] = after ? [inner, outer] : [outer, inner]
  return { changes: ChangeSet.of({ from: at, insert: above + text + below }, doc.length), at: at + above.length }
}

/** Adds the changes that let the numbered lists at these blocks count on. */
export function counted(state: EditorState, changes: ChangeSet, ...blocks: Block[]): ChangeSet {
  for (const block of blocks) {
    let top: SyntaxNode = block.node
    while (top.parent!.parent) top = top.parent!
    const lists = [top.prevSibling, top, top.nextSibling].filter(isList)
    if (lists.length === 0) continue
    const doc = changes.apply(state.doc)
    const from = doc.lineAt(changes.mapPos(lists[0]!.from, -1)).from
    const to = doc.lineAt(changes.mapPos(lists.at(-1)!.to, 1)).to
    changes = changes.compose(
      ChangeSet.of(
        recount(doc, { from, to }, (_, number) => number),
        doc.length,
      ),
    )
  }
  return changes
}

/** A block of code without its closing fence would swallow what follows it. */
const isUnclosed = ({ last }: Block): boolean => last.name === 'FencedCode' && last.getChildren('CodeMark').length < 2

function inserted(state: EditorState, before: ChangeSet, block: Block, target: Target): Insertion {
  const edge = before.mapPos(target.after ? target.block.to : target.block.from, -1)
  const isTight = isItem(block) && isItem(target.block)
  const { changes, at } = insertion(before.apply(state.doc), edge, textAt(state, block, target), target.after, isTight)
  const all = counted(state, before.compose(changes), block, target.block)
  const line = changes.apply(before.apply(state.doc)).lineAt(at).number // counting adds no lines
  return { changes: all, at: all.apply(state.doc).line(line).from }
}

/** Undefined if the block would stay where it is, or cannot go there. */
export function move(state: EditorState, block: Block, wanted: Target): Insertion | undefined {
  const target = allowedTarget(state, block, wanted)
  const edge = target.after ? target.block.to : target.block.from
  const { above = 0, below = state.doc.length } = surroundings(state.doc, block)
  const isInside = target.block.from >= block.from && target.block.to <= block.to
  const keepsIndent = textAt(state, block, target).search(/\S/) === state.doc.lineAt(block.from).text.search(/\S/)
  if (isInside || (edge >= above && edge <= below && keepsIndent)) return undefined
  if (isUnclosed(block) || (target.after && isUnclosed(target.block))) return undefined
  return inserted(state, removal(state, block), block, target)
}

export function duplicate(state: EditorState, block: Block): Insertion | undefined {
  return isUnclosed(block) ? undefined : inserted(state, state.changes(), block, { block, after: true })
}

export const remove = (state: EditorState, block: Block): ChangeSet => counted(state, removal(state, block), block)

/** The target before the block at a position. Without a position, it is the end of the note. */
export function targetBefore(state: EditorState, position?: number): Target | undefined {
  const tree = wholeTree(state)
  const last = tree.topNode.lastChild
  const block = position === undefined ? last && blockOf(state, last) : blockAt(state, position, tree)
  return block ? { block, after: position === undefined } : undefined
}
