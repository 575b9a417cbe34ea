// Answers queries from the device's copy of the pinned notes while the server is down.
import type { Query, QueryClient, QueryKey } from '@tanstack/vue-query'
import type { Note, NoteItem } from '@/api/gen/note'
import { isOutage } from '@/api/problem'
import { entryOf } from '@/data/cache/cache'
import { keys } from '@/data/runtime/keys'
import { storedNotes, type StoredNote } from '@/data/offline/pinned/records'

const pageOf = (items: NoteItem[]) =>
  items.length ? { pages: [{ items, nextCursor: null }], pageParams: [undefined] } : undefined

/** The data for a query, if the device has it. */
function answer(client: QueryClient, key: QueryKey, all: StoredNote[]): unknown {
  const [kind, of, more] = key
  const items = all.map(({ item }) => item)
  const pinned = items.filter((item) => item.pinned)
  const find = (id: unknown) => all.find(({ item }) => item.id === id)
  const stored = find(of)
  if (kind === 'note') return stored && ({ ...stored.item, body: stored.body } satisfies Note)
  if (kind === 'path') return stored?.item.path
  if (kind === 'tree')
    return stored ? pageOf(items.filter(({ parentId }) => parentId === of)) : client.getQueryData(key)
  if (kind === 'notes' && of === 'list' && more === 'pinned') return pageOf(pinned)
  if (kind === 'home' && of === 'pinned' && pinned.length) return pinned
  if (kind !== 'home' || of !== 'opened') return undefined
  return (more as string[]).flatMap((id) => {
    const read = client.getQueryData<Note>(keys.note(id))
    return find(id)?.item ?? (read ? { ...entryOf(read), shared: false } : [])
  })
}

/** Gives a query that has failed the data that the device has. */
export async function answerFromDevice(client: QueryClient, query: Query): Promise<void> {
  const isAnswered = ['note', 'path', 'tree', 'notes', 'home'].includes(String(query.queryKey[0]))
  if (!isAnswered || !isOutage(query.state.fetchFailureReason)) return
  const all = await storedNotes()
  const data = answer(client, query.queryKey, all)
  const { data: known, dataUpdatedAt, fetchFailureReason } = query.state
  if (!data || !fetchFailureReason) return // the server may have responded meanwhile
  const listedAt = all[0]?.listedAt ?? 0
  const versionOf = (some: unknown) => (some as Partial<Note> | undefined)?.version ?? 0
  const isNewer = !known || (data !== known && (versionOf(data) - versionOf(known) || listedAt - dataUpdatedAt) > 0)
  // The failure's reason stays, so the query is repeated when the server is back.
  query.setState({ status: 'success', error: null, ...(isNewer && { data, dataUpdatedAt: listedAt }) })
}
