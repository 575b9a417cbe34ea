// Dragging a block by mouse, pen or finger.
import type { EditorView } from '@codemirror/view'
import { type Ref, ref } from 'vue'
import { type Block, blockAt, isItem, wholeTree } from './block'
import { allowedTarget, type Target } from './changes'
import { moveBlock } from './commands'
import { grab, grabbed } from './grab'

/** Pixels. A shorter way is a click. */
const threshold = 4
/** Pixels from the pane's edge within which it scrolls. */
const edge = 56

/** The line that shows where a block will land, in pixels from the editor's corner. */
export interface DropLine {
  top: number
  left: number
}

/** The start of the line at a height in the window. A table is one block for the editor. */
export const lineAtHeight = (view: EditorView, y: number): number => view.lineBlockAtHeight(y - view.documentTop).from

/** How far a block is indented, in pixels. */
export function indentOf(view: EditorView, block: Block): number {
  let depth = 0
  for (let node = block.node.parent; node; node = node.parent) depth += Number(node.name === 'ListItem')
  return isItem(block) ? depth * 1.5 * parseFloat(getComputedStyle(view.contentDOM).fontSize) : 0
}

function targetAt(view: EditorView, moved: Block, y: number): Target | undefined {
  const { state } = view
  const tree = wholeTree(state)
  const line = state.doc.lineAt(lineAtHeight(view, y))
  let block = blockAt(state, line.from, tree)
  for (let above = line.number - 1; !block && above >= 1; above--)
    block = blockAt(state, state.doc.line(above).from, tree)
  if (!block) return undefined
  const middle = (view.lineBlockAt(block.from).top + view.lineBlockAt(block.to).bottom) / 2
  return allowedTarget(state, moved, { block, after: y - view.documentTop > middle })
}

function dropLineOf(view: EditorView, { block, after }: Target): DropLine {
  const top = after ? view.lineBlockAt(block.to).bottom : view.lineBlockAt(block.from).top
  return { top, left: indentOf(view, block) }
}

function scrollNear(view: EditorView, y: number): void {
  const pane = view.dom.closest('.scroll')
  if (!pane) return
  const { top, bottom } = pane.getBoundingClientRect()
  pane.scrollTop += (Math.max(0, y - bottom + edge) - Math.max(0, top + edge - y)) / 3
}

/**
 * `begin` follows the pointer that went down on the handle of the held block. The move is computed at the
 * drop, from the text as it is then. `clicked` is called if the pointer did not move.
 */
export function useDrag(clicked: () => void): {
  dropLine: Ref<DropLine | undefined>
  begin(view: EditorView, down: PointerEvent): void
} {
  const dropLine = ref<DropLine>()

  function begin(view: EditorView, down: PointerEvent): void {
    const listeners = new AbortController()
    let y = down.clientY
    let isDragging = false

    function follow() {
      if (listeners.signal.aborted) return
      requestAnimationFrame(follow)
      const block = isDragging && grabbed(view.state)
      if (!block) return
      scrollNear(view, y)
      const target = targetAt(view, block, y)
      dropLine.value = target && dropLineOf(view, target)
    }
    function end() {
      listeners.abort()
      dropLine.value = undefined
    }
    function cancel() {
      end()
      view.dispatch({ effects: grab.of(null) })
    }
    function drop(event: PointerEvent) {
      if (!isDragging) {
        end()
        return clicked()
      }
      const block = grabbed(view.state)
      const target = block && targetAt(view, block, event.clientY)
      cancel()
      if (target) moveBlock(view, block, target)
      if (event.pointerType !== 'touch') view.focus()
    }
    function track(event: PointerEvent) {
      y = event.clientY
      isDragging ||= Math.abs(y - down.clientY) > threshold
    }

    const options = { signal: listeners.signal, capture: true }
    addEventListener('pointermove', track, options)
    addEventListener('pointerup', drop, options)
    addEventListener('pointercancel', cancel, options)
    addEventListener('keydown', (event) => event.key === 'Escape' && cancel(), options)
    follow()
  }

  return { dropLine, begin }
}
