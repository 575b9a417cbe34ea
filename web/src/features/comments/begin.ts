import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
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
    await session().flush()
    const { id, version, isTextSaved, doc } = session()
    if (!id || !isTextSaved) return notices.show(t('comments.textFirst'))
    const words = selected()
    const { from, to } = words ?? { from: 0, to: 0 }
    const text = doc.sliceString(from, to)
    if (suggests) return words ? comments.begin(id, { version, from, to }, text, text) : notices.show(t('suggestions.selectFirst'))
    const start = from + text.length - text.trimStart().length
    const quote = text.trim()
    comments.begin(id, quote ? { version, from: start, to: start + quote.length } : undefined, quote)
  }
}
