import type { EditorState } from '@codemirror/state'
import { EditorView, type TooltipView } from '@codemirror/view'
import { type Ref, shallowRef } from 'vue'

/** Where a Vue component draws a part of the editor. */
export interface Host {
  element: HTMLElement
  editor: EditorView
  state: EditorState
}

/** Safari gives a clicked button or link no focus. The editor would lose it, and hide them before the click. */
function keepFocus(event: MouseEvent): void {
  if (!(event.target as Element).closest('input, textarea, select')) event.preventDefault()
}

/** A tooltip whose content is a Vue component. `host` is undefined while it is closed. */
export function hostedTooltip(): { host: Ref<Host | undefined>; create(view: EditorView): TooltipView } {
  const host = shallowRef<Host>()
  return {
    host,
    create(editor) {
      const element = document.createElement('div')
      element.className = 'nw-floating'
      element.onmousedown = keepFocus
      return {
        dom: element,
        mount: () => (host.value = { element, editor, state: editor.state }),
        update: ({ state }) => (host.value = { element, editor, state }),
        destroy: () => {
          if (host.value?.element === element) host.value = undefined
        },
      }
    },
  }
}

export const floatingTheme = EditorView.theme({
  '& .cm-tooltip.nw-floating': { border: 'none', backgroundColor: 'transparent', zIndex: '25' },
  // While somebody selects text, buttons would be in the way.
  '&:has(.cm-content:active) .nw-floating': { visibility: 'hidden' },
  // Whoever works elsewhere on the page needs no buttons here.
  '&:not(:focus-within) .nw-floating': { display: 'none' },
})
