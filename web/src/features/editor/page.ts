import { type EditorView, runScopeHandlers } from '@codemirror/view'
import { onBeforeUnmount, onMounted } from 'vue'
import { hasCommand } from '@/ui/platform'
import { isNewAddress, nameIn } from '@/lib/markdown/anchors'
import { namesOf, outlineOf } from '@/lib/markdown/headings'
import { showLine } from './editor'
import { openFind } from './find/commands'

/** Goes to the heading that the page's address names. */
export function showHeading(view: EditorView): void {
  const name = nameIn(location.hash)
  if (!isNewAddress() || !name) return
  const headings = outlineOf(view.state.doc.toString())
  const heading = headings[namesOf(headings).indexOf(name)]
  if (heading) showLine(view, heading.line)
}

const otherFields = 'input, textarea, form [contenteditable]'

/**
 * Answers what happens elsewhere on the page: Ctrl/⌘ F finds text in the note, because the browser's
 * own search misses what is not drawn, the keys for undo and redo work, and links to headings lead to them.
 */
export function usePage(editor: () => EditorView | undefined): void {
  function press(event: KeyboardEvent) {
    const view = editor()
    if (!view || !hasCommand(event) || event.altKey || event.defaultPrevented) return
    if (document.querySelector('[role=dialog]')) return
    const key = event.key.toLowerCase()
    if (key === 'f' && !event.shiftKey) {
      event.preventDefault()
      openFind(view)
    } else if ((key === 'z' || key === 'y') && !document.activeElement?.matches(otherFields)) {
      const handled = runScopeHandlers(view, event, 'editor')
      if (!handled) return
      event.preventDefault()
      view.focus()
    }
  }
  function move() {
    const view = editor()
    if (view) showHeading(view)
  }
  onMounted(() => {
    addEventListener('keydown', press)
    addEventListener('hashchange', move)
  })
  onBeforeUnmount(() => {
    removeEventListener('keydown', press)
    removeEventListener('hashchange', move)
  })
}
