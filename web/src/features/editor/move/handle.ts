// Where the handle of a block is: beside the line under the mouse, or else beside the cursor.
import type { Extension } from '@codemirror/state'
import { EditorView, keymap, ViewPlugin } from '@codemirror/view'
import { ref, shallowRef } from 'vue'
import { blockAt } from './block'
import { moveKeys } from './commands'
import { indentOf, lineAtHeight } from './drag'
import { grabbing } from './grab'

/** `top` is the middle of the block's first line, and `left` its indentation, in pixels from the editor's corner. */
interface Place {
  view: EditorView
  position: number
  top: number
  left: number
}

/** `extension` decides where the handle is, and BlockHandle.vue draws it. */
export function createHandle() {
  const place = shallowRef<Place>()
  /** Counts how often the keyboard has asked for the menu. */
  const asked = ref(0)
  let pointerY: number | undefined

  function measure(view: EditorView): Place | undefined {
    const cursor = view.hasFocus ? view.state.selection.main.head : place.value?.position
    const position = pointerY === undefined ? cursor : lineAtHeight(view, pointerY)
    const block = position !== undefined && position <= view.state.doc.length && blockAt(view.state, position)
    if (!block) return undefined
    const line = view.lineBlockAt(block.from)
    const text = /Heading/.test(block.node.name) ? view.coordsAtPos(line.to, -1) : null
    const isOneRow = text && line.height < 2.5 * view.defaultLineHeight
    const top = isOneRow ? (text.top + text.bottom) / 2 - view.documentTop : line.top + view.defaultLineHeight / 2
    return { view, position: block.from, top, left: indentOf(view, block) }
  }

  const refresh = (view: EditorView) =>
    view.requestMeasure({ key: place, read: measure, write: (measured) => (place.value = measured) })

  function openMenu(view: EditorView): boolean {
    pointerY = undefined
    place.value = measure(view)
    asked.value++
    return true
  }

  const extension: Extension = [
    grabbing,
    keymap.of([...moveKeys, { key: 'Mod-/', run: openMenu }]),
    ViewPlugin.define((view) => ({
      update({ docChanged, selectionSet, geometryChanged, focusChanged }) {
        // The geometry changes while the editor measures, which has only a few rounds for a jump.
        if (docChanged || selectionSet || geometryChanged || focusChanged) queueMicrotask(() => refresh(view))
      },
    })),
    EditorView.domEventObservers({
      pointermove(event, view) {
        if (event.pointerType === 'touch' || event.buttons) return
        pointerY = event.clientY
        refresh(view)
      },
      keydown: () => void (pointerY = undefined),
    }),
  ]
  return { extension, place, asked }
}

export type Handle = ReturnType<typeof createHandle>
