import type { QueryClient } from '@tanstack/vue-query'
import { watch } from 'vue'
import type { Router } from 'vue-router'
import { useNoteReader } from '@/data/cache/queries'
import { keys } from '@/data/runtime/keys'
import { loadSession, useEditing } from '@/data/saving/store'
import { loadEditor } from './parts'

/** Milliseconds after which the page shows without the note. */
const timeout = 500

/**
 * If the app starts at a note, loads the note, the drafts and the editor before the page. They then
 * show in its first frame, and do not wait behind the sidebar's requests. The page retries whatever
 * fails here.
 */
export function preloadFirstNote(router: Router, client: QueryClient): void {
  if (router.options.history.location.startsWith('/n/')) loadEditor().catch(() => undefined)
  const stop = router.beforeResolve(async ({ name, params }) => {
    stop()
    const id = String(params.id)
    if (name !== 'note' || id.length !== 36) return // notes that were never sent have shorter ids
    const read = useNoteReader()
    const note = client.prefetchQuery({ queryKey: keys.note(id), queryFn: ({ signal }) => read(id, { signal }) })
    const editing = useEditing()
    const drafts = new Promise((resolve) => watch(() => editing.adopted, resolve, { once: true }))
    const loaded = Promise.allSettled([note, drafts, loadSession(), loadEditor()])
    await Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, timeout))])
  })
}
