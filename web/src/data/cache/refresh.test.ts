import { focusManager, QueryClient, QueryObserver } from '@tanstack/vue-query'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createRefresh } from './refresh'

/** Two queries on the screen, one that nothing uses, and a server that answers after 100 ms. */
function world(random = 0) {
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, retry: false } } })
  const start = Date.now()
  /** What was asked, and after how many milliseconds. */
  const asked: string[] = []
  const read = (kind: string) => () => {
    asked.push(`${kind} ${Date.now() - start}`)
    return new Promise((answer) => setTimeout(answer, 100, kind))
  }
  for (const kind of ['notes', 'tags', 'people']) client.setQueryData([kind], 'old')
  const show = (kind: string) => new QueryObserver(client, { queryKey: [kind], queryFn: read(kind) }).subscribe(() => undefined)
  show('notes')
  show('tags')
  return { client, asked, read, show, refresh: createRefresh(client, () => random) }
}

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
  focusManager.setFocused(undefined)
})

it('the first request is not delayed, and many events cause one every two seconds', async () => {
  const w = world()
  for (let i = 0; i < 50; i++) {
    w.refresh.stale(['notes'])
    await vi.advanceTimersByTimeAsync(100)
  }
  await vi.advanceTimersByTimeAsync(60_000)
  expect(w.asked).toEqual(['notes 0', 'notes 2000', 'notes 4000', 'notes 6000'])
})

it('kinds do not wait for each other', async () => {
  const w = world()
  w.refresh.stale(['notes'])
  w.refresh.stale(['tags'])
  await vi.advanceTimersByTimeAsync(0)
  expect(w.asked).toEqual(['notes 0', 'tags 0'])
})

it('the next request waits for a slow answer', async () => {
  const w = world()
  w.refresh.ask('notes', 'slow', () => new Promise((answer) => setTimeout(answer, 9_000)))
  await vi.advanceTimersByTimeAsync(10)
  w.refresh.stale(['notes'])
  await vi.advanceTimersByTimeAsync(8_900)
  expect(w.asked).toEqual([])
  await vi.advanceTimersByTimeAsync(100)
  expect(w.asked.length).toBe(1)
})

it('what nothing uses is only marked stale, and read when something shows it', async () => {
  const w = world()
  w.refresh.stale(['people'])
  await vi.advanceTimersByTimeAsync(10_000)
  expect(w.asked).toEqual([])
  w.show('people')
  expect(w.asked).toEqual(['people 10000'])
})

it('an answer that is older than an event does not count as new', async () => {
  const w = world()
  void w.client.fetchQuery({ queryKey: ['people'], queryFn: w.read('people'), staleTime: 0 })
  w.refresh.stale(['people'])
  await vi.advanceTimersByTimeAsync(200)
  w.show('people')
  expect(w.asked).toEqual(['people 0', 'people 200'])
})

it('a hidden page asks when somebody looks at it', async () => {
  const w = world()
  w.refresh.stale(['tags'], 5_000)
  focusManager.setFocused(false)
  w.refresh.stale(['notes'])
  await vi.advanceTimersByTimeAsync(60_000)
  expect(w.asked).toEqual([])
  focusManager.setFocused(true)
  await vi.advanceTimersByTimeAsync(0)
  expect(w.asked).toEqual(['tags 60000', 'notes 60000'])
})

it('pages that ask at the same time are spread, and further events do not bring them together', async () => {
  const w = world(0.5)
  for (let i = 0; i < 10; i++) w.refresh.stale(['notes'], 6_000)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(w.asked).toEqual(['notes 3000'])
})

it('an answer that may be older than the event is not enough', async () => {
  const w = world()
  void w.client.refetchQueries({ queryKey: ['notes'] })
  await vi.advanceTimersByTimeAsync(50)
  w.refresh.stale(['notes'])
  await vi.advanceTimersByTimeAsync(10_000)
  expect(w.asked).toEqual(['notes 0', 'notes 100'])
})

it('a failed request does not stop the next one', async () => {
  const w = world()
  w.refresh.ask('notes', 'broken', () => Promise.reject(new Error('away')))
  await vi.advanceTimersByTimeAsync(10)
  w.refresh.stale(['notes'])
  await vi.advanceTimersByTimeAsync(10_000)
  expect(w.asked).toEqual(['notes 2000'])
})
