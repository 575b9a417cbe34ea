import { onMounted, onScopeDispose, type Ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { historyEntry } from './entry'
import { holdPlace } from './hold'
import { type PagePlace, usePlaces } from './store'

/** Restores a page's scroll position and its focused link after Back and Forward. */
export function usePagePlace(pane: Readonly<Ref<HTMLElement | null>>): void {
  const { pages } = usePlaces().saved
  const router = useRouter()
  let entry = ''
  let cancel = () => {}

  function arrive() {
    cancel()
    const place = pages.get(historyEntry())
    // A filter that returns to an earlier value also returns to its address.
    if (place && pane.value && !document.activeElement?.closest('form')) cancel = restore(pane.value, place)
    entry = historyEntry()
  }
  function leave() {
    if (!pane.value) return
    pages.set(entry, { scrollTop: pane.value.scrollTop, link: document.activeElement?.getAttribute('href') })
  }

  onMounted(arrive)
  watch(router.currentRoute, arrive, { flush: 'post' })
  onScopeDispose(router.beforeEach(leave))
  onScopeDispose(() => cancel())
}

/** Retries while the content loads, until the person acts or the result is called. */
function restore(pane: HTMLElement, { scrollTop, link }: PagePlace): () => void {
  const release = holdPlace(pane, align)
  function align() {
    pane.scrollTop = scrollTop
    if (link) pane.querySelector<HTMLElement>(`a[href="${CSS.escape(link)}"]`)?.focus({ preventScroll: true })
    if (pane.scrollTop > scrollTop - 1) release()
  }
  const frame = requestAnimationFrame(align)
  return () => {
    cancelAnimationFrame(frame)
    release()
  }
}
