import { watch } from 'vue'
import type { Thread } from '@/api/gen/note'
import type { NotesApi } from '@/api/notes'
import { t } from '@/i18n'
import { apiErrorOf } from '@/ui/failure'
import { useNotices } from '@/ui/notices'
import { useLive } from '@/data/live/store'
import { useRuntime } from '@/data/runtime'
import { type CommentDraft, isNewThread, useComments } from './store'

/** Sends a comment. It may have arrived before, without an answer, and have been changed since. */
export async function post(api: NotesApi, note: string, thread: string, draft: CommentDraft): Promise<Thread> {
  const { id, body, anchor, replacement } = { ...draft, ...draft.edit }
  const text = draft.isPublic ? { body, public: true } : { body }
  const answer = isNewThread(thread)
    ? await api.startThread(note, { id, ...text, body: body.trim() && body, anchor, replacement })
    : await api.reply(note, thread, { id, ...text })
  const arrived = answer.comments.find((one) => one.id === id)
  return arrived && body.trim() && arrived.body !== body ? api.changeComment(note, answer.id, id, text) : answer
}

/** Sends the comments that wait, whenever there is a connection. */
export function useCommentOutbox(): void {
  const { notes } = useRuntime()
  const live = useLive()
  const comments = useComments()
  const notices = useNotices()

  async function send() {
    for (const { note, thread } of comments.waiting()) {
      // While a request runs, the person may change or discard any draft.
      const draft = comments.draftOf(note, thread)
      if (!draft?.waits) continue
      const isUnchanged = () => JSON.stringify(comments.draftOf(note, thread)) === JSON.stringify(draft)
      try {
        await post(notes, note, thread, draft)
        if (isUnchanged()) comments.remove(note, thread, draft)
      } catch (err) {
        if (apiErrorOf(err).temporary) return
        if (isUnchanged()) comments.keep(note, thread, { ...draft, waits: undefined })
        notices.fail(t('comments.refused'))
      }
    }
  }
  watch(
    () => live.state,
    (state) => state === 'live' && void send(),
    { immediate: true },
  )
}
