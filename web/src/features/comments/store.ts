import { defineStore } from 'pinia'
import { reactive, ref } from 'vue'
import type { TextRange } from '@/api/gen/note'
import { randomUUID } from '@/api/random'
import { t } from '@/i18n'
import { usePhone } from '@/ui/media'
import { useNotices } from '@/ui/notices'
import { useSession } from '@/data/session/store'
import { useModes } from '../layout/modes'
import { asComment, typedReplacement } from './draft'

/** A comment that has not been sent. */
export interface CommentDraft {
  /** The id of the new comment. A repeated request with it creates nothing. */
  id: string
  body: string
  /** The words that a new thread is about; missing for the whole note. */
  anchor?: TextRange
  quote?: string
  /** Where the words were in the person's text. Until the server has that text, there is no `anchor`. */
  selected?: { from: number; docLength: number }
  /** What Write shows of `quote`. Without it, `replacement` is Markdown. */
  visible?: string
  /** What a new thread suggests in place of the words, as it was typed. */
  replacement?: string
  /** What that does to the Markdown, as of when the person sent it. */
  edit?: { anchor: TextRange; replacement: string }
  /** The form said that visitors can read it, when the person sent it. */
  isPublic?: boolean
  /** Is sent when there is a connection. */
  waits?: boolean
}

/** The key of a new thread's draft; that of a reply is its thread's id. */
export const newThread = 'new'

/** The key of a new thread's draft that is set aside, so that the next one can begin. */
const asideKey = ({ id }: CommentDraft) => `${newThread}-${id}`

export const isNewThread = (key: string): boolean => key.startsWith(newThread)

/** Which thread is chosen, and comments that this person is writing. They stay on the device. */
export const useComments = defineStore('comments', () => {
  const modes = useModes()
  const session = useSession()
  const notices = useNotices()
  const phone = usePhone()
  const active = ref<string>()
  /** The text has to show the words of the active thread, or of the draft. It resets this when it has found them. */
  const wantsWords = ref(false)
  /** Counts up when a new thread begins. */
  const begun = ref(0)
  const drafts = reactive(new Map<string, CommentDraft | undefined>())
  /** The ids of discarded drafts, whose requests may still hang. */
  const discarded = new Set<string>()
  const ours = () => `nw-comment:${session.user?.id}:`
  const keyOf = (note: string, thread: string) => `${ours()}${note}:${thread}`

  // Another tab may send or discard a draft that waits.
  addEventListener('storage', ({ key }) => {
    if (key && drafts.get(key)?.waits) drafts.set(key, stored(key))
  })

  /** The draft of a reply, or of a new thread. */
  function draftOf(note: string, thread = newThread): CommentDraft | undefined {
    const key = keyOf(note, thread)
    return drafts.has(key) ? drafts.get(key) : stored(key)
  }

  /** Keeps a draft; undefined removes it. */
  function keep(note: string, thread: string, draft: CommentDraft | undefined): void {
    const key = keyOf(note, thread)
    drafts.set(key, draft)
    try {
      if (draft) localStorage.setItem(key, JSON.stringify(draft))
      else localStorage.removeItem(key)
    } catch {
      // Without storage, the draft lasts as long as the page.
    }
  }

  /** Removes a draft that was sent, unless another one has taken its place meanwhile. */
  function remove(note: string, thread: string, { id }: CommentDraft): void {
    if (draftOf(note, thread)?.id === id) keep(note, thread, undefined)
  }

  /** Lets a draft wait for a connection. A new thread gets a key of its own, where the next one cannot replace it. */
  function queue(note: string, thread: string, draft: CommentDraft): void {
    if (discarded.has(draft.id)) return
    remove(note, thread, draft)
    keep(note, isNewThread(thread) ? asideKey(draft) : thread, { ...draft, waits: true })
  }

  /** Removes a draft, and offers to undo that if the person has written something. */
  function discard(note: string, thread: string): void {
    const draft = draftOf(note, thread)
    keep(note, thread, undefined)
    if (!draft || !asComment(draft)) return
    discarded.add(draft.id)
    notices.show(t('comments.discarded'), { label: t('note.undo'), run: () => bringBack(note, thread, draft) })
  }

  function bringBack(note: string, thread: string, draft: CommentDraft): void {
    discarded.delete(draft.id)
    const back = { ...draft, waits: undefined }
    const later = draftOf(note, thread)
    if (!later) keep(note, thread, back)
    else if (isNewThread(thread)) keep(note, asideKey(back), back)
    else keep(note, thread, { ...later, body: `${back.body}\n\n${later.body}` })
  }

  /** All drafts, also those of earlier visits. */
  function all(): { note: string; thread: string; draft: CommentDraft }[] {
    const keys = new Set([...drafts.keys(), ...Object.keys(localStorage)])
    return [...keys].filter((key) => key.startsWith(ours())).flatMap((key) => {
      const [note = '', thread = ''] = key.slice(ours().length).split(':')
      const draft = draftOf(note, thread)
      return draft ? [{ note, thread, draft }] : []
    })
  }

  /** The drafts that wait for a connection. */
  const waiting = () => all().filter(({ draft }) => draft.waits)

  /** The drafts of a note's new threads that are set aside: they wait, or were refused. */
  const setAside = (note: string) =>
    all().filter((one) => one.note === note && one.thread !== newThread && isNewThread(one.thread))

  /** Begins a thread about words of a note, or about the whole note, with the text written so far. */
  function begin(note: string, about: Omit<CommentDraft, 'id' | 'body'> = {}): void {
    const promised = draftOf(note)
    if (promised?.waits) queue(note, newThread, promised) // of release 0.8.0
    const earlier = draftOf(note)
    const written =
      about.replacement === undefined
        ? { body: asComment(earlier) }
        : { body: earlier?.body ?? '', replacement: typedReplacement(earlier) ?? about.replacement }
    keep(note, newThread, { id: randomUUID(), ...about, ...written })
    active.value = undefined
    openPanel()
    begun.value++
  }

  /** Opens the thread of words that somebody clicked in the text. */
  function open(thread: string): void {
    active.value = thread
    openPanel()
  }

  /** On a phone, the panel takes the place where the words were. */
  function openPanel(): void {
    modes.rightRail = 'comments'
    wantsWords.value = phone.value
  }

  /** Chooses a thread in the list, and shows its words in the text. */
  function choose(thread: string): void {
    active.value = thread
    wantsWords.value = true
  }

  return { active, wantsWords, begun, draftOf, keep, remove, queue, discard, waiting, setAside, begin, open, choose }
})

function stored(key: string): CommentDraft | undefined {
  try {
    return (JSON.parse(localStorage.getItem(key) ?? 'null') as CommentDraft | null) ?? undefined
  } catch {
    return undefined
  }
}
