import { searchPanelOpen } from '@codemirror/search'
import { type Extension, RangeSet } from '@codemirror/state'
import { Decoration, EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { IterMode } from '@lezer/common'
import { treeUpTo } from '../marks/blocks'
import { Canvas, type Draw, type Drawing, moved } from './canvas'
import { formula } from './formula'
import { links } from './links'
import { drawMarks } from './marks'
import { pictureSelection } from './picture'
import { nestedQuote } from './quotes'
import { definition, drawReferences } from './references'
import { tables } from './tables'
import { theme } from './theme'
import { hold, wholeDrawings } from './whole'

const foldTitle: Draw = ({ from, to }, canvas) => canvas.mark(from, to, 'nw-fold-title')

const draws: Record<string, Draw> = {
  ...links,
  ...tables,
  Blockquote: nestedQuote,
  Formula: formula,
  LinkReference: definition,
  FoldTitle: foldTitle,
}

/** Dragging text cancels the pointer. */
const releases = ['pointerup', 'pointercancel']

/**
 * Draws the visible part of a note as it will be read. Only formulas, diagrams and addresses open at
 * the selection. It draws over the text and keeps no model of the page, so it cannot change the text.
 */
const plugin = ViewPlugin.fromClass(
  class {
    drawing: Drawing
    /** While a mouse button is pressed, nothing moves, so that people select what they see. */
    private pressed = false
    private readonly release = () => {
      if (!this.pressed) return
      this.pressed = false
      this.view.dispatch({ effects: hold.of(false) })
    }

    constructor(private readonly view: EditorView) {
      this.drawing = draw(view)
      for (const type of releases) view.dom.ownerDocument.addEventListener(type, this.release)
    }
    press(): void {
      this.pressed = true
      this.view.dispatch({ effects: hold.of(true) })
    }
    update(update: ViewUpdate) {
      const { docChanged, viewportChanged, view, changes } = update
      if (continuesWords(update)) this.drawing = moved(this.drawing, changes)
      else if (!this.pressed || docChanged || viewportChanged) this.drawing = draw(view)
    }
    destroy() {
      for (const type of releases) this.view.dom.ownerDocument.removeEventListener(type, this.release)
    }
  },
  {
    provide(self) {
      const part = (name: 'inner' | 'outer' | 'skipped') => (view: EditorView) =>
        view.plugin(self)?.drawing[name] ?? Decoration.none
      return [
        EditorView.decorations.of(part('inner')),
        EditorView.outerDecorations.of(part('outer')),
        EditorView.atomicRanges.of(part('skipped')),
        EditorView.blockWrappers.of((view) => view.plugin(self)?.drawing.groups ?? RangeSet.empty),
      ]
    },
    eventObservers: {
      // Not for a tap: an update before CodeMirror has read it would put the cursor back.
      pointerdown({ button, pointerType }) {
        if (button === 0 && pointerType === 'mouse') this.press()
      },
    },
  },
)

/**
 * Whether somebody only goes on with words. That begins and ends nothing that is drawn, so the drawing can
 * stay: most keys need no new one.
 */
function continuesWords({
  docChanged,
  viewportChanged,
  focusChanged,
  changes,
  startState,
  state,
}: ViewUpdate): boolean {
  let isSo = docChanged && !viewportChanged && !focusChanged
  changes.iterChanges((fromA, toA, from, to) => {
    const before = startState.sliceDoc(Math.max(0, fromA - 2), fromA)
    isSo &&=
      fromA === toA &&
      /[\p{L}\p{N}] ?$/u.test(before) &&
      /^[\p{L}\p{N} ]+[\p{L}\p{N}\s]?$/u.test(state.sliceDoc(from, to + 1))
    isSo &&= !/[\d-]\d$/.test(before) // it may complete or break a date
  })
  return isSo
}

function draw(view: EditorView): Drawing {
  const { from, to } = view.viewport
  const tree = treeUpTo(view.state, to) // on a busy machine, the state's own tree may end earlier
  const isWriting = view.hasFocus || searchPanelOpen(view.state)
  const selected = isWriting ? view.state.selection.ranges : []
  const canvas = new Canvas(view.state, selected, from, to, view.visibleRanges)
  tree.iterate({ from, to, mode: IterMode.IgnoreMounts, enter: (node) => draws[node.name]?.(node, canvas) })
  drawMarks(canvas)
  drawReferences(canvas)
  return canvas.finish()
}

export const drawing: Extension = [plugin, wholeDrawings, pictureSelection, theme]
