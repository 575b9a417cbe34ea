import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { holdKeysForField } from '@/ui/typeAhead'
import type { EditSession } from '@/data/saving/session'
import type { Words } from '@/lib/merging/words'
import { useComments } from './store'

/**
 * Returns a function that begins a thread about the selected words, or about the whole note. The
 * server must have the text first. A suggestion without selected words inserts at the cursor.
 */
export function useNewThread(session: () => EditSession) {
  const comments = useComments()
  const notices = useNotices()
  return async (selected: () => Words | undefined, suggests = false): Promise<void> => {
    const releaseKeys = holdKeysForField()
    function refuse(why: string): void {
      releaseKeys()
      notices.show(why)
    }
    await session().flush()
    const { id, version, isTextSaved, doc } = session()
    if (!id || !isTextSaved) return refuse(t('comments.textFirst'))
    const words = selected()
    if (suggests && !words) return refuse(t('suggestions.selectFirst'))
    const { from, to } = words ?? { from: 0, to: 0 }
    const text = doc.sliceString(from, to)
    if (suggests) return comments.begin(id, { version, from, to }, text, text)
    const start = from + text.length - text.trimStart().length
    const quote = text.trim()
    comments.begin(id, quote ? { version, from: start, to: start + quote.length } : undefined, quote)
  }
}
