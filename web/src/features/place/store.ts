import { defineStore } from 'pinia'
import { shallowRef, watch } from 'vue'
import { useSession } from '@/data/session/store'
import { LruMap } from './lru'

export interface PagePlace {
  scrollTop: number
  /** The address of the link that had the focus. */
  link?: string | null
}

export interface NotePlace {
  scrollTop: number
  /** A position in `text`, and its distance in pixels from the top of the pane. */
  anchor?: { text: string; position: number; offset: number }
  editorHadFocus: boolean
}

const create = () => ({
  /** By history entry. */
  pages: new LruMap<PagePlace>(200),
  /** By history entry, and by note. Sizes are in characters. */
  notes: new LruMap<NotePlace>(5_000_000),
  /** Snapshots of the editor by note. Sizes are in characters. */
  editors: new LruMap<string>(10_000_000),
})

/**
 * Where the person was in this tab. Signing out replaces `saved`. Read it once, in `setup`: then
 * the values that a component saves while it unmounts are dropped, too.
 */
export const usePlaces = defineStore('places', () => {
  const session = useSession()
  const saved = shallowRef(create())
  watch(() => session.user?.id, () => (saved.value = create()), { flush: 'sync' })
  return { saved }
})
