import { experimental_createQueryPersister } from '@tanstack/query-persist-client-core'
import type { Query, QueryClient } from '@tanstack/vue-query'
import { createStore, del, entries, get, set } from 'idb-keyval'
import { ours } from '@/api/base'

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
const maxAge = 14 * 24 * 3_600_000

const store = createStore(ours('noteworks-read'), 'queries')
const persister = experimental_createQueryPersister({
  storage: { getItem: (key) => get<string>(key, store), setItem: (key, value) => set(key, value, store), removeItem: (key) => del(key, store), entries: () => entries<string, string>(store) },
  prefix: 'nw',
  maxAge,
})

/** Keeps what the person reads on the device, for a start without a network. Returns how to stop. */
export function keepReading(client: QueryClient): () => void {
  const due = new Set<Query>()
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
  const stop = client.getQueryCache().subscribe(({ type, query }) => type === 'updated' && add(query))
  void persister.persisterGc()
  return () => {
    stop()
    clearTimeout(timer)
  }
}

export const restoreReading = (client: QueryClient): Promise<void> => persister.restoreQueries(client)

/** Deletes all of it: the next person must not see it. */
export const forgetReading = (): Promise<void> => persister.removeQueries()
