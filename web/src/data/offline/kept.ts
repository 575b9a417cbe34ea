import { experimental_createQueryPersister } from '@tanstack/query-persist-client-core'
import type { Query, QueryClient } from '@tanstack/vue-query'
import { createStore, del, delMany, entries, get, set } from 'idb-keyval'
import { ours } from '@/api/base'
import { forgetPinned, maxAge, storedNotes } from './pinned/records'

/** The first parts of the keys of what is kept on the device. */
const kinds = [
  'notes',
  'note',
  'tree',
  'path',
  'tags',
  'shares',
  'groupShares',
  'links',
  'publicAbove',
  'threads',
  'notifications',
  'workspace',
]
/** Milliseconds between writes, because typing changes a note often. */
const pause = 2_000

const store = createStore(ours('noteworks-read'), 'queries')
const persister = experimental_createQueryPersister({
  storage: { getItem: (key) => get<string>(key, store), setItem: (key, value) => set(key, value, store), removeItem: (key) => del(key, store), entries: () => entries<string, string>(store) },
  prefix: 'nw',
  maxAge,
})

/** The queries whose new data is not written yet. */
const due = new Set<Query>()

/** Keeps what the person reads on the device, for a start without a network. Returns how to stop. */
export function keepReading(client: QueryClient): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const write = () => {
    timer = undefined
    for (const query of due) void persister.persistQuery(query)
    due.clear()
  }
  const add = (query: Query) => {
    const [kind, what] = query.queryKey
    if (query.state.status !== 'success' || !kinds.includes(String(kind)) || what === 'search') return
    due.add(query)
    timer ??= setTimeout(write, pause)
  }
  client.getQueryCache().getAll().forEach(add)
  const stop = client.getQueryCache().subscribe((event) => {
    if (event.type === 'updated' && event.action.type === 'success') add(event.query as Query)
  })
  void persister.persisterGc()
  return () => {
    stop()
    clearTimeout(timer)
    due.clear()
  }
}

/** The pinned notes on the device may be newer, and answer when the server does not. So notes are stale. */
export async function restoreReading(client: QueryClient): Promise<void> {
  await persister.restoreQueries(client)
  for (const kind of ['note', 'tree']) void client.invalidateQueries({ queryKey: [kind], refetchType: 'none' })
}

export const hasPinned = async (): Promise<boolean> => (await storedNotes().catch(() => [])).length > 0

/** Deletes what is kept about these notes and the lists that have them, also in memory unless the page shows it. */
export async function forgetNotes(client: QueryClient, ids: string[]): Promise<void> {
  if (!ids.length) return
  const isList = (key: string) => key.includes('["notes"') || key.includes('["tree"')
  const has = (key: string, data: string) => ids.some((id) => key.includes(id) || (isList(key) && data.includes(id)))
  const predicate = ({ queryHash, state }: Query) => has(queryHash, JSON.stringify(state.data ?? ''))
  for (const query of due) if (predicate(query)) due.delete(query)
  client.removeQueries({ type: 'inactive', predicate })
  const stale = (await entries<string, string>(store)).filter(([key, data]) => has(key, data)).map(([key]) => key)
  await delMany(stale, store)
}

/** Deletes all of it: the next person must not see it. */
export const forgetReading = (): Promise<unknown> => Promise.all([persister.removeQueries(), forgetPinned()])
