import { defineStore } from 'pinia'
import type { NewNote, Note } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useNoteCache } from '@/data/cache/cache'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { useRefresh } from '@/data/cache/refresh'
import { useEditing } from '@/data/saving/store'
import { useSession } from '@/data/session/store'
import { useBulk } from '../actions/bulk'
import { useEditorFocus } from '../layout/focus'
import { useExpanded } from './expanded'
import { useOpening } from './opening'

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
  const bulk = useBulk()
  const open = useOpening()
  const focus = useEditorFocus()

  async function show(note: Note): Promise<void> {
    cache.add(note)
    if (note.parentId) expanded.setOpen(note.parentId, true)
    await open(note.id)
  }

  /** `adapt` changes the first of the new notes. */
  async function fromTemplate(template: string, parentId?: string, adapt?: (top: NewNote) => NewNote): Promise<Note> {
    const { copiesOf, fieldsOf } = await import('./fromTemplate')
    const copies = await copiesOf(notes, template, fieldsOf(session.user!))
    Object.assign(copies[0]!, adapt?.(copies[0]!))
    // A note can be restricted only once it exists, so such a tree is built in private and then moved.
    const moves = !!parentId && copies.some(({ restricted }) => restricted)
    const made: Note[] = []
    await bulk(t('tree.template.choose'), copies, async ({ restricted, ...copy }) => {
      made.push(await notes.create({ ...copy, parentId: copy.parentId ?? (moves ? undefined : parentId) }))
      if (restricted) await notes.restrict(copy.id, true)
    })
    focus.unnamed = made[0]!.id
    if (made.length === 1) return made[0]!
    cache.tree.stale()
    refresh.stale(keys.lists)
    return moves ? notes.move(made[0]!.id, { parentId }) : notes.read(made[0]!.id)
  }

  /** Creates the last child of a note; without one, a note at the top. */
  const below = (parent?: { id: string }, template?: string) =>
    attempt(async () => show(await (template ? fromTemplate(template, parent?.id) : notes.create({ parentId: parent?.id }))))

  /** Creates the note that a new link leads to, and stays where the person is writing. */
  const linked = (draft: { id: string; title: string; parentId?: string }) =>
    attempt(async () => cache.add(await notes.create(draft)))

  const duplicate = (note: Pick<Note, 'id' | 'title'>, withChildren: boolean) =>
    attempt(async () => {
      await editing.find(note.id)?.flush()
      const title = [...t('tree.copyOf', { title: note.title || t('common.untitled') })].slice(0, 300).join('')
      await show(await notes.duplicate(note.id, { title, below: withChildren }))
      cache.tree.stale() // it follows the original
      if (withChildren) refresh.stale(keys.lists)
      notices.show(t('tree.duplicated'))
    })

  return { below, fromTemplate, linked, duplicate }
})
