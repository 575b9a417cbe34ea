// @vitest-environment jsdom
import { ChangeSet } from '@codemirror/state'
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import type { NewEdit, Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { keys } from '../runtime/keys'
import { runtimeKey, type Runtime } from '../runtime'
import { useSession } from '../session/store'
import type { Draft } from '../offline/drafts'
import { useEditing } from './store'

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

/** The locks of open tabs. */
const held = new Map<string, () => void>()
const locks = {
  query: () => Promise.resolve({ held: [...held.keys()].map((name) => ({ name })) }),
  request: async (name: string, use: () => Promise<unknown>) => {
    if (held.has(name)) await new Promise<void>((free) => held.set(name, free))
    await use()
  },
}

async function open(drafts: Draft[] | Promise<Draft[]>, read = () => Promise.resolve(note)) {
  const type = vi.fn((_id: string, { key, change }: NewEdit) =>
    Promise.resolve({ version: 2, versions: [{ version: 2, edits: [{ key, actorId: 'ann', change }] }] }),
  )
  const verify = () => Promise.resolve({ version: 1 })
  const runtime = {
    tab: 'this',
    notes: { type, read, verify, changes: () => Promise.resolve({ version: 1, versions: [] }) },
    people: { all: () => Promise.resolve([]) },
    keeper: { subscribe: () => undefined },
    drafts: { all: () => Promise.resolve(drafts), put: () => Promise.resolve(), remove: () => Promise.resolve() },
  }
  const client = new QueryClient()
  client.setQueryData(keys.note('n1'), note)
  const app = createApp(() => undefined)
  app.provide(runtimeKey, runtime as unknown as Runtime)
  app.use(createPinia()).use(VueQueryPlugin, { queryClient: client })
  app.runWithContext(useSession).user = { id: 'ann' } as never
  const editing = app.runWithContext(useEditing)
  await vi.waitFor(() => expect(editing.adopted).toBe(true))
  await editing.open(note)
  const release = editing.hold(editing.find('n1')!)
  return { editing, client, type, release }
}

beforeEach(() => void Object.defineProperty(navigator, 'locks', { value: locks, configurable: true }))
afterEach(() => {
  held.clear()
  Reflect.deleteProperty(navigator, 'locks')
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
  await editing.flushAll()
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
  vi.useFakeTimers()
  let find: (drafts: Draft[]) => void
  const opening = open(new Promise((resolve) => (find = resolve)))
  await vi.advanceTimersByTimeAsync(2_000)
  const { type } = await opening
  expect(type).not.toHaveBeenCalled()
  find!([draft])
  await vi.waitFor(() => expect(type).toHaveBeenCalled())
  vi.useRealTimers()
})

it('sends the draft of another tab when that tab has closed, though the note is open', async () => {
  held.set('nw-tab-other', () => undefined)
  const { editing, type } = await open([draft])
  const shown = editing.find('n1')
  expect(shown?.mine.body).toBe('one')
  const close = held.get('nw-tab-other')!
  held.delete('nw-tab-other')
  close()
  await vi.waitFor(() => expect(type.mock.lastCall?.[1]).toMatchObject({ key: 'k1', version: 1 }))
  expect(editing.find('n1')).toBe(shown)
})

it('does not take a new note for lost because the server does not know its temporary id', async () => {
  const { editing } = await open([], () => Promise.reject(new ApiError(404, 'not-found', '', 't')))
  const session = await editing.compose()
  await editing.catchUp(session.key)
  expect(session.isLost).toBe(false)
})
