import type { QueryClient } from '@tanstack/vue-query'
import type { NoteItem } from '@/api/gen/note'
import { itemsOf, type Pages } from '@/data/cache/lists'
import { unique } from '@/data/cache/queries'
import { keys } from '@/data/runtime/keys'
import { fold } from '@/ui/fold'

/** The notes in this page's lists and trees that have all words in their titles. Those that begin so come first. */
export function knownByTitle(client: QueryClient, query: string): NoteItem[] {
  const wanted = fold(query).text.trim()
  if (!wanted) return []
  const words = wanted.split(/\s+/)
  // Only what is on the screen is kept up to date.
  const lists = [keys.lists, keys.tree].flatMap((key) =>
    client.getQueriesData<Pages>({ queryKey: key, type: 'active' }),
  )
  const notes = unique(lists.flatMap(([, list]) => (list ? itemsOf(list) : [])))
  return notes
    .map((note) => ({ note, title: fold(note.title).text }))
    .filter(({ note, title }) => !note.trashedAt && words.every((word) => title.includes(word)))
    .sort((a, b) => Number(b.title.startsWith(wanted)) - Number(a.title.startsWith(wanted)))
    .map(({ note }) => note)
}
