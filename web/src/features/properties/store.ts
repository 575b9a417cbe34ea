import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import { ApiError } from '@/api/problem'
import { propertiesApi } from '@/api/properties'
import { t } from '@/i18n'
import { explain } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import { labelOf, textsOf, type Value, valueIn } from '@/lib/properties/value'
import { useRefresh } from '@/data/cache/refresh'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useEditing } from '@/data/saving/store'

export interface Change {
  noteId: string
  name: string
  /** Undefined removes the property. */
  value: Value | undefined
  /** What the person saw. */
  previous: Value | undefined
}

/** A change that is shown until the note's data has its version. */
interface Recent extends Omit<Change, 'previous'> {
  version: number
}

/** How many changes are remembered. Their data arrives within seconds. */
const maxRecent = 100

/** Sets properties on the server, and shows them at once. */
export const useProperties = defineStore('properties', () => {
  const api = propertiesApi(useRuntime().send)
  const refresh = useRefresh()
  const editing = useEditing()
  const notices = useNotices()
  const recent = shallowRef<Recent[]>([])
  /** A change may name the value of the one before it. */
  let queue: Promise<unknown> = Promise.resolve()

  /** The changes that a version of a note does not have yet, the oldest first. */
  const changesAfter = (noteId: string, version: number): Recent[] =>
    recent.value.filter((one) => one.noteId === noteId && one.version > version)

  function remember(change: Recent): void {
    recent.value = [...recent.value.slice(-maxRecent), change]
  }

  /** If the server cannot be reached, `later` takes the change. Other failures get a notice. */
  async function set(change: Change, later?: () => void): Promise<void> {
    const { noteId, name, value, previous } = change
    const shown = { noteId, name, value, version: Infinity }
    remember(shown)
    const saving = queue.then(() => api.set(noteId, { name, value, previous, remove: value === undefined }))
    queue = saving.catch(() => undefined)
    try {
      const { version } = await saving
      recent.value = recent.value.map((one) => (one === shown ? { ...one, version } : one))
      if ((editing.find(noteId)?.version ?? version) < version) editing.outdated(noteId)
    } catch (err) {
      recent.value = recent.value.filter((one) => one !== shown)
      if (!(err instanceof ApiError)) throw err
      if (later && (err.status === 0 || err.status >= 500)) later()
      else report(change, err)
    }
    refresh.stale(keys.rows)
  }

  /** The notice stays, and has the value, so that nothing typed is lost. */
  function report(change: Change, err: ApiError): void {
    const value = textsOf(change.value).map(labelOf).join(', ') || t('properties.empty')
    const words = { name: change.name, value }
    if (err.code === 'property-changed') {
      notices.fail(t('properties.changed', words), { label: t('properties.setAnyway'), run: () => setAnyway(change) })
    } else {
      const text = `${t('properties.unsaved', words)} ${explain(err).text}`
      notices.fail(text, { label: t('common.retry'), run: () => set(change) })
    }
  }

  async function setAnyway(change: Change): Promise<void> {
    const present = await api.read(change.noteId).catch(() => undefined) // `set` then says why
    await set(present ? { ...change, previous: valueIn(present.properties, change.name) } : change)
  }

  return { api, changesAfter, remember, set }
})
