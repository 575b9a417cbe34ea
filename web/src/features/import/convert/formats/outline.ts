import { withDates } from '../dates'
import type { Folders } from '../../read/folders'
import type { Found } from '../note'
import type { Source } from '../../read/source'

/** Outline writes its pages in their order, with their dates as comments in the zip file. */
export function withOutlineFields(note: Found, source: Source, folders: Folders): Found {
  const [createdAt, updatedAt] = /"createdAt":"([^"]+)","updatedAt":"([^"]+)"/.exec(source.comment ?? '')?.slice(1) ?? []
  return createdAt ? withDates({ ...note, position: folders.placeOf(source) }, createdAt, updatedAt) : note
}
