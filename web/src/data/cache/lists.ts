import type { InfiniteData } from '@tanstack/vue-query'
import type { NoteItem, NoteList } from '@/api/gen/note'
import type { NoteFilter } from '../runtime/keys'
import { isWithin } from './tags'

/** Notes on a page from the server. */
export const pageSize = 50
/** Notes on a page that events have added to. If there are more, the oldest are cut off. */
const maxPageSize = 5 * pageSize

type Place = Pick<NoteItem, 'id' | 'updatedAt'>

export interface ListPage extends NoteList {
  /** The place of the page's last note when it was read. Notes after it are on the next page. */
  end?: Place
}

/** A list of notes, as far as it has been read. */
export type Pages = InfiniteData<ListPage, string | undefined>

/** Whether a list contains a note. The server has the same rules. */
export function holds({ view, tag }: NoteFilter, item: NoteItem): boolean {
  if (tag && !item.tags.some((other) => isWithin(other, tag))) return false
  if (view === 'trash') return item.trashedAt !== null
  if (item.trashedAt !== null) return false
  if (view === 'pinned') return item.pinned
  if (view === 'archived') return item.archived
  if (item.archived) return false
  return view === 'all' || (view === 'mine') === (item.role === 'owner')
}

/** Events and the API write times with different numbers of decimals. */
const timeOf = ({ updatedAt }: Place) => updatedAt.replace(/[.0]*Z$/, '')

/** Whether `a` comes after `b`: the newest change is first, as on the server. */
function isAfter(a: Place, b: Place): boolean {
  const [first, second] = [timeOf(a), timeOf(b)]
  return first === second ? a.id < b.id : first < second
}

export const itemsOf = ({ pages }: Pick<Pages, 'pages'>): NoteItem[] => pages.flatMap((page) => page.items)

/**
 * The list with a note at its place, or without it if the list does not contain it or has not been
 * read that far. Ignores an entry that is older than the list's.
 */
export function placed(list: Pages, filter: NoteFilter, item: NoteItem): Pages {
  if (itemsOf(list).some(({ id, version }) => id === item.id && version > item.version)) return list
  const page = holds(filter, item) ? list.pages.find(({ nextCursor, end }) => !nextCursor || !end || !isAfter(item, end)) : undefined
  return changed(list, (one) => {
    const others = one.items.filter(({ id }) => id !== item.id)
    if (one !== page) return others
    const next = others.findIndex((other) => isAfter(other, item))
    others.splice(next < 0 ? others.length : next, 0, item)
    return others.slice(0, maxPageSize)
  })
}

export const without = (list: Pages, id: string): Pages => changed(list, (page) => page.items.filter((item) => item.id !== id))

/** Pages without a change stay the same objects, and so does the list. */
function changed(list: Pages, change: (page: ListPage) => NoteItem[]): Pages {
  const pages = list.pages.map((page) => {
    const items = change(page)
    return items.length === page.items.length && items.every((item, i) => item === page.items[i]) ? page : { ...page, items }
  })
  return pages.every((page, i) => page === list.pages[i]) ? list : { ...list, pages }
}

/**
 * Whether a list must be read again after many changes: notes were cut off, or so many are gone
 * that nobody can scroll to the next page.
 */
export function needsReading({ pages }: Pages): boolean {
  if (pages.some(({ items }) => items.length === maxPageSize)) return true
  const count = pages.reduce((sum, { items }) => sum + items.length, 0)
  return !!pages.at(-1)?.nextCursor && count < (pages.length * pageSize) / 2
}
