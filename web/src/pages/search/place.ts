import type { RouteLocationRaw } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'

/** The address of a hit: its note, at the passage. */
export function placeOf({ id, hit, trashedAt }: NoteItem): RouteLocationRaw {
  return { name: trashedAt ? 'trash' : 'note', params: { id }, hash: hit?.line ? `#L${hit.line}` : '' }
}
