import { expect, it, vi } from 'vitest'
import type { Note, NoteItem } from '@/api/gen/note'
import { ApiError, unreachable } from '@/api/problem'
import type { Records, StoredNote } from './records'
import { searchNotes } from './search'
import { type Sync, syncPinned } from './sync'

vi.mock('./records', () => ({}))

function table() {
  const rows = new Map<string, unknown>()
  return {
    rows,
    all: () => Promise.resolve(new Map(rows)),
    get: (id: string) => Promise.resolve(rows.get(id)),
    put: (id: string, value: unknown) => Promise.resolve(void rows.set(id, value)),
    remove: (ids: string[]) => Promise.resolve(ids.forEach((id) => rows.delete(id))),
  }
}

const file = (digit: number) => `${digit}`.repeat(8) + '-0000-7000-8000-000000000000'
const itemOf = (id: string, more = {}) => ({ id, title: id, tags: [], version: 1, ...more }) as unknown as NoteItem

/** The server has these texts. A note's version is the length of its text, and a picture has 40 bytes. */
function device(texts: Record<string, string>) {
  const records = { notes: table(), pictures: table(), summary: table() }
  const item = (id: string) => itemOf(id, { version: texts[id]!.length })
  const server = {
    list: () => Promise.resolve({ items: Object.keys(texts).map(item), incomplete: [] }),
    note: vi.fn((id: string) => Promise.resolve({ ...item(id), body: texts[id] } as Note)),
    picture: vi.fn((id: string) => Promise.resolve(new File(['x'.repeat(40)], id))),
    dropped: vi.fn(() => Promise.resolve()),
  }
  const { signal } = new AbortController()
  const sync = (more: Partial<Sync> = {}) =>
    syncPinned({ records: records as unknown as Records, ...server, signal, maxBytes: 1_000, ...more })
  const stored = () => [...records.notes.rows.keys(), ...records.pictures.rows.keys()]
  return { records, server, sync, stored }
}

it('fetches what has changed, renews the rest, and deletes what is not listed with its pictures', async () => {
  const texts: Record<string, string> = { same: `![a](/files/${file(1)})`, edited: 'a', lost: `![](/files/${file(2)})` }
  const { records, server, sync, stored } = device(texts)
  await sync()
  vi.clearAllMocks()
  vi.setSystemTime(Date.now() + 60_000)
  delete texts.lost
  texts.edited = `[no picture](/files/${file(3)})`
  const { syncedAt } = await sync()
  vi.useRealTimers()
  expect(stored()).toEqual(['same', 'edited', file(1)])
  expect([server.note.mock.calls, server.picture.mock.calls]).toEqual([[['edited']], []])
  expect(server.dropped).toHaveBeenCalledWith(['lost'])
  expect(records.notes.rows.get('same')).toMatchObject({ listedAt: syncedAt })
})

it('deletes nothing if the list fails', async () => {
  const { sync, stored } = device({ a: `![](/files/${file(1)})` })
  await sync()
  await expect(sync({ list: () => Promise.reject(unreachable('')) })).rejects.toThrow()
  expect(stored()).toEqual(['a', file(1)])
})

it('finds pictures in each spelling, and none in code', async () => {
  const spellings = `![a [b] c](/files/${file(1)}) ![d][e]\n\n    ![](/files/${file(3)})\n\n[e]: /files/${file(2)}`
  const { sync, stored } = device({ a: spellings })
  await sync()
  expect(stored()).toEqual(['a', file(1), file(2)])
})

it('goes on without a note that is gone, or a picture that fails', async () => {
  const { sync, stored } = device({ a: `![](/files/${file(1)})` })
  const gone = () => Promise.reject(new ApiError(404, 'not-found', '', ''))
  expect(await sync({ note: gone })).toMatchObject({ ids: [] })
  expect(await sync({ picture: () => Promise.reject(unreachable('')) })).toMatchObject({
    ids: ['a'],
    missingPictures: 1,
  })
  expect(stored()).toEqual(['a'])
})

it('says what had no room, and does not download it again', async () => {
  const { server, sync } = device({ a: `![](/files/${file(1)}) ![](/files/${file(2)})`, b: 'text' })
  expect(await sync({ maxBytes: 160 })).toMatchObject({ ids: ['a', 'b'], pictures: 1, missingPictures: 1 })
  await sync({ maxBytes: 160 })
  expect(server.picture).toHaveBeenCalledTimes(2)
  expect(await sync({ maxBytes: 50 })).toMatchObject({ ids: ['a'], incomplete: [{ id: 'b' }], pictures: 0 })
})

it('stores nothing after the person has signed out', async () => {
  const { sync, stored } = device({ a: 'text' })
  await expect(sync({ signal: AbortSignal.abort() })).rejects.toThrow()
  expect(stored()).toEqual([])
})

it.each([
  ['failov', ['Failover', 'Büro', 'Old failover']],
  ['buro standby', ['Büro']],
  ['東京', ['Büro']],
  ['where is the stnadby', ['Büro']],
  ['Buero', ['Büro']],
  ['failover without standby', ['Failover', 'Old failover']],
])('searches the device for %j', (query, titles) => {
  const [words, ...without] = query.split(' without ')
  const all = [
    { item: itemOf('Old failover', { retirement: {} }), body: 'failover failover' },
    { item: itemOf('Büro'), body: 'The failover needs a standby. 私は東京にいます' },
    { item: itemOf('Failover'), body: 'Steps' },
  ] as StoredNote[]
  expect(searchNotes(all, { words: words!, without }, 8)!.map(({ title }) => title)).toEqual(titles)
})
