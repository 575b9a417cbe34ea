import { syntaxTree } from '@codemirror/language'
import { searchPanelOpen } from '@codemirror/search'
import { type ChangeSet, type EditorState, type Extension, type Range, StateEffect, StateField, type Text } from '@codemirror/state'
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { twinsAt, viewLanguage } from '@/lib/markdown/view'
import type { DrawWhole } from './canvas'
import { diagram } from './diagram'
import { longFormula } from './formula'
import { noteView, ViewWidget } from './view'

const draws: Record<string, DrawWhole> = {
  FencedCode: (node, state) => diagram(node, state) ?? noteView(node, state),
  Formula: longFormula,
}

/**
 * Each such node has one of these signs in it. Looking for them in the lines that change is quicker than a
 * walk through the syntax tree.
 */
const sign = new RegExp(String.raw`mermaid|\$\$|\b${viewLanguage}\b`, 'g')

const signsIn = (doc: Text, from: number, to: number) => [...doc.sliceString(from, to).matchAll(sign)].map(({ index }) => from + index)

/** The places of the signs after a change. */
function signsAfter(changes: ChangeSet, before: readonly number[], doc: Text): number[] {
  let signs = before.map((at) => changes.mapPos(at))
  changes.iterChangedRanges((_fromA, _toA, from, to) => {
    const [start, end] = [doc.lineAt(from).from, doc.lineAt(to).to]
    signs = [...signs.filter((at) => at < start || at > end), ...signsIn(doc, start, end)]
  })
  return signs
}

/** While a mouse button is pressed, nothing moves. */
export const hold = StateEffect.define<boolean>()
const focus = StateEffect.define<boolean>()

interface Wholes {
  signs: readonly number[]
  all: Range<Decoration>[]
  isHeld: boolean
  hasFocus: boolean
  /** The views, and the others that the selection does not touch. */
  drawn: DecorationSet
}

/**
 * Drawings that stand for several lines. They change the height of the text, so CodeMirror has to know
 * them before it decides what is visible; everything else is drawn on a `Canvas`.
 */
const wholes = StateField.define<Wholes>({
  create(state) {
    const signs = signsIn(state.doc, 0, state.doc.length)
    return shown({ signs, all: find(state, signs), isHeld: false, hasFocus: false }, state)
  },
  update(value, tr) {
    const { startState, state } = tr
    let { signs, all, isHeld, hasFocus } = value
    for (const effect of tr.effects) {
      if (effect.is(hold)) isHeld = effect.value
      if (effect.is(focus)) hasFocus = effect.value
    }
    if (tr.docChanged) signs = signsAfter(tr.changes, signs, state.doc)
    const isNew = tr.docChanged || syntaxTree(startState) !== syntaxTree(state)
    if (isNew) all = find(state, signs)
    const next = { signs, all, isHeld, hasFocus }
    return (isHeld && !isNew) || (!all.length && !value.all.length) ? { ...next, drawn: value.drawn } : shown(next, state)
  },
  provide: (field) => EditorView.decorations.from(field, ({ drawn }) => drawn),
})

function find(state: EditorState, signs: readonly number[]): Range<Decoration>[] {
  const found = new Map<number, Range<Decoration>>()
  for (const at of signs) {
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, 1); node; node = node.parent) {
      const widget = found.has(node.from) ? undefined : draws[node.name]?.(node, state)
      if (widget) found.set(node.from, Decoration.replace({ widget }).range(node.from, node.to))
    }
  }
  const all = [...found.values()].sort((a, b) => a.from - b.from)
  const views = all.map(({ value }): unknown => value.spec.widget).filter((widget) => widget instanceof ViewWidget)
  const settings = views.map(({ source }) => source)
  for (const [at, view] of views.entries()) view.twins = twinsAt(settings, at)
  return all
}

function shown(wholes: Omit<Wholes, 'drawn'>, state: EditorState): Wholes {
  const selected = wholes.hasFocus || searchPanelOpen(state) ? state.selection.ranges : []
  const isOpen = ({ from, to }: Range<Decoration>) => selected.some((range) => range.from <= to && range.to >= from)
  const drawn = wholes.all.filter((one) => one.value.spec.widget instanceof ViewWidget || !isOpen(one))
  const lines = drawn.map(({ from }) => Decoration.line({ class: 'nw-whole' }).range(state.doc.lineAt(from).from))
  return { ...wholes, drawn: Decoration.set([...drawn, ...lines], true) }
}

/** Whether a node that begins here is drawn as a whole. */
export function isWhole(state: EditorState, from: number): boolean {
  let found = false
  state.field(wholes, false)?.drawn.between(from, from, (start, end) => void (found ||= start === from && end > start))
  return found
}

export const wholeDrawings: Extension = [wholes, EditorView.focusChangeEffect.of((_, hasFocus) => focus.of(hasFocus))]
