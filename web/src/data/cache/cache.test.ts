import { InfiniteQueryObserver, QueryClient, QueryObserver } from '@tanstack/vue-query'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { NoteItem } from '@/api/gen/note'
import { createRefresh } from './refresh'
import { createNoteCache } from './cache'
import { keys } from '../runtime/keys'
import { itemsOf, type ListPage, type Pages } from './lists'
import type { TagCount } from './tags'

const item = (id: string, version = 1) =>
  ({ id, version, updatedAt: `2026-01-01T00:00:0${version}Z`, tags: ['plan'], role: 'owner', archived: false, trashedAt: null }) as unknown as NoteItem

/** A page whose server takes a second to answer with what it had when it was asked. */
function world() {
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, retry: false } } })
  const server = { notes: [item('a')], asked: [] as string[] }
  const answer = <T>(kind: string, data: T) => {
    server.asked.push(kind)
    return new Promise<T>((resolve) => setTimeout(resolve, 1_000, data))
  }
  const list = keys.list({ view: 'all' })
  const observer = new InfiniteQueryObserver(client, {
    queryKey: list,
    queryFn: (): Promise<ListPage> => answer('list', { items: [...server.notes], nextCursor: null }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: () => undefined,
  })
  const close = observer.subscribe(() => undefined)
  const counts = () => answer('tags', [{ tag: 'plan', notes: server.notes.length }])
  new QueryObserver<TagCount[]>(client, { queryKey: keys.tags, queryFn: counts }).subscribe(() => undefined)
  const cache = createNoteCache(client, createRefresh(client))
  const shown = () => itemsOf(client.getQueryData<Pages>(list) ?? { pages: [] }).map(({ id, version }) => `${id}${version}`)
  const tags = () => client.getQueryData<TagCount[]>(keys.tags)?.[0]?.notes
  return { client, server, cache, shown, tags, list, close }
}

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

it('what happens while the list is read is in it afterwards, and nothing is asked again for it', async () => {
  const w = world()
  w.server.notes = []
  await vi.advanceTimersByTimeAsync(500)
  w.cache.put(item('b'))
  w.cache.put(item('c', 2))
  w.cache.put(item('b', 3))
  await vi.advanceTimersByTimeAsync(600)
  expect(w.shown()).toEqual(['b3', 'c2', 'a1'])
  void w.client.refetchQueries({ queryKey: w.list })
  w.cache.drop('c')
  await vi.advanceTimersByTimeAsync(30_000)
  expect(w.server.asked.filter((kind) => kind === 'list').length).toBe(2)
})

it('an answer that is newer than an event keeps what it knows', async () => {
  const w = world()
  w.server.notes = [item('b', 5)]
  await vi.advanceTimersByTimeAsync(1_000)
  void w.client.refetchQueries({ queryKey: w.list })
  w.cache.put(item('b', 4))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(w.shown()).toEqual(['b5'])
})

it('a request that is cancelled takes nothing back', async () => {
  const w = world()
  await vi.advanceTimersByTimeAsync(1_000)
  void w.client.refetchQueries({ queryKey: w.list }).catch(() => undefined)
  w.cache.put(item('b', 2))
  await w.client.cancelQueries({ queryKey: w.list })
  await vi.advanceTimersByTimeAsync(0)
  expect(w.shown()).toEqual(['b2', 'a1'])
})

it('what was stale stays stale', async () => {
  const w = world()
  await vi.advanceTimersByTimeAsync(1_000)
  await w.client.invalidateQueries({ queryKey: w.list, refetchType: 'none' })
  w.cache.put(item('b', 2))
  expect(w.shown()).toEqual(['b2', 'a1'])
  expect(w.client.getQueryState(w.list)?.isInvalidated).toBe(true)
})

it('numbers of tags are read once more if the server may have counted a change already', async () => {
  const w = world()
  w.server.notes = [item('a'), item('b')]
  void w.client.refetchQueries({ queryKey: keys.tags })
  await vi.advanceTimersByTimeAsync(1_100)
  for (const id of ['b', 'c', 'd']) w.cache.put(item(id))
  w.server.notes = ['a', 'b', 'c', 'd'].map((id) => item(id))
  await vi.advanceTimersByTimeAsync(40_000)
  expect(w.tags()).toBe(4)
  expect(w.server.asked.filter((kind) => kind === 'tags').length).toBe(2)
  w.cache.put(item('e'))
  await vi.advanceTimersByTimeAsync(40_000)
  expect(w.tags()).toBe(5)
  expect(w.server.asked.filter((kind) => kind === 'tags').length).toBe(2)
})
