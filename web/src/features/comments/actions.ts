import { useQueryClient } from '@tanstack/vue-query'
import { nextTick, ref, shallowRef } from 'vue'
import type { Thread } from '@/api/gen/note'
import type { Agreed } from '@/api/notes'
import type { ApiError } from '@/api/problem'
import { t } from '@/i18n'
import { apiErrorOf } from '@/ui/failure'
import { askingOn, type Question } from '@/ui/question'
import { keys } from '@/data/runtime/keys'
import { useRuntime } from '@/data/runtime'
import { withThread } from '@/data/cache/threads'
import { askingBeforeShowing } from '../sharing/withheld'
import { post } from './outbox'
import { type CommentDraft, useComments } from './store'
import { decided } from './undoable'

const questionAboutParts = (): Question => ({
  title: t('suggestions.parts.title'),
  body: t('suggestions.parts.body'),
  confirm: t('suggestions.parts.confirm'),
})

/** Whether a suggestion can still be accepted if the person agrees to what the refusal says. */
export const needsAgreement = (refusal?: ApiError) => refusal?.code === 'part-missing'

/** Changes the threads of a note. Each change shows at once when the server has answered. */
export function useThreadActions(noteId: () => string) {
  const { notes } = useRuntime()
  const client = useQueryClient()
  const comments = useComments()
  const busy = ref(false)
  const failure = shallowRef<ApiError>()

  const edit = (change: (all: Thread[]) => Thread[]) =>
    client.setQueryData<Thread[]>(keys.threads(noteId()), (all) => all && change(all))

  /** Returns whether it worked; if not, `failure` says why. */
  async function run(action: () => Promise<void>): Promise<boolean> {
    busy.value = true
    failure.value = undefined
    try {
      await action()
      return true
    } catch (err) {
      failure.value = apiErrorOf(err)
      return false
    } finally {
      busy.value = false
    }
  }

  /** Saves a new state of a thread. */
  const change = (request: (api: typeof notes, id: string) => Promise<Thread>) =>
    run(async () => {
      const thread = await request(notes, noteId())
      edit((all) => withThread(all, thread))
    })

  const requestAccept = (note: string, thread: string, agreed?: Agreed) =>
    askingBeforeShowing(
      (showWithheld) => notes.acceptSuggestion(note, thread, { ...agreed, showWithheld }),
      agreed?.skipMissing && t('suggestions.parts.public'),
    )

  /** Fails where `accept` would ask about missing parts. */
  const acceptUnlessInDoubt = (thread: string) => change((_, note) => requestAccept(note, thread))

  /** Makes a request whose edit the person can undo. */
  function undoably(note: string, request: () => Promise<Thread>): Promise<Thread> {
    decided.add(note)
    return request().catch((err: unknown) => {
      decided.delete(note)
      throw err
    })
  }

  /** `typed` settles when the person's own edits are saved. */
  const keepBoth = (thread: string, typed: Promise<unknown>) =>
    change(async (api, note) => {
      await typed
      return undoably(note, () => askingBeforeShowing((showWithheld) => api.keepBoth(note, thread, showWithheld)))
    })

  /** `typed` settles when the person's own edits are saved. */
  async function accept(thread: string, typed?: Promise<unknown>, isConflict = false): Promise<boolean> {
    const button = document.activeElement
    const accepted = await change(async (_, note) => {
      await typed
      const request = () =>
        askingOn('part-missing', questionAboutParts, (skipMissing) => requestAccept(note, thread, { skipMissing }))
      return isConflict ? undoably(note, request) : request()
    })
    if (!needsAgreement(failure.value)) return accepted
    failure.value = undefined // the person has declined
    await nextTick()
    if (button instanceof HTMLElement) button.focus()
    return false
  }

  const removeThread = (thread: string) =>
    run(async () => {
      await notes.deleteThread(noteId(), thread)
      edit((all) => all.filter(({ id }) => id !== thread))
    })

  /** A thread ends with its last comment. */
  const removeComment = (thread: string, comment: string) =>
    run(async () => {
      await notes.deleteComment(noteId(), thread, comment)
      edit((all) =>
        all
          .map((one) => (one.id === thread ? { ...one, comments: one.comments.filter(({ id }) => id !== comment) } : one))
          .filter(({ comments }) => comments.length > 0),
      )
    })

  /** Sends a comment. Without a connection it stays, and is sent later. */
  async function send(thread: string, draft: CommentDraft): Promise<boolean> {
    const note = noteId()
    const sent = await change((api) => post(api, note, thread, draft))
    if (sent) comments.remove(note, thread, draft)
    else if (failure.value?.status === 0) {
      failure.value = undefined
      comments.queue(note, thread, draft)
    }
    return sent
  }

  return { busy, failure, change, accept, acceptUnlessInDoubt, keepBoth, removeThread, removeComment, send }
}
