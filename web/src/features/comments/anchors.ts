import { onScopeDispose, ref, watch } from 'vue'
import type { Thread } from '@/api/gen/note'
import { soon, useRefresh } from '@/data/cache/refresh'
import type { Anchor, Words } from '@/lib/merging/words'
import { keys } from '@/data/runtime/keys'
import type { EditSession } from '@/data/saving/session'
import { findWords } from './draft'
import { type CommentDraft, newThread } from './store'

interface Followed {
  /** In the server's text of `version`. */
  anchor: Anchor
  version: number
  /** In the person's text; undefined if it is not known. */
  place?: Anchor
  /** The words of a suggestion have changed. */
  outdated?: boolean
  /** The line of an open suggestion when the server last had all edits. */
  line?: string
  isPending?: boolean
}

function followedDraft({ anchor, quote = '' }: Partial<CommentDraft> = {}): Followed | undefined {
  if (!anchor) return undefined
  return { anchor: { from: anchor.from, to: anchor.to, quote, text: quote, exact: !quote }, version: anchor.version }
}

/** Where the words of threads are in the text of a session. Those of a `draft` have the id `newThread`. */
export function useAnchors(
  session: EditSession,
  threads: () => readonly Thread[] | undefined,
  draft: () => CommentDraft | undefined = () => undefined,
) {
  const refresh = useRefresh()
  let all = new Map<string, Followed>()
  let drafted: Followed | undefined
  /** Counts up when words were found, edited, moved or deleted. Their places change with each edit. */
  const news = ref(0)
  const shapeOf = (place?: Anchor) => place && `${place.gone} ${place.to - place.from} ${place.jumps}`

  /** Runs with each letter that somebody types. */
  function follow(): void {
    let changed = false
    let outdated = false
    let touched = false
    for (const one of drafted ? [...all.values(), drafted] : all.values()) {
      const anchor = session.follow(one.anchor, one.version)
      if (anchor) Object.assign(one, { anchor, version: session.version })
      else if (one !== drafted) outdated ||= one.version < session.version
      const place = anchor && session.place(anchor)
      changed ||= shapeOf(place) !== shapeOf(one.place)
      one.place = place
      if (!place?.exact) continue
      const differs = place.gone || session.doc.sliceString(place.from, place.to) !== place.quote
      changed ||= differs !== one.outdated
      one.outdated = differs
      if (!one.isPending || !session.isTextSaved) continue
      // Only the server can say whether its words have grown or were moved.
      const { text } = session.doc.lineAt(Math.min(place.from, session.doc.length))
      touched ||= (one.line ?? text) !== text
      one.line = text
    }
    if (changed) news.value++
    if (outdated && session.id) refresh.stale(keys.threads(session.id))
    else if (touched && session.id) refresh.stale(keys.threads(session.id), soon)
  }

  /** The server does not say where words were that are gone. This page may still know it. */
  function followedOf({ id, quote, anchor, replaces, replacement, accepted, outdated, resolvedAt }: Thread): Followed {
    if (replaces !== undefined) {
      const { from = 0, to = 0, version = session.version } = anchor ?? {}
      return { anchor: { from, to, quote: accepted ? replacement! : replaces, text: '', exact: true, gone: !anchor && (outdated || accepted) }, version, isPending: !accepted && !resolvedAt }
    }
    if (anchor) return { anchor: { from: anchor.from, to: anchor.to, quote, text: anchor.to - anchor.from === quote.length ? quote : '' }, version: anchor.version }
    const known = all.get(id)
    return known?.place ? known : { anchor: { from: 0, to: 0, quote, text: '', gone: true }, version: session.version }
  }

  /** A thread that has not changed keeps what this page knows of its words. */
  const seen = new WeakSet<Thread>()
  watch(
    threads,
    (now = []) => {
      all = new Map(now.filter(({ quote, replacement }) => quote || replacement).map((thread) => [thread.id, (seen.has(thread) && all.get(thread.id)) || followedOf(thread)]))
      for (const thread of now) seen.add(thread)
      follow()
      news.value++
    },
    { immediate: true },
  )
  watch(
    [() => draft()?.id, () => draft()?.anchor?.version],
    () => {
      drafted = followedDraft(draft())
      follow()
      news.value++
    },
    { immediate: true },
  )
  onScopeDispose(session.listen({ changed: follow }))

  return {
    news,
    /** Undefined if the words are gone, if there are none, or if their place is not known yet. */
    placeOf(thread: string): Words | undefined {
      const one = thread === newThread ? drafted : all.get(thread)
      const anchor = one && session.follow(one.anchor, one.version)
      const place = anchor && session.place(anchor)
      // This page does not know the edits since an earlier visit.
      const unfollowed = thread === newThread && !place && draft()
      if (unfollowed) return findWords(session.doc.toString(), unfollowed)
      return place && !place.gone ? { from: place.from, to: place.to } : undefined
    },
    /** Whether a suggestion cannot be accepted, because its words have changed. */
    isOutdated: ({ id, outdated, accepted }: Thread): boolean => !accepted && !!(all.get(id)?.outdated || outdated),
    /** Whether the words of a thread are not in the text any more. */
    isGone: ({ id }: Thread): boolean => all.get(id)?.place?.gone ?? false,
  }
}
