import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useSession } from '@/data/session/store'

interface Progress {
  /** The action, in the person's words. */
  what: string
  done: number
  of: number
  /** The time of the last step; 0 if the tab has closed. */
  at: number
}

/** Milliseconds without a step after which another tab no longer works on it. */
const silence = 60_000
/** Some browsers abort requests before `pagehide`, and phones send no `beforeunload`. */
const closeEvents = ['beforeunload', 'pagehide']

function useProgress() {
  const session = useSession()
  const notices = useNotices()
  return { key: () => `nw-bulk-${session.user?.id}`, report: ({ what, done, of }: Progress) => notices.fail(t('list.stopped', { what, done, of })) }
}

/**
 * Returns a function that acts on many notes, one after the other, until `step` returns false or throws.
 * If that ends half-way, the person learns how far it got: at once, or at the next start if the tab has closed.
 */
export function useBulk() {
  const { key, report } = useProgress()
  return async <T>(what: string, notes: T[], step: (note: T) => Promise<false | void>): Promise<void> => {
    const [at, progress] = [key(), { what, done: 0, of: notes.length, at: 0 }]
    const keep = (time: number) => notes.length > 1 && localStorage.setItem(at, JSON.stringify({ ...progress, at: time }))
    let closes = false
    function closing() {
      closes = true
      keep(0)
    }
    for (const event of closeEvents) addEventListener(event, closing)
    try {
      for (const note of notes) {
        keep(Date.now())
        if ((await step(note)) === false) break
        progress.done++
      }
    } finally {
      for (const event of closeEvents) removeEventListener(event, closing)
      // A page that closes fails its request, and cannot show a message any more.
      if (notes.length > 1 && (!closes || progress.done === progress.of)) localStorage.removeItem(at)
      if (progress.done && progress.done < progress.of) report(progress)
    }
  }
}

/** Says how far an action got whose tab was closed. */
export function useUnfinishedBulk(): void {
  const { key, report } = useProgress()
  const progress = JSON.parse(localStorage.getItem(key()) ?? 'null') as Progress | null
  if (!progress || Date.now() - progress.at < silence) return
  localStorage.removeItem(key())
  report(progress)
}
