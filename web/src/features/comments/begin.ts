import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { holdKeysForField } from '@/ui/typeAhead'
import type { EditSession } from '@/data/saving/session'
import type { Words } from '@/lib/merging/words'
import { visibleWords } from './replacement'
import { useComments } from './store'

/**
 * Returns a function that begins a thread about the selected words, or about the whole note. A suggestion without
 * selected words inserts at the cursor. Its field opens at once, because the next key would replace the words.
 * `showsMarks` means that the person sees the Markdown, and so types that.
 */
export function useNewThread(session: () => EditSession) {
  const comments = useComments()
  const notices = useNotices()
  return (words: Words | undefined, suggests = false, showsMarks = false): void => {
    const { id, version, isTextSaved, doc } = session()
    if (!id || (suggests && !words)) {
      notices.show(t(id ? 'suggestions.selectFirst' : 'comments.textFirst'))
      if (getSelection()?.rangeCount) getSelection()?.collapseToEnd()
      return
    }
    holdKeysForField()
    const text = words ? doc.sliceString(words.from, words.to) : ''
    const quote = suggests ? text : text.trim()
    if (!words || (!suggests && !quote)) return comments.begin(id)
    const from = words.from + text.indexOf(quote)
    const visible = suggests && !showsMarks ? visibleWords(doc.toString(), words) : undefined
    comments.begin(id, {
      quote,
      visible,
      selected: { from, docLength: doc.length },
      anchor: isTextSaved ? { version, from, to: from + quote.length } : undefined,
      replacement: suggests ? (visible ?? quote) : undefined,
    })
    void session().flush()
  }
}
