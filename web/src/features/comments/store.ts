import { defineStore } from 'pinia'
import { reactive, ref } from 'vue'
import type { TextRange } from '@/api/gen/note'
import { randomUUID } from '@/api/random'
import { usePhone } from '@/ui/media'
import { useSession } from '@/data/session/store'
import { useModes } from '../layout/modes'

/** A comment that has not been sent. */
export interface CommentDraft {
  /** The id of the new comment. A repeated request with it creates nothing. */
  id: string
  body: string
  /** The words that a new thread is about; missing for the whole note. */
  anchor?: TextRange
  quote?: string
  /** What a new thread suggests in place of `quote`. */
  replacement?: string
  /** Is sent when there is a connection. */
  waits?: boolean
}

/** The key of a new thread's draft; that of a reply is its thread's id. */
export const newThread = 'new'

/** Which thread is chosen, and comments that this person is writing. They stay on the device. */
export const useComments = defineStore('comments', () => {
  const modes = useModes()
  const session = useSession()
  const phone = usePhone()
  const active = ref<string>()
  /** Count up when the text has to show the active thread's words, and when a new thread begins. */
  const shown = ref(0)
  const begun = ref(0)
  const drafts = reactive(new Map<string, CommentDraft | undefined>())
  const ours = () => `nw-comment:${session.user?.id}:`
  const keyOf = (note: string, thread: string) => `${ours()}${note}:${thread}`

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

  /** The drafts that wait for a connection, also those of earlier visits. */
  function waiting(): { note: string; thread: string; draft: CommentDraft }[] {
    const all = new Set([...drafts.keys(), ...Object.keys(localStorage)])
    return [...all].filter((key) => key.startsWith(ours())).flatMap((key) => {
      const [note = '', thread = ''] = key.slice(ours().length).split(':')
      const draft = draftOf(note, thread)
      return draft?.waits ? [{ note, thread, draft }] : []
    })
  }

  /** Begins a thread about words of a note, or about the whole note, with the text written so far. */
  function begin(note: string, anchor?: TextRange, quote = '', replacement?: string): void {
    keep(note, newThread, { id: randomUUID(), body: draftOf(note)?.body ?? '', anchor, quote, replacement })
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
    if (phone.value) shown.value++
  }

  /** Chooses a thread in the list, and shows its words in the text. */
  function choose(thread: string): void {
    active.value = thread
    shown.value++
  }

  return { active, shown, begun, draftOf, keep, waiting, begin, open, choose }
})

function stored(key: string): CommentDraft | undefined {
  try {
    return (JSON.parse(localStorage.getItem(key) ?? 'null') as CommentDraft | null) ?? undefined
  } catch {
    return undefined
  }
}
