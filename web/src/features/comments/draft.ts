import { markdownOfText } from '@/lib/markdown/text'
import type { Words } from '@/lib/merging/words'
import type { CommentDraft } from './store'

/** Whether a draft is about words that the server did not have yet when they were selected. */
export const lacksAnchor = ({ selected, anchor }: CommentDraft): boolean => !!selected && !anchor

/** Where a draft's words are in a text: where they were selected, or else at their only occurrence. */
export function findWords(text: string, { selected, quote = '' }: CommentDraft): Words | undefined {
  if (!selected) return undefined
  const isInPlace = quote ? text.startsWith(quote, selected.from) : text.length === selected.docLength
  const from = isInPlace ? selected.from : text.indexOf(quote)
  const isCertain = isInPlace || (from >= 0 && from === text.lastIndexOf(quote))
  return isCertain ? { from, to: from + quote.length } : undefined
}

/** Gives a draft its anchor in a saved text. Without its words, it is about the whole note, and keeps all it says. */
export function anchored(draft: CommentDraft, text: string, version: number): CommentDraft {
  const words = findWords(text, draft)
  return words ? { ...draft, anchor: { version, ...words } } : { id: draft.id, body: asComment(draft) }
}

/** The replacement that the person has typed, if any. */
export const typedReplacement = (draft?: CommentDraft): string | undefined =>
  draft?.replacement === (draft?.visible ?? draft?.quote) ? undefined : draft?.replacement

/** All that the person has typed into a draft. */
export const asComment = (draft?: CommentDraft): string =>
  [markdownOfText(typedReplacement(draft) ?? ''), draft?.body].filter(Boolean).join('\n\n')
