import type { RouteLocationRaw } from 'vue-router'
import type { NoteItem } from '@/api/gen/note'

/** The address of a hit: its note, at the passage. */
export const placeOf = ({ id, hit }: NoteItem): RouteLocationRaw => ({ name: 'note', params: { id }, hash: hit?.line ? `#L${hit.line}` : '' })
