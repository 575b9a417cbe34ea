import { withDates } from '../dates'
import type { Folders } from '../folders'
import type { Found } from '../found'
import type { Source } from '../source'

/** Outline writes its pages in their order, with their dates as comments in the zip file. */
export function withOutlineFields(note: Found, source: Source, folders: Folders): Found {
  const [createdAt, updatedAt] = /"createdAt":"([^"]+)","updatedAt":"([^"]+)"/.exec(source.comment ?? '')?.slice(1) ?? []
  return createdAt ? withDates({ ...note, position: folders.placeOf(source) }, createdAt, updatedAt) : note
}
