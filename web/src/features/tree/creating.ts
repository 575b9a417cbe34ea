import { defineStore } from 'pinia'
import { useI18n } from 'vue-i18n'
import type { Note } from '@/api/gen/note'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useNoteCache } from '../cache/cache'
import { useRuntime } from '../runtime'
import { keys } from '../runtime/keys'
import { useRefresh } from '../cache/refresh'
import { useEditing } from '../saving/store'
import { useSession } from '../session/store'
import { useExpanded } from './expanded'
import { useOpening } from './opening'
import { filledIn } from './template'

/** New notes in a tree, from a template, or as a copy. Unlike an empty note at the top, they need the server. */
export const useCreating = defineStore('creating', () => {
  const { notes } = useRuntime()
  const cache = useNoteCache()
  const refresh = useRefresh()
  const editing = useEditing()
  const expanded = useExpanded()
  const session = useSession()
  const notices = useNotices()
  const attempt = useAttempt()
  const open = useOpening()
  const { t, locale } = useI18n({ useScope: 'global' })

  async function show(note: Note): Promise<void> {
    cache.add(note)
    if (note.parentId) expanded.setOpen(note.parentId, true)
    await open(note.id)
  }

  async function contentOf(template?: string) {
    if (!template) return {}
    const date = new Intl.DateTimeFormat(locale.value, { dateStyle: 'long' }).format()
    return { ...filledIn(await notes.read(template), { date, name: session.user?.name ?? '' }), templateId: template }
  }

  /** Creates the last child of a note; without one, a note at the top. */
  const below = (parent?: { id: string }, template?: string) =>
    attempt(async () => show(await notes.create({ ...(await contentOf(template)), parentId: parent?.id })))

  const duplicate = (note: Note, withChildren: boolean) =>
    attempt(async () => {
      await editing.find(note.id)?.flush()
      const title = [...t('tree.copyOf', { title: note.title || t('common.untitled') })].slice(0, 300).join('')
      await show(await notes.duplicate(note.id, { title, below: withChildren }))
      cache.tree.stale() // it follows the original
      if (withChildren) refresh.stale(keys.lists)
      notices.show(t('tree.duplicated'))
    })

  return { below, duplicate }
})
