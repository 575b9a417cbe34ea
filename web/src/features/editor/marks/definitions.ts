// Links whose address is elsewhere in the note: `[words][label]` or `[label]`, and `[label]: address`.
import { syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { IterMode, type SyntaxNode, type Tree } from '@lezer/common'
import { labelsIn } from '@/lib/markdown/faithful'
import { markdown } from '@/lib/markdown/render'
import type { Span } from './span'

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
export const definitionOf = (state: EditorState, label: string): string | undefined =>
  definitionsIn(state).sources.get(normalizeReference(label))

/** The definition that a link or picture needs: empty if it has an address, undefined if the note lacks it. */
export function definitionFor(state: EditorState, link: SyntaxNode): string | undefined {
  const label = link.getChild('LinkLabel')
  return label ? definitionOf(state, state.sliceDoc(label.from + 1, label.to - 1)) : ''
}

/** Whether a link uses the definition in this span. */
export function isUsed(state: EditorState, { from, to }: Span): boolean {
  const label = labelOf(sourceAt(state, from, to))
  return !!label && definitionsIn(state).used.has(label)
}
