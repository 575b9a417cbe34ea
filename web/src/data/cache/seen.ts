import { defineStore } from 'pinia'
import { ref, watch } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { useSession } from '../session/store'

interface Seen {
  /** Changes before this time count as seen. */
  since: string
  versions: Record<string, number>
}

const limit = 500

/** The notes that are new or changed since this person last opened them on this device. */
export const useSeen = defineStore('seen', () => {
  const session = useSession()
  const seen = ref<Seen>({ since: '', versions: {} })
  const key = () => `nw-seen-${session.user?.id ?? ''}`

  watch(() => session.user?.id, (id) => id && (seen.value = read(key())), { immediate: true })

  /** The open note and its version while the tab is hidden. */
  let unseen: [string, number] | undefined
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden && unseen) markSeen(...unseen)
  })

  function markSeen(id: string, version: number): void {
    unseen = document.hidden ? [id, version] : undefined
    if (unseen) return
    if ((seen.value.versions[id] ?? 0) >= version) return
    keep(id, version)
  }

  /** Marks a note as unread: it was just shared with this person. */
  const neverSeen = (id: string) => keep(id, 0)

  function keep(id: string, version: number): void {
    seen.value = read(key()) // other tabs write there, too
    const others = Object.entries(seen.value.versions).filter(([other]) => other !== id)
    seen.value.versions = Object.fromEntries([...others.slice(1 - limit), [id, version]])
    localStorage.setItem(key(), JSON.stringify(seen.value))
  }

  function isNew(item: NoteItem): boolean {
    if (item.updatedBy.id === session.user?.id && !item.updatedBy.assistant) return false
    const version = seen.value.versions[item.id]
    return version === undefined ? item.updatedAt > seen.value.since : item.version > version
  }

  return { markSeen, neverSeen, isNew }
})

function read(key: string): Seen {
  try {
    const saved = JSON.parse(localStorage.getItem(key) ?? '') as Seen
    if (typeof saved.since === 'string' && typeof saved.versions === 'object') return saved
  } catch {
    // Nothing stored, or not readable.
  }
  const fresh = { since: new Date().toISOString(), versions: {} }
  localStorage.setItem(key, JSON.stringify(fresh))
  return fresh
}
