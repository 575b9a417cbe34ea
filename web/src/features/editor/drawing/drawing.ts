import { syntaxTree } from '@codemirror/language'
import { searchPanelOpen } from '@codemirror/search'
import { Compartment, type Extension, Prec, RangeSet } from '@codemirror/state'
import { Decoration, EditorView, keymap, ViewPlugin, type ViewUpdate } from '@codemirror/view'
import { IterMode } from '@lezer/common'
import { removeHeading } from '../format/lines'
import { lineEnd } from '../lineEnd'
import { lineBelow } from '../table/below'
import { guard, rowEnds } from '../table/guard'
import { tableKeys } from '../table/keys'
import { Canvas, type Draw, type Drawing, moved } from './canvas'
import { drawFootnotes } from './footnotes'
import { formula } from './formula'
import { links } from './links'
import { lists } from './lists'
import { marks } from './marks'
import { definition, drawReferences } from './references'
import { tables } from './tables'
import { theme } from './theme'
import { hold, wholeDrawings } from './whole'

const draws: Record<string, Draw> = { ...marks, ...links, ...lists, ...tables, Formula: formula, LinkReference: definition }

/**
 * Draws the visible part of a note as it will be read, except where the selection is. It draws over the
 * text and keeps no model of the page, so what people see while they write cannot change the text.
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
      view.dom.ownerDocument.addEventListener('mouseup', this.release)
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
      this.view.dom.ownerDocument.removeEventListener('mouseup', this.release)
    }
  },
  {
    provide(self) {
      const part = (name: 'inner' | 'outer' | 'skipped') => (view: EditorView) => view.plugin(self)?.drawing[name] ?? Decoration.none
      return [EditorView.decorations.of(part('inner')), EditorView.outerDecorations.of(part('outer')), EditorView.atomicRanges.of(part('skipped')), EditorView.blockWrappers.of((view) => view.plugin(self)?.drawing.groups ?? RangeSet.empty)]
    },
    eventObservers: {
      mousedown({ button }) {
        if (button === 0) this.press()
      },
    },
  },
)

/**
 * Whether somebody only goes on with words. That begins and ends nothing that is drawn, so the drawing can
 * stay: most keys need no new one.
 */
function continuesWords({ docChanged, viewportChanged, focusChanged, changes, startState, state }: ViewUpdate): boolean {
  let isSo = docChanged && !viewportChanged && !focusChanged
  changes.iterChanges((fromA, toA, from, to) => {
    const before = startState.sliceDoc(Math.max(0, fromA - 2), fromA)
    isSo &&= fromA === toA && /[\p{L}\p{N}] ?$/u.test(before) && /^[\p{L}\p{N} ]+[\p{L}\p{N}\s]?$/u.test(state.sliceDoc(from, to + 1))
    isSo &&= !/[\d-]\d$/.test(before) // it may complete or break a date
  })
  return isSo
}

function draw(view: EditorView): Drawing {
  const { from, to } = view.viewport
  const isWriting = view.hasFocus || searchPanelOpen(view.state)
  const canvas = new Canvas(view.state, isWriting ? view.state.selection.ranges : [], from, to)
  syntaxTree(view.state).iterate({
    from,
    to,
    mode: IterMode.IgnoreMounts,
    enter(node) {
      if (draws[node.name]?.(node, canvas) === false) return false
      canvas.parents.push({ from: node.from, to: node.to })
      return true
    },
    leave: () => void canvas.parents.pop(),
  })
  drawFootnotes(canvas)
  drawReferences(canvas)
  return canvas.finish()
}

const headingKeys = Prec.high(keymap.of([{ key: 'Backspace', run: removeHeading }]))

export const drawing: Extension = [plugin, wholeDrawings, theme, headingKeys, tableKeys, guard, rowEnds, lineBelow, lineEnd]

/** Holds the drawing, so that it can be switched off. */
export const drawn = new Compartment()
