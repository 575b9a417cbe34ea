import { QueryClient, QueryObserver } from '@tanstack/vue-query'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Note, NoteItem, Share } from '@/api/gen/note'
import type { LiveEvent } from '@/api/live/events'
import { createNoteCache } from '../cache/cache'
import { keys, type NoteFilter } from '../runtime/keys'
import type { Pages } from '../cache/lists'
import { applyEvent, type Audience } from './apply'
import { createRefresh } from '../cache/refresh'

const ann = { id: 'ann', name: 'Ann' }

function note(id: string, change: Partial<Note> = {}): Note {
  return {
    id,
    title: id,
    body: 'body',
    tags: [],
    version: 1,
    owner: ann,
    role: 'editor',
    pinned: false,
    archived: false,
    createdAt: '2026-01-01T00:00:00Z',
    updatedAt: '2026-01-01T00:00:00Z',
    updatedBy: ann,
    trashedAt: null,
    restricted: false,
    hasChildren: false,
    createdBy: ann,
    ...change,
  }
}

const item = (id: string, change: Partial<NoteItem> = {}): NoteItem => {
  const { body, ...rest } = note(id)
  return { ...rest, excerpt: body, shared: true, ...change }
}

/** Three notes, newest first, in a list that has been read to its end. */
const notes = () => [item('c', { tags: ['Plan'] }), item('b'), item('a')]
const entry = { title: 'Plan', excerpt: 'We start.', tags: ['plan', 'new'], ownerId: 'ann', ownerName: 'Ann', updatedAt: '2026-02-01T00:00:00.5Z' }

/** Bob's page. Its server counts what it is asked for. */
function world(list = notes()) {
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity, retry: false } } })
  const asked = vi.fn<(kind: string) => void>()
  const show = (queryKey: readonly unknown[], data: unknown) => {
    client.setQueryData(queryKey, data)
    const read = () => {
      asked(queryKey.join(' ').trim())
      return Promise.resolve(client.getQueryData(queryKey))
    }
    new QueryObserver(client, { queryKey, queryFn: read }).subscribe(() => undefined)
  }
  const pages = (items: NoteItem[], nextCursor: string | null = null): Pages => ({ pages: [{ items, nextCursor, end: items.at(-1) }], pageParams: [undefined] })
  show(keys.list({ view: 'all' }), pages(list))
  show(keys.tags, [{ tag: 'Plan', notes: 1 }])
  const refresh = createRefresh(client)
  const to = {
    me: 'bob',
    nameOf: (id: string) => (id === 'ann' ? 'Ann' : ''),
    rename: vi.fn(),
    isOpen: vi.fn<(id: string) => boolean>(() => false),
    noteStale: vi.fn(),
    noteLost: vi.fn(),
    told: vi.fn(),
  } satisfies Audience
  const cached = { client, refresh, notes: createNoteCache(client, refresh) }
  const apply = (type: LiveEvent['type'], data: object) => applyEvent(cached, to, { type, id: 'e', data } as LiveEvent)
  const items = (filter: NoteFilter = { view: 'all' }) => client.getQueryData<Pages>(keys.list(filter))!.pages.flatMap((page) => page.items)
  const order = (filter?: NoteFilter) => items(filter).map(({ id }) => id).join('')
  const tags = () => client.getQueryData<{ tag: string; notes: number }[]>(keys.tags)!.map((one) => `${one.tag} ${one.notes}`)
  return { client, to, apply, items, order, tags, show, pages, asked, notes: cached.notes }
}

/** What the page asks for within half a minute. */
async function requests({ asked }: ReturnType<typeof world>): Promise<string[]> {
  await vi.advanceTimersByTimeAsync(30_000)
  return asked.mock.calls.flat()
}

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

describe('a change', () => {
  it('is shown everywhere at once, newest first, and asks for nothing', async () => {
    const w = world()
    w.client.setQueryData(keys.note('a'), note('a'))
    w.apply('note.v1.NoteChanged', { noteId: 'a', version: 2, actorId: 'ann', body: '# New words', updatedAt: '2026-02-01T00:00:00Z' })
    expect(w.client.getQueryData<Note>(keys.note('a'))).toMatchObject({ version: 2, body: '# New words', title: 'a' })
    expect(w.order()).toBe('acb')
    expect(w.items()[0]).toMatchObject({ version: 2, excerpt: '# New words' })
    expect(await requests(w)).toEqual([])
  })

  it('of the past is ignored', () => {
    const w = world()
    w.client.setQueryData(keys.note('c'), note('c'))
    w.apply('note.v1.NoteChanged', { noteId: 'c', version: 1, body: 'again' })
    expect(w.client.getQueryData<Note>(keys.note('c'))?.body).toBe('body')
    expect(w.items()[0]?.excerpt).toBe('body')
  })

  it.each([
    ['with a gap', { version: 3, body: 'x' }],
    ['without its long body', { version: 2, bodyOmitted: true, excerpt: 'x' }],
  ])('%s is fetched if the note is open', (_, data) => {
    const w = world()
    w.client.setQueryData(keys.note('c'), note('c'))
    w.apply('note.v1.NoteChanged', { noteId: 'c', ...data })
    expect(w.to.noteStale).toHaveBeenCalledWith('c')
  })

  it('without its long body shows how it begins', async () => {
    const w = world()
    w.apply('note.v1.NoteChanged', { noteId: 'b', version: 2, bodyOmitted: true, excerpt: 'It begins', updatedAt: '2026-02-01T00:00:00Z' })
    expect(w.items()[0]).toMatchObject({ id: 'b', excerpt: 'It begins' })
    expect(await requests(w)).toEqual([])
  })

  it('of tags moves the note between lists and corrects the numbers', async () => {
    const w = world()
    w.show(keys.list({ view: 'all', tag: 'plan' }), w.pages([item('c', { tags: ['Plan'] })]))
    w.apply('note.v1.NoteChanged', { noteId: 'c', version: 2, tags: {} })
    w.apply('note.v1.NoteChanged', { noteId: 'b', version: 2, tags: { values: ['a', 'PLAN', 'z'] } })
    expect(w.order({ view: 'all', tag: 'plan' })).toBe('b')
    expect(w.tags()).toEqual(['a 1', 'PLAN 1', 'z 1'])
  })

  it('of a note that no list contains asks once for the lists that have more pages, however often it changes', async () => {
    const w = world()
    w.show(keys.list({ view: 'shared' }), w.pages(Array.from({ length: 50 }, (_, i) => item(`s${i}`)), 'more'))
    for (let version = 2; version < 50; version++) w.apply('note.v1.NoteChanged', { noteId: 'old', version, body: 'x' })
    expect(await requests(w)).toEqual(['notes list shared'])
  })

  it('of the tags of such a note asks for the lists of tags', async () => {
    const w = world()
    w.show(keys.list({ view: 'all', tag: 'Plan' }), w.pages([]))
    w.apply('note.v1.NoteChanged', { noteId: 'old', version: 2, tags: { values: ['plan'] } })
    expect((await requests(w)).sort()).toEqual(['notes list all Plan', 'tags'])
  })

  it('after a missed one asks for the lists that show the note', async () => {
    const w = world()
    w.apply('note.v1.NoteChanged', { noteId: 'c', version: 5, title: 'x' })
    expect(await requests(w)).toEqual(['notes list all'])
  })
})

describe('typing', () => {
  const typed = { noteId: 'c', version: 7, bodyOmitted: true, excerpt: 'letters', edits: [], updatedAt: '2026-02-01T00:00:00Z' }

  it('of others changes the lists, though most versions are left out', async () => {
    const w = world()
    w.apply('note.v1.NoteChanged', typed)
    expect(await requests(w)).toEqual([])
    expect(w.notes.known('c')).toMatchObject({ version: 7, excerpt: 'letters' })
  })

  it('in an open note is nothing to read again', () => {
    const w = world()
    w.to.isOpen.mockReturnValue(true)
    w.apply('note.v1.NoteChanged', typed)
    expect(w.to.noteStale).not.toHaveBeenCalled()
  })
})

describe('a new note', () => {
  const data = { noteId: 'n', version: 1, actorId: 'bob', title: 'New', body: '# It\n\nbegins', tags: ['plan', 'new'], updatedAt: '2026-02-01T00:00:00Z' }

  it('is put into the lists that it belongs to, and its tags are counted', async () => {
    const w = world()
    await vi.advanceTimersByTimeAsync(10_000)
    for (const view of ['mine', 'shared', 'pinned', 'trash'] as const) w.show(keys.list({ view }), w.pages([]))
    w.show(keys.list({ view: 'all', tag: 'New' }), w.pages([]))
    w.apply('note.v1.NoteCreated', data)
    w.apply('note.v1.NoteCreated', data)
    expect(w.order()).toBe('ncba')
    expect(w.items()[0]).toMatchObject({ title: 'New', excerpt: '# It\n\nbegins', role: 'owner', shared: false })
    expect([w.order({ view: 'mine' }), w.order({ view: 'all', tag: 'New' })]).toEqual(['n', 'n'])
    expect(w.order({ view: 'shared' }) + w.order({ view: 'pinned' }) + w.order({ view: 'trash' })).toBe('')
    expect(w.tags()).toEqual(['new 1', 'Plan 2'])
    expect(await requests(w)).toEqual([])
  })

  it('does not hide the marks that it has got since', () => {
    const w = world()
    w.notes.add({ ...note('n'), role: 'owner' })
    w.notes.mark('n', { pinned: true })
    w.apply('note.v1.NoteCreated', data)
    expect(w.items().find(({ id }) => id === 'n')?.pinned).toBe(true)
  })

  it('comes 3,000 times and costs a few requests', async () => {
    const w = world()
    for (let i = 0; i < 3_000; i++) {
      const at = new Date(Date.UTC(2026, 1, 1) + i).toISOString()
      w.apply('note.v1.NoteCreated', { ...data, noteId: `n${i}`, tags: [], updatedAt: at })
      await vi.advanceTimersByTimeAsync(10)
    }
    expect(w.items()[0]?.id).toBe('n2999')
    expect((await requests(w)).length).toBeLessThan(20)
  })
})

describe('a share', () => {
  const data = { noteId: 'n', version: 4, personId: 'bob', actorId: 'ann', role: 'viewer', title: 'Plan' }

  it('is told to the person it is for, and shown', async () => {
    const w = world()
    await vi.advanceTimersByTimeAsync(10_000)
    w.apply('note.v1.NoteShared', { ...data, entry })
    expect(w.to.told).toHaveBeenCalledWith({ kind: 'shared', noteId: 'n', by: 'ann', title: 'Plan', role: 'viewer' })
    expect(w.to.rename).toHaveBeenCalledWith('ann', 'Ann')
    expect(w.order()).toBe('ncba')
    expect(w.items()[0]).toMatchObject({ excerpt: 'We start.', role: 'viewer', version: 4, owner: ann, shared: true })
    expect(w.tags()).toEqual(['new 1', 'Plan 2'])
    expect(await requests(w)).toEqual(['tags'])
  })

  it('by an older version asks for the lists', async () => {
    const w = world()
    w.apply('note.v1.NoteShared', data)
    expect(await requests(w)).toEqual(expect.arrayContaining(['notes list all', 'tags']))
  })

  it('in another role is told as such', () => {
    const w = world()
    w.apply('note.v1.NoteShared', { ...data, noteId: 'c', entry })
    expect(w.to.told).toHaveBeenCalledWith({ kind: 'role', noteId: 'c', by: 'ann', title: 'Plan', role: 'viewer' })
    expect(w.to.noteStale).toHaveBeenCalledWith('c')
    expect(w.items()[0]).toMatchObject({ id: 'c', role: 'viewer', title: 'c' })
    expect(w.tags()).toEqual(['Plan 1'])
  })

  it('with somebody else is nothing to tell', () => {
    const w = world()
    w.apply('note.v1.NoteShared', { ...data, noteId: 'c', personId: 'eve' })
    expect(w.to.told).not.toHaveBeenCalled()
  })

  it('taken away makes the note disappear at once', async () => {
    const w = world()
    w.client.setQueryData(keys.note('c'), note('c'))
    w.client.setQueryData(keys.search('c'), [item('c'), item('a')])
    await vi.advanceTimersByTimeAsync(10_000)
    w.apply('note.v1.NoteUnshared', { noteId: 'c', personId: 'bob', actorId: 'ann' })
    expect(w.order()).toBe('ba')
    expect(w.tags()).toEqual([])
    expect(w.client.getQueryData(keys.note('c'))).toBeUndefined()
    expect(w.client.getQueryData(keys.search('c'))).toEqual([item('a')])
    expect(w.to.noteLost).toHaveBeenCalledWith('c')
    expect(w.to.told).toHaveBeenCalledWith({ kind: 'unshared', noteId: 'c', by: 'ann', title: 'c' })
    expect(await requests(w)).toEqual([])
  })

  it('taken from somebody else leaves the note, which is the person’s alone after the last one', () => {
    const w = world()
    w.client.setQueryData(keys.shares('c'), [{ userId: 'eve' }, { userId: 'dan' }] as Share[])
    w.apply('note.v1.NoteUnshared', { noteId: 'c', personId: 'eve', actorId: 'ann' })
    expect(w.items()[0]?.shared).toBe(true)
    w.apply('note.v1.NoteUnshared', { noteId: 'c', personId: 'dan', actorId: 'ann' })
    expect(w.items()[0]?.shared).toBe(false)
    expect(w.order()).toBe('cba')
  })
})

describe('the trash', () => {
  it('takes notes and their tags away, and gives them back as they were', async () => {
    const w = world([item('c', { tags: ['Plan'], pinned: true }), item('b'), item('a')])
    await vi.advanceTimersByTimeAsync(10_000)
    w.apply('note.v1.NoteTrashed', { noteId: 'c', version: 2 })
    w.apply('note.v1.NoteTrashed', { noteId: 'c', version: 2 })
    expect([w.order(), w.tags()]).toEqual(['ba', []])
    expect(w.to.noteLost).toHaveBeenCalledWith('c')
    w.apply('note.v1.NoteRestored', { noteId: 'c', version: 3, entry: { ...entry, tags: ['Plan'] } })
    expect([w.order(), w.tags()]).toEqual(['cba', ['Plan 1']])
    expect(w.items()[0]).toMatchObject({ version: 3, pinned: true, role: 'editor' })
    expect(w.to.noteStale).toHaveBeenCalledWith('c')
    expect(await requests(w)).toEqual([])
  })

  it('gives back a note that this page has not seen: it asks, since the person may have archived it', async () => {
    const w = world()
    w.apply('note.v1.NoteRestored', { noteId: 'x', version: 3, entry })
    expect(w.order()).toBe('cba')
    expect((await requests(w)).sort()).toEqual(['notes list all', 'tags'])
  })
})

describe('the rest', () => {
  it('marks pins, and unpins by absence', async () => {
    const w = world()
    w.client.setQueryData(keys.note('b'), note('b'))
    w.show(keys.list({ view: 'pinned' }), w.pages([]))
    w.apply('note.v1.NotePinned', { noteId: 'b', personId: 'bob', pinned: true })
    expect([w.client.getQueryData<Note>(keys.note('b'))?.pinned, w.order({ view: 'pinned' }), w.order()]).toEqual([true, 'b', 'cba'])
    w.apply('note.v1.NotePinned', { noteId: 'b', personId: 'bob' })
    expect([w.client.getQueryData<Note>(keys.note('b'))?.pinned, w.order({ view: 'pinned' })]).toEqual([false, ''])
    expect(await requests(w)).toEqual([])
  })

  it('moves archived notes, whose tags do not count', () => {
    const w = world()
    w.show(keys.list({ view: 'archived' }), w.pages([]))
    w.apply('note.v1.NoteArchived', { noteId: 'c', personId: 'bob', archived: true })
    expect([w.order(), w.order({ view: 'archived' }), w.tags()]).toEqual(['ba', 'c', []])
    w.apply('note.v1.NoteArchived', { noteId: 'c', personId: 'bob' })
    expect([w.order(), w.order({ view: 'archived' }), w.tags()]).toEqual(['cba', '', ['Plan 1']])
  })

  it('learns names', () => {
    const w = world()
    w.apply('user.v1.UserRenamed', { userId: 'ann', name: 'Anna' })
    expect(w.to.rename).toHaveBeenCalledWith('ann', 'Anna')
  })
})
