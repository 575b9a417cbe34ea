// Turning a block into another kind. Only the prefixes of its lines change.
import type { ChangeSpec, EditorState, Line, StateCommand } from '@codemirror/state'
import { calloutIn } from '@/lib/markdown/callouts'
import { type Block, blockOf, isItem, isNested, levelOf, markerOf } from './block'
import { counted } from './changes'
import { blockEdit } from './commands'

const prefixes = {
  text: '',
  title: '# ',
  heading: '## ',
  subheading: '### ',
  list: '- ',
  numbers: '1. ',
  task: '- [ ] ',
  quote: '> ',
}

export type Kind = keyof typeof prefixes

const itemKinds: Kind[] = ['list', 'numbers', 'task']

/** The kinds that a block can become. Tables, code and the like have none. */
export function kindsFor(state: EditorState, block: Block): Kind[] {
  const { name, firstChild } = block.node
  const isCallout = name === 'Blockquote' && calloutIn(state.doc.lineAt(block.from).text.replace(/^[\s>]+/, ''))
  const isPlainQuote = name === 'Blockquote' && !isCallout && firstChild?.nextSibling?.to === block.node.to
  if (isNested(block)) return itemKinds
  const isText = name === 'Paragraph' || isItem(block) || isPlainQuote || levelOf(block.node) < Infinity
  return isText ? (Object.keys(prefixes) as Kind[]) : []
}

function linesOf({ doc }: EditorState, from: number, to: number): Line[] {
  const first = doc.lineAt(from).number
  return Array.from({ length: doc.lineAt(to).number - first + 1 }, (_, index) => doc.line(first + index))
}

const replaceStart = (line: Line, old: RegExp, insert: string): ChangeSpec => {
  return { from: line.from, to: line.from + old.exec(line.text)![0].length, insert }
}

/** An item's sub-items stay below it, or become a list of their own. */
function ofItem(state: EditorState, item: Block, kind: Kind): ChangeSpec[] {
  const { indent, marker } = markerOf(state, item)
  const [first, ...rest] = linesOf(state, item.from, item.to)
  const prefix = indent + prefixes[kind]
  const below = itemKinds.includes(kind) ? ' '.repeat(prefix.replace('[ ] ', '').length) : kind === 'quote' ? '> ' : ''
  const oldIndent = new RegExp(`^\\s{0,${(indent + marker).length}}`)
  return [
    replaceStart(first!, /^\s*\S+ ?(?:\[.\] )?(?:#{1,6} )?/, prefix),
    ...rest.filter(({ text }) => text || kind === 'quote').map((line) => replaceStart(line, oldIndent, below)),
  ]
}

/** Each line becomes an item or a heading. */
function ofText(state: EditorState, { node, from, to }: Block, kind: Kind): ChangeSpec[] {
  const lines = linesOf(state, from, to)
  const underline = node.name.startsWith('Setext') ? lines.pop() : undefined
  const old = node.name === 'Blockquote' ? /^\s*>? ?/ : node.name.startsWith('ATX') ? /^\s*#+ */ : /^\s*/
  const prefixAt = (index: number) => (kind === 'numbers' ? `${index + 1}. ` : prefixes[kind])
  const changes = lines.map((line, index) => replaceStart(line, old, prefixAt(index)))
  return underline ? [...changes, { from: underline.from - 1, to: underline.to }] : changes
}

/** Keeps the block from running into its neighbours. Items need no gap among each other. */
function gaps({ doc }: EditorState, block: Block, kind: Kind): ChangeSpec[] {
  if (isItem(block) && itemKinds.includes(kind)) return []
  const hasText = (number: number) => number >= 1 && number <= doc.lines && doc.line(number).text.trim() !== ''
  return [
    hasText(doc.lineAt(block.from).number - 1) ? { from: block.from - 1, insert: '\n' } : [],
    hasText(doc.lineAt(block.to).number + 1) ? { from: block.to, insert: '\n' } : [],
  ]
}

/** Of a section, only the heading changes. */
export function convertBlock({ state, dispatch }: Parameters<StateCommand>[0], whole: Block, kind: Kind): void {
  const block = blockOf(state, whole.node)
  const prefixed = isItem(block) ? ofItem(state, block, kind) : ofText(state, block, kind)
  const changes = counted(state, state.changes([gaps(state, block, kind), prefixed]), block)
  dispatch(state.update({ ...blockEdit, changes, selection: { anchor: changes.mapPos(block.to, -1) } }))
}
