import { type Found, withDates } from '../found'
import type { Source } from '../source'

/** Outline writes a page's dates as the comment of its entry in the zip file. */
export function withOutlineDates(note: Found, { comment }: Source): Found {
  const [createdAt, updatedAt] = /"createdAt":"([^"]+)","updatedAt":"([^"]+)"/.exec(comment ?? '')?.slice(1) ?? []
  return withDates(note, createdAt, updatedAt)
}
