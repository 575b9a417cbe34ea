// @vitest-environment jsdom
import { ChangeSet } from '@codemirror/state'
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import type { NewEdit, Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { Browser } from '@/testing/saving/browser'
import { keys } from '../runtime/keys'
import { runtimeKey, type Runtime } from '../runtime'
import { useSession } from '../session/store'
import type { Draft } from '../offline/drafts'
import { loadSession, useEditing } from './store'

vi.mock('vue-router', () => ({ useRouter: () => ({}) }))

const ann = { id: 'ann', name: 'Ann' }
const note: Note = {
  id: 'n1',
  title: 'Plan',
  body: 'one',
  tags: [],
  version: 1,
  owner: ann,
  role: 'owner',
  pinned: false,
  archived: false,
  createdAt: '2026-01-01T00:00:00Z',
  updatedAt: '2026-01-01T00:00:00Z',
  updatedBy: ann,
  trashedAt: null,
  restricted: false,
  hasChildren: false,
  createdBy: { id: 'ann', name: 'Ann' },
}
const draft: Draft = {
  key: 'd1',
  userId: 'ann',
  noteId: 'n1',
  base: { title: 'Plan', body: 'one', tags: [], version: 1 },
  mine: { title: 'Plan', body: 'one more', tags: [] },
  edits: [{ key: 'k1', change: [3, [0, ' more']] }],
  createKey: 'c',
  tab: 'other',
  savedAt: 1,
}

let browser: Browser

const wait = (time: number) => vi.advanceTimersByTimeAsync(time)

await loadSession() // a real import does not follow fake timers

async function open(drafts: Draft[], read = () => Promise.resolve(note)) {
  const tab = browser.open()
  for (const one of drafts) browser.records.set(one.key, { ...one })
  Object.defineProperty(navigator, 'locks', { value: tab.locks, configurable: true })
  vi.stubGlobal('BroadcastChannel', function (name: string) {
    return tab.channel(name)
  })
  const type = vi.fn((_id: string, { key, change }: NewEdit) =>
    Promise.resolve({ version: 2, versions: [{ version: 2, edits: [{ key, actorId: 'ann', change }] }] }),
  )
  const verify = () => Promise.resolve({ version: 1 })
  const runtime = {
    tab: 'this',
    notes: { type, read, verify, changes: () => Promise.resolve({ version: 1, versions: [] }) },
    people: { all: () => Promise.resolve([]) },
    keeper: { subscribe: () => undefined },
    drafts: tab.drafts,
  }
  const client = new QueryClient()
  client.setQueryData(keys.note('n1'), note)
  const app = createApp(() => undefined)
  app.provide(runtimeKey, runtime as unknown as Runtime)
  app.use(createPinia()).use(VueQueryPlugin, { queryClient: client })
  app.runWithContext(useSession).user = { id: 'ann' } as never
  const editing = app.runWithContext(useEditing)
  while (!editing.adopted) await wait(10)
  await editing.open(note)
  const release = editing.hold(editing.find('n1')!)
  return { editing, client, type, release }
}

beforeEach(() => {
  browser = new Browser()
  vi.useFakeTimers()
})
afterEach(() => {
  vi.clearAllTimers()
  vi.useRealTimers()
})

it('shows a live event in the open note and in the cached one', async () => {
  const { editing, client } = await open([])
  editing.hear({ noteId: 'n1', version: 2, actorId: 'ben', bodyOmitted: true, edits: [{ key: 'k', actorId: 'ben', change: [3, [0, '!']] }] })
  expect(editing.find('n1')?.mine.body).toBe('one!')
  expect(client.getQueryData(keys.note('n1'))).toMatchObject({ body: 'one!', version: 2, updatedBy: { id: 'ben' } })
})

it('caches the text of an event that had to wait for a response', async () => {
  const { editing, client, type } = await open([])
  type.mockImplementation((_, { key }) => {
    const versions = [
      { version: 2, edits: [{ key: 'k', actorId: 'ben', change: [3, [0, '!']] }] },
      { version: 3, edits: [{ key, actorId: 'ann', change: [[0, '¡'], 4] }] },
    ]
    for (const version of versions) editing.hear({ noteId: 'n1', ...version })
    return Promise.resolve({ version: 3, versions })
  })
  editing.find('n1')!.type(ChangeSet.of({ from: 0, insert: '¡' }, 3))
  await Promise.all([editing.flushAll(), wait(100)])
  expect(client.getQueryData(keys.note('n1'))).toMatchObject({ body: '¡one!', version: 3 })
})

it('reads the title of an event that the open note could not take', async () => {
  const { editing } = await open([], () => Promise.resolve({ ...note, version: 3, title: 'Flat' }))
  editing.hear({ noteId: 'n1', version: 3, title: 'Flat' })
  await vi.waitFor(() => expect(editing.find('n1')?.mine.title).toBe('Flat'))
})

it('reads a note again whose old text arrives after a draft was sent', async () => {
  let answer: (old: Note) => void
  const { editing, client, type, release } = await open([{ ...draft, tab: 'closed' }], () => new Promise((resolve) => (answer = resolve)))
  await vi.waitFor(() => expect(type).toHaveBeenCalled())
  release()
  await vi.waitFor(() => expect(editing.find('n1')).toBeUndefined())
  answer!(note)
  await vi.waitFor(() => expect(client.isFetching()).toBe(0))
  expect(client.getQueryState(keys.note('n1'))?.isInvalidated).toBe(true)
})

it('sends a draft that the device was slow to find', async () => {
  browser.health = 'hangs'
  const { type } = await open([draft])
  expect(type).not.toHaveBeenCalled()
  browser.health = 'works'
  await wait(5_000)
  expect(type).toHaveBeenCalledOnce()
})

it('sends a draft once although the device cannot write', async () => {
  browser.health = 'full'
  const { type } = await open([draft])
  await wait(10_000)
  expect([type.mock.calls.length, browser.records.size]).toEqual([1, 0])
})

it('sends the draft of another tab when that tab has closed, though the note is open', async () => {
  const other = browser.open()
  void other.locks.request('nw-tab-other', () => new Promise(() => undefined))
  const { editing, type } = await open([draft])
  const shown = editing.find('n1')!
  await wait(10_000)
  expect([shown.mine.body, editing.stateOf(shown)]).toEqual(['one', 'elsewhere'])
  other.close()
  await wait(5_000)
  expect(type.mock.lastCall?.[1]).toMatchObject({ key: 'k1', version: 1 })
  expect([editing.find('n1'), editing.stateOf(shown)]).toEqual([shown, 'saved'])
})

it('does not take a new note for lost because the server does not know its temporary id', async () => {
  const { editing } = await open([], () => Promise.reject(new ApiError(404, 'not-found', '', 't')))
  const session = await editing.compose()
  await editing.catchUp(session.key)
  expect(session.isLost).toBe(false)
})
