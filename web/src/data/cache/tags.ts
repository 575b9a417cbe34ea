import type { NoteItem, TagList } from '@/api/gen/note'

export type TagCount = TagList['items'][number]

/** Stands for the number of a tag's notes where the person sees too many to count them. */
export const uncounted = -1

/** The same key for tags that differ only in case. */
export const tagKey = (tag: string): string => tag.trim().toLowerCase()

/** Whether a tag is `top` or below it, as "work/plans" is below "work". */
export const isWithin = (tag: string, top: string): boolean =>
  ['/', ' /'].some((slash) => `${tagKey(tag)}/`.startsWith(tagKey(top) + slash))

/** The tags of a note that count, by key. Those of archived and trashed notes do not. */
function countedTags(item?: NoteItem): Map<string, string> {
  const tags = item && !item.archived && !item.trashedAt ? item.tags : []
  return new Map(tags.map((tag) => [tagKey(tag), tag]))
}

/**
 * The list of tags after a note changed from `before` to `after`; undefined means that the person
 * cannot see the note. Returns the same list if no number changes.
 */
export function recounted(list: TagCount[], before?: NoteItem, after?: NoteItem): TagCount[] {
  const [had, has] = [countedTags(before), countedTags(after)]
  if (had.size === has.size && [...had.keys()].every((key) => has.has(key))) return list
  const counts = list
    .map(({ tag, notes }) => ({ tag, notes: notes === uncounted ? notes : notes + Number(has.has(tagKey(tag))) - Number(had.has(tagKey(tag))) }))
    .filter(({ notes }) => notes !== 0)
  for (const [key, tag] of has) {
    if (had.has(key) || counts.some((one) => tagKey(one.tag) === key)) continue
    const next = counts.findIndex((one) => tagKey(one.tag) > key)
    counts.splice(next < 0 ? counts.length : next, 0, { tag, notes: 1 })
  }
  return counts
}

/**
 * The page of a tag. Each part of "work/plans" is a segment of the path, because the gateway refuses an encoded
 * slash. A tag with parts that a path would lose stays one segment.
 */
export function tagLocation(tag: string) {
  const parts = tag.split('/')
  return { name: 'tag', params: { tag: parts.some((part) => /^\.{0,2}$/.test(part)) ? [tag] : parts } }
}
