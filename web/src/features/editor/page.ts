import { openSearchPanel } from '@codemirror/search'
import type { EditorView } from '@codemirror/view'
import { onBeforeUnmount, onMounted } from 'vue'
import { hasCommand } from '@/ui/platform'
import { isNewAddress, nameIn } from '@/lib/markdown/anchors'
import { namesOf, outlineOf } from '@/lib/markdown/headings'
import { showLine } from './editor'

/** Goes to the heading that the page's address names. */
export function showHeading(view: EditorView): void {
  const name = nameIn(location.hash)
  if (!isNewAddress() || !name) return
  const headings = outlineOf(view.state.doc.toString())
  const heading = headings[namesOf(headings).indexOf(name)]
  if (heading) showLine(view, heading.line)
}

/**
 * Answers what happens elsewhere on the page: Ctrl/⌘ F finds text in the note, because the browser's
 * own search misses what is not drawn, and links to headings lead to them.
 */
export function usePage(editor: () => EditorView | undefined): void {
  function press(event: KeyboardEvent) {
    const view = editor()
    const isFind = event.key.toLowerCase() === 'f' && hasCommand(event) && !event.shiftKey && !event.altKey
    if (!view || !isFind || event.defaultPrevented || document.querySelector('[role=dialog]')) return
    event.preventDefault()
    openSearchPanel(view)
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
