import { shallowReactive } from 'vue'
import type { Task, TaskChange } from '@/api/gen/note'
import { t } from '@/i18n'
import { useAttempt } from '@/ui/attempt'
import { useNotices } from '@/ui/notices'
import { useRefresh } from '@/data/cache/refresh'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

type Values = Omit<TaskChange, 'ref'>

export interface Changes {
  /** A listed task with this page's changes, which the list gets a few seconds later. */
  shown(listed: Task): Task
  /** Returns whether it was saved. If not, a notice says why. */
  change(listed: Task, values: Values): Promise<boolean>
  /** Ticks a task or opens it again, and offers to undo that. */
  tick(listed: Task): Promise<void>
  /** Opens the picker for the date of a task. */
  pick(listed: Task): void
  /** The state of that picker. */
  picker: { task?: Task; isOpen: boolean }
}

const keyOf = ({ noteId, line, text }: Task): string => `${noteId} ${line} ${text}`

export function useChanges(): Changes {
  const { notes } = useRuntime()
  const attempt = useAttempt()
  const refresh = useRefresh()
  const notices = useNotices()
  const picker = shallowReactive<Changes['picker']>({ isOpen: false })
  const saved = shallowReactive(new Map<string, { from: Task; to: Task }>())
  const unsaved = shallowReactive(new Map<string, Values>())
  /** Each change needs the ref from the one before. */
  let queue: Promise<unknown> = Promise.resolve()

  /** In another version, an equal line may have taken the place of the one that was changed. */
  function refOf(listed: Task): string {
    const known = saved.get(keyOf(listed))
    return known?.from.version === listed.version ? known.to.ref : listed.ref
  }

  function shown(listed: Task): Task {
    const known = saved.get(keyOf(listed))?.to
    return { ...(known && known.version > listed.version ? known : listed), ...unsaved.get(keyOf(listed)) }
  }

  async function save(listed: Task, values: Values): Promise<void> {
    const ref = refOf(listed)
    const to = await notes.changeTask(listed.noteId, { ...values, ref })
    // With the ref from before a tick, undoing it brings back a box such as `[/]`.
    saved.set(keyOf(listed), { from: listed, to: values.due === undefined ? { ...to, ref } : to })
  }

  async function change(listed: Task, values: Values): Promise<boolean> {
    const key = keyOf(listed)
    unsaved.set(key, values)
    const saving = queue.then(() => save(listed, values))
    queue = saving.catch(() => undefined)
    const isSaved = await attempt(() => saving)
    if (unsaved.get(key) === values) unsaved.delete(key)
    if (!isSaved) {
      saved.delete(key)
      refresh.stale(keys.tasks)
      refresh.stale(keys.notifications)
    }
    return isSaved
  }

  async function tick(listed: Task): Promise<void> {
    const done = !shown(listed).done
    const isSaved = await change(listed, { done })
    if (!isSaved) return
    const undo = { label: t('note.undo'), run: () => change(listed, { done: !done }) }
    notices.show(t(done ? 'tasks.ticked' : 'tasks.reopened', { text: listed.text }), undo)
  }

  function pick(listed: Task): void {
    picker.task = listed
    picker.isOpen = true
  }

  return { shown, change, tick, pick, picker }
}
