import type { ImportedThread, NoteExtras } from '@/api/gen/note'
import { markdownOfText } from '@/lib/paste/convert'
import type { Discussion, Found } from '../convert/note'

/** As in the API. */
const maxComment = 10_000

/** What the server saves together with a note, if it has any of that. */
export function extrasOf({ pinned, archived, threads = [] }: Found): NoteExtras | undefined {
  const spoken = threads.filter(({ said }) => said.length)
  return pinned || archived || spoken.length ? { pinned, archived, threads: spoken.map(threadOf) } : undefined
}

/** Comments are now this person's, and say who wrote them. */
function threadOf({ on, suggests, resolved, said }: Discussion): ImportedThread {
  const comments = said.flatMap(({ by, at, text }, index) => {
    const suggested = !index && typeof suggests === 'string' ? `→ “${markdownOfText(suggests)}” ` : ''
    return pieces(`**${markdownOfText(by)}** (${at.slice(0, 10)}): ${suggested}${text}`)
  })
  return { quote: on, resolved, comments }
}

/** With its author's name, a comment may be too long for one. */
function pieces(comment: string): string[] {
  return comment.match(new RegExp(`[^]{1,${maxComment}}`, 'gu'))!.filter((piece) => piece.trim())
}
