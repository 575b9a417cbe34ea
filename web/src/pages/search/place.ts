import type { RouteLocationRaw } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'

/** The address of a hit: its note, at the passage, and a PDF at its page. */
export function placeOf({ id, hit, trashedAt }: NoteItem): RouteLocationRaw {
  const isPdf = hit?.file?.type === 'application/pdf'
  const query = isPdf ? { pdf: hit.file!.id, page: hit.file!.page, words: hit.words.join(' ') } : {}
  return { name: trashedAt ? 'trash' : 'note', params: { id }, query, hash: hit?.line ? `#L${hit.line}` : '' }
}
