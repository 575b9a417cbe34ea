import { defineStore } from 'pinia'
import { shallowRef } from 'vue'
import type { Move, MovePreview, NoteItem } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useNoteCache } from '@/data/cache/cache'
import { useRuntime } from '@/data/runtime'
import { useBulk } from '../actions/bulk'
import { useExpanded } from './expanded'

export type Moved = Pick<NoteItem, 'id' | 'title' | 'parentId' | 'role' | 'owner'>

/** A move that changes who sees something, and waits for an answer. */
export interface Question {
  notes: Moved[]
  previews: MovePreview[]
  answer(yes: boolean): void
}

/** Moves notes. MoveDialogs shows what it asks. */
export const useMoving = defineStore('moving', () => {
  const { notes: api } = useRuntime()
  const cache = useNoteCache()
  const expanded = useExpanded()
  const notices = useNotices()
  const attempt = useAttempt()
  const bulk = useBulk()
  /** The notes for which somebody chooses a place. */
  const choosing = shallowRef<Moved[]>()
  const question = shallowRef<Question>()

  async function agrees(notes: Moved[], to: Move): Promise<boolean> {
    const previews: MovePreview[] = []
    const leaving = notes.filter(({ parentId }) => !parentId || parentId !== to.parentId)
    for (const { id } of leaving) previews.push(await api.previewMove(id, to))
    const matters = previews.some((one, i) => one.gain.length || one.lose.length || one.public || one.owner.id !== leaving[i]!.owner.id)
    if (!matters) return true
    return new Promise<boolean>((answer) => (question.value = { notes: leaving, previews, answer })).finally(() => (question.value = undefined))
  }

  /** Moves notes, which keep their order. Those whose parent is among them go along with it. */
  async function move(all: Moved[], to: Move): Promise<void> {
    const notes = all.filter(({ id, parentId }) => id !== to.after && !all.some((other) => other.id === parentId))
    await attempt(async () => {
      if (!notes.length || !(await agrees(notes, to))) return
      let { after } = to
      await bulk(t('tree.move'), notes, async ({ id }) => {
        cache.store(await api.move(id, { ...to, after }))
        cache.tree.stale()
        after = id
      })
      if (to.parentId) expanded.setOpen(to.parentId, true)
      notices.show(t('tree.moved', notes.length))
    })
  }

  return { choosing, question, move }
})
