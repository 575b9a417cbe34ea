import { nextTick, onBeforeUnmount, type Ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { changes, moved } from '@/lib/merging/diff'
import type { EditSession } from '@/data/saving/session'
import { historyEntry } from './entry'
import { holdPlace } from './hold'
import { type NotePlace, usePlaces } from './store'

/** The editor or the reader. Positions count in the Markdown; heights are pixels in the window. */
export interface TextView {
  /** The first position below a height. Undefined if the whole text is below it. */
  positionAt(height: number): number | undefined
  heightOf(position: number): number | undefined
  /** Draws the text around a position, for a view that draws only a part. May scroll. */
  drawAt?(position: number): void
  focus?(): void
}

interface NotePlaceOptions {
  session: EditSession
  pane: Readonly<Ref<HTMLElement | null>>
  view: () => TextView | null
  writing: Readonly<Ref<boolean>>
}

/** The size of a place without its text, in characters. */
const overhead = 200

/** Keeps the same words on the screen between Read and Write, and when the person returns to a note. */
export function useNotePlace({ session, pane, view, writing }: NotePlaceOptions): void {
  const { notes } = usePlaces().saved
  const route = useRoute()
  let entry = historyEntry()
  /** The place to restore when the view has loaded. A link to a passage overrides the last visit. */
  let pending = notes.get(entry) ?? (route.hash ? undefined : notes.get(session.id ?? session.key))

  function measure(): NotePlace {
    if (pending) return pending
    const top = pane.value!.getBoundingClientRect().top
    const position = view()?.positionAt(top)
    const editorHadFocus = !!document.activeElement?.matches('.editor .cm-editor :not(.nw-view, .nw-view *)')
    const place = { scrollTop: pane.value!.scrollTop, editorHadFocus }
    if (position === undefined) return place
    const offset = (view()?.heightOf(position) ?? top) - top
    return { ...place, anchor: { text: session.mine.body, position, offset } }
  }

  function save() {
    const place = measure()
    const size = overhead + (place.anchor?.text.length ?? 0)
    notes.set(entry, place, size)
    notes.set(session.id ?? session.key, { ...place, editorHadFocus: false }, size)
  }

  type Anchor = NonNullable<NotePlace['anchor']>
  const positionOf = (anchor: Anchor) => moved(anchor.position, changes(anchor.text, session.mine.body))

  function align(anchor: Anchor) {
    if (!pane.value) return
    const wanted = pane.value.getBoundingClientRect().top + anchor.offset
    pane.value.scrollTop += (view()?.heightOf(positionOf(anchor)) ?? wanted) - wanted
  }

  let release = () => {}
  function restore({ scrollTop, anchor, editorHadFocus }: NotePlace) {
    if (!pane.value) return
    pane.value.scrollTop = scrollTop
    if (anchor) {
      view()?.drawAt?.(positionOf(anchor))
      align(anchor)
      release = holdPlace(pane.value, () => align(anchor))
    }
    if (editorHadFocus) view()?.focus?.()
  }

  /** The views scroll to the heading or line in the address. After Back, the saved place overrides that. */
  function overrideHash(place: NotePlace | undefined) {
    if (place) requestAnimationFrame(() => restore(place))
  }

  watch(writing, () => (pending = measure()))
  watch(view, async (loaded) => {
    if (!loaded) return
    await nextTick() // a view has its ref before it is mounted
    if (pending) restore(pending)
    if (route.hash) overrideHash(pending)
    pending = undefined
  })
  watch(() => route.fullPath, () => {
    if (route.params.id !== session.id) return // the pane is about to unmount
    release()
    save()
    entry = historyEntry()
  })

  const onHashChange = () => overrideHash(notes.get(historyEntry()))
  addEventListener('hashchange', onHashChange)
  onBeforeUnmount(() => {
    removeEventListener('hashchange', onHashChange)
    release()
    save()
  })
}
