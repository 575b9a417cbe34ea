// Links whose address is elsewhere in the note: `[words][label]` or `[label]`, and `[label]: address`.
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { IterMode, type Tree } from '@lezer/common'
import { labelsIn } from '@/lib/markdown/faithful'
import { markdown } from '@/lib/markdown/render'
import { nodeAround } from '../format/blocks'
import type { Canvas, Draw } from './canvas'
import { Rendered } from './rendered'

interface Definitions {
  /** The source of the definitions that the page accepts, by their label. */
  sources: Map<string, string>
  used: Set<string>
}

const { normalizeReference } = markdown.utils
const known = new WeakMap<Tree, Definitions>()

function labelOf(source: string): string | undefined {
  const env: { references?: object } = {}
  markdown.block.parse(source, markdown, env as never, [])
  return Object.keys(env.references ?? {})[0]
}

const sourceAt = (state: EditorState, from: number, to: number) => state.sliceDoc(from, to).replace(/\n[ \t>]*/g, '\n')

function definitionsIn(state: EditorState): Definitions {
  const tree = syntaxTree(state)
  if (known.has(tree)) return known.get(tree)!
  const sources = new Map<string, string>()
  tree.iterate({
    mode: IterMode.IgnoreMounts,
    enter({ name, from, to }) {
      const label = name === 'LinkReference' && labelOf(sourceAt(state, from, to))
      if (label && !sources.has(label)) sources.set(label, sourceAt(state, from, to))
      return /^(?:Document|Blockquote|\w+List|ListItem)$/.test(name)
    },
  })
  known.set(tree, { sources, used: sources.size ? labelsIn(state.doc.toString(), normalizeReference) : new Set() })
  return known.get(tree)!
}

/** The definition of a label, if the note has one. */
export const definitionOf = (state: EditorState, label: string): string | undefined => definitionsIn(state).sources.get(normalizeReference(label))

/** The page hides a definition that a link uses. Here it is small, so that nobody deletes it as an empty line. */
export const definition: Draw = ({ from, to }, canvas) => {
  const label = labelOf(sourceAt(canvas.state, from, to))
  if (!label || !definitionsIn(canvas.state).used.has(label)) return
  canvas.mark(from, to, 'nw-definition')
  return false
}

/** The parser does not know whether `[label]` and `[label][]` are links. */
export function drawReferences(canvas: Canvas): void {
  const { state, start, end } = canvas
  for (const { 0: all, 1: picture, 2: label, index } of state.sliceDoc(start, end).matchAll(/(?<!(?<!\\)\\)(!?)\[(?![ xX]\]|\^)((?:\\.|[^[\]\\]){1,999})\](?:\[\])?/g)) {
    const [from, to] = [start + index, start + index + all.length]
    const open = from + picture!.length + 1
    const source = !nodeAround(state, open, /^(?:Link|Image|LinkReference|Autolink|URL|Formula|\w*Code\w*)$/) && definitionOf(state, label!)
    if (!source) continue
    if (!picture) canvas.mark(from, to, 'nw-link')
    if (canvas.touches(from, to)) continue
    if (picture) canvas.after(to, new Rendered(`${all}\n\n${source}`, 'nw-picture'))
    canvas.hide(from, picture ? to : open)
    canvas.hide(open + label!.length, to)
  }
}
