import { onScopeDispose, ref, watch } from 'vue'
import type { TextRange, Thread } from '@/api/gen/note'
import type { EditSession } from '../saving/session'
import { useRefresh } from '../cache/refresh'
import { keys } from '../runtime/keys'
import type { Words } from '../merging/client'

interface Anchor {
  words: TextRange & Words
  quote: string
  /** Whether the words are in the text, when somebody last looked; undefined if it is not known. */
  here?: boolean
  length?: number
}

/** Where the words of threads are in the text of a session. */
export function useAnchors(session: EditSession, threads: () => readonly Thread[] | undefined) {
  const refresh = useRefresh()
  let anchors = new Map<string, Anchor>()
  /** Counts up when words were found, edited, deleted or restored. Their places change with each edit. */
  const news = ref(0)

  /** Runs with each letter that somebody types. */
  function follow(): void {
    let changed = false
    let outdated = false
    for (const anchor of anchors.values()) {
      if (anchor.words.version !== session.version) {
        const now = session.follow(anchor.words)
        if (now) anchor.words = now
        else outdated ||= anchor.words.version < session.version
      }
      const place = placeOf(anchor)
      const here = place && !place.gone
      // The words are back, for example because a deletion was undone.
      if (here && anchor.words.gone && session.isTextSaved) anchor.words = { ...place, version: session.version }
      const length = place && place.to - place.from
      changed ||= here !== anchor.here || (here === true && length !== anchor.length)
      Object.assign(anchor, { here, length })
    }
    if (changed) news.value++
    if (outdated && session.id) refresh.stale(keys.threads(session.id))
  }

  function placeOf({ words, quote }: Anchor): Words | undefined {
    if (words.version !== session.version) return undefined
    const place = session.place(words)
    const at = place.gone ? session.doc.sliceString(place.from, place.to).indexOf(quote) : -1
    return at < 0 ? place : { from: place.from + at, to: place.from + at + quote.length }
  }

  watch(
    threads,
    (all = []) => {
      anchors = new Map(all.flatMap(({ id, quote, anchor }) => (anchor ? [[id, { words: anchor, quote }]] : [])))
      follow()
      news.value++
    },
    { immediate: true },
  )
  onScopeDispose(session.listen({ changed: follow }))

  return {
    news,
    /** Undefined if the words are gone, if there are none, or if their place is not known yet. */
    placeOf: (thread: string): Words | undefined => {
      const anchor = anchors.get(thread)
      const place = anchor && placeOf(anchor)
      return place?.gone ? undefined : place
    },
    /** Whether the words of a thread are not in the text any more. */
    isGone: ({ id, quote }: Thread): boolean => quote !== '' && (anchors.get(id)?.here ?? anchors.has(id)) === false,
  }
}
