import { useQueryClient } from '@tanstack/vue-query'
import { useRouter } from 'vue-router'
import type { Note, NoteItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { copyText } from '@/ui/clipboard'
import { useNotices } from '@/ui/notices'
import { useEditing } from '@/data/saving/store'
import { entryOf, useNoteCache } from '@/data/cache/cache'
import { keys } from '@/data/runtime/keys'
import { useCurrentList } from '@/data/cache/currentList'
import { useRuntime } from '@/data/runtime'
import { useBulk } from './bulk'
import { boardAddress } from '../layout/board'

type Trashable = Pick<Note, 'id' | 'parentId' | 'hasChildren' | 'title' | 'owner'>

/** Actions on a whole note. Each shows a message when it is done. */
export function useNoteActions() {
  const { notes } = useRuntime()
  const client = useQueryClient()
  const cache = useNoteCache()
  const editing = useEditing()
  const notices = useNotices()
  const currentList = useCurrentList()
  const router = useRouter()
  const attempt = useAttempt()
  const bulk = useBulk()

  async function pin(note: Note, pinned: boolean): Promise<void> {
    if (await attempt(() => notes.pin(note.id, pinned))) cache.mark(note.id, { pinned })
  }

  async function archive(note: Note, archived: boolean): Promise<void> {
    if (!(await attempt(() => notes.archive(note.id, archived)))) return
    cache.mark(note.id, { archived })
    notices.show(t(archived ? 'note.archived' : 'note.unarchived'), {
      label: t('note.undo'),
      run: () => archive(note, !archived),
    })
  }

  /** Returns false, and says whom to ask, if there are notes below that the person cannot see. */
  async function requestTrash({ id, title, owner }: Trashable): Promise<boolean> {
    await editing.find(id)?.flush()
    try {
      await notes.trash(id)
      return true
    } catch (err) {
      if (!(err instanceof ApiError) || err.code !== 'hidden-notes-below') throw err
      const name = owner.name || t('common.someone')
      notices.fail(t('note.hiddenBelow', { title: title || t('common.untitled'), name }))
      return false
    }
  }

  async function trash(note: Trashable): Promise<void> {
    let went = false
    await attempt(async () => (went = await requestTrash(note)))
    if (!went) return
    cache.trash(note.id)
    const isOpen = router.currentRoute.value.params.id === note.id // going back must not lead into the trash
    const above = note.parentId ? { name: 'note', params: { id: note.parentId } } : currentList.location
    const next = (isOpen && boardAddress(router.currentRoute.value)) || above
    await (isOpen ? router.replace(next) : router.push(next))
    notices.show(t(note.hasChildren ? 'note.trashedWithChildren' : 'note.trashedDone'), { label: t('note.undo'), run: () => restore(note) })
  }

  /** Notes whose parent is among them go along with it, and so come back with it. */
  async function trashAll(all: NoteItem[]): Promise<void> {
    const done: string[] = []
    await attempt(async () => {
      const tops = all.filter(({ parentId }) => !all.some((other) => other.id === parentId))
      await bulk(t('note.trash'), tops, async (note) => {
        try {
          if (!(await requestTrash(note))) return
          done.unshift(note.id)
        } catch (err) {
          if (!(err instanceof ApiError) || err.status !== 404) throw err
        }
        cache.trash(note.id)
      })
    })
    const undo = () => attempt(() => bulk(t('note.restore'), done, async (id) => void cache.restore(id, entryOf(await notes.restore(id)))))
    if (done.length) notices.show(t('note.trashedDone'), { label: t('note.undo'), run: undo })
  }

  async function restore(note: Pick<Note, 'id'>): Promise<void> {
    const done = await attempt(async () => {
      const back = await notes.restore(note.id)
      client.setQueryData(keys.note(note.id), back)
      cache.restore(note.id, entryOf(back))
      void editing.catchUp(note.id)
    })
    if (!done) return
    await router.push({ name: 'note', params: { id: note.id } })
    notices.show(t('note.restored'))
  }

  async function deleteForGood(note: Note): Promise<void> {
    await notes.deleteForGood(note.id)
    cache.drop(note.id)
    await router.push({ name: 'trash' })
    notices.show(t('note.deleted'))
  }

  async function copyLink(note: Pick<Note, 'id'>): Promise<void> {
    const address = new URL(router.resolve({ name: 'note', params: { id: note.id } }).href, location.origin)
    if (await copyText(address.href)) notices.show(t('note.linkCopied'))
  }

  async function copyMarkdown(content: { title: string; body: string }): Promise<void> {
    const text = content.title ? `# ${content.title}\n\n${content.body}` : content.body
    if (await copyText(text)) notices.show(t('note.markdownCopied'))
  }

  return { pin, archive, trash, trashAll, restore, deleteForGood, copyLink, copyMarkdown }
}
