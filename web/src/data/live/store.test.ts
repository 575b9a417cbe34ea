// @vitest-environment jsdom
import { QueryClient, QueryObserver, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import { ApiError } from '@/api/problem'
import { WritePause } from '@/api/writePause'
import { i18n } from '@/i18n'
import { keys } from '../runtime/keys'
import { runtimeKey, type Runtime } from '../runtime'
import { useSession } from '../session/store'
import { useLive } from './store'

/** The browser's end of the live socket; the test is the server. */
class Socket {
  static last: Socket
  onopen?: () => void
  onmessage?: (message: { data: string }) => void
  onclose?: () => void
  constructor() {
    Socket.last = this
  }
  addEventListener() {}
  send() {}
  close() {}
  async greets(cursor: string) {
    this.onopen?.()
    await vi.advanceTimersByTimeAsync(0)
    this.says({ type: 'ready', cursor })
  }
  says(frame: object) {
    this.onmessage?.({ data: JSON.stringify(frame) })
  }
}

/** A page that shows a list, the tags and a note, and draws this random number. */
async function page(random: number) {
  vi.spyOn(Math, 'random').mockReturnValue(random)
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, retry: false } } })
  const runtime = {
    keeper: { subscribe: () => undefined, token: () => Promise.resolve('token') },
    suspension: { on: false, listen: () => undefined, check: () => Promise.resolve() },
    moving: {},
    diskFull: new WritePause('disk-full', 45_000),
    drafts: { all: () => Promise.resolve([]) },
  }
  const app = createApp(() => {
    useSession().user = { id: 'bob' } as never
    useLive()
    return () => undefined
  })
  app.provide(runtimeKey, runtime as unknown as Runtime)
  app.use(createPinia()).use(i18n).use(VueQueryPlugin, { queryClient: client })
  const asked: Record<string, number> = {}
  let since = Date.now()
  for (const queryKey of [keys.list({ view: 'all' }), keys.tags, keys.note('n'), keys.workspace]) {
    client.setQueryData(queryKey, { pages: [] })
    const queryFn = () => Promise.resolve((asked[queryKey[0]] = Date.now() - since))
    new QueryObserver(client, { queryKey, queryFn }).subscribe(() => undefined)
  }
  app.mount(document.createElement('div'))
  await Socket.last.greets('10')
  await vi.advanceTimersByTimeAsync(5)
  const opened = { ...asked }
  await vi.advanceTimersByTimeAsync(10_000)
  for (const kind of Object.keys(asked)) delete asked[kind]
  since = Date.now()
  return { client, asked, opened, runtime }
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('WebSocket', Socket)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

it('a page that starts without a cursor reads again at once what events may have changed', async () => {
  const { opened } = await page(0.9)
  expect(Object.keys(opened).sort()).toEqual(['note', 'notes', 'tags'])
})

it('an event that overtakes the first response of a list is applied to it', async () => {
  const { client } = await page(0)
  const queryKey = keys.list({ view: 'mine' })
  const old = { pages: [{ items: [{ id: 'a', version: 1, title: 'Old', tags: [], role: 'owner', trashedAt: null }] }] }
  client.clear()
  void client.prefetchQuery({ queryKey, queryFn: () => new Promise((resolve) => setTimeout(resolve, 3_000, old)) })
  Socket.last.onclose?.()
  await vi.advanceTimersByTimeAsync(1_000)
  await Socket.last.greets('10')
  const data = { noteId: 'a', version: 2, title: 'New' }
  Socket.last.says({ type: 'event', event: 'note.v1.NoteChanged', id: 'e', cursor: '11', data })
  await vi.advanceTimersByTimeAsync(3_000)
  expect(client.getQueryData(queryKey)).toMatchObject({ pages: [{ items: [{ title: 'New' }] }] })
})

it('pages that missed events come back over several seconds, and read the open note first', async () => {
  const { asked } = await page(0.9)
  Socket.last.says({ type: 'resync' })
  await vi.advanceTimersByTimeAsync(10_000)
  expect(asked).toEqual({ note: 900, notes: 5_400, tags: 5_400, workspace: 5_400 })
})

it('pages whose requests failed do not repeat them in the same second', async () => {
  const { client, asked } = await page(0.5)
  client.getQueryCache().find({ queryKey: keys.tags })!.setState({ status: 'error' })
  Socket.last.onclose?.()
  await vi.advanceTimersByTimeAsync(1_000)
  await Socket.last.greets('11')
  await vi.advanceTimersByTimeAsync(10_000)
  expect(asked).toEqual({ tags: 4_000 })
})

it('says that the disk is full from a refused change until one is accepted', async () => {
  const { runtime } = await page(0.5)
  const refusing = runtime.diskFull.watching(() => Promise.reject(new ApiError(503, 'disk-full', '', 't')))
  await expect(refusing('/api/v1/notes/n/changes', { method: 'POST' })).rejects.toMatchObject({ temporary: true })
  expect(useLive().trouble).toBe('diskFull')

  const accepting = runtime.diskFull.watching(() => Promise.resolve(undefined as never))
  await accepting('/api/v1/notes/n/changes', { method: 'POST' })
  expect(useLive().trouble).toBeUndefined()
})
