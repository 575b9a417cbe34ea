import { describe, expect, it } from 'vitest'
import type { NoteItem } from '@/api/gen/note'
import type { NoteFilter } from '../runtime/keys'
import { holds, itemsOf, needsReading, pageSize, placed, without, type Pages } from './lists'

const item = (id: string, time: string, change: Partial<NoteItem> = {}) =>
  ({ id, updatedAt: `2026-01-01T00:00:${time}Z`, version: 1, tags: [], role: 'owner', pinned: false, archived: false, trashedAt: null, ...change }) as unknown as NoteItem

const all: NoteFilter = { view: 'all' }
/** Two of three pages. */
const list: Pages = {
  pages: [
    { items: [item('f', '50'), item('e', '40')], nextCursor: 'x', end: item('e', '40') },
    { items: [item('d', '30'), item('c', '20')], nextCursor: 'y', end: item('c', '20') },
  ],
  pageParams: [undefined, 'x'],
}
const order = (pages: Pages) => pages.pages.map(({ items }) => items.map(({ id }) => id).join('')).join(' ')

describe('a note in a list', () => {
  it.each([
    ['55', 'nfe dc'],
    ['50.000001', 'nfe dc'],
    ['50', 'nfe dc'],
    ['49.999', 'fne dc'],
    ['35', 'fe ndc'],
    ['20.5', 'fe dnc'],
    ['10', 'fe dc'],
  ])('that was changed at second %s has its place, unless the list has not been read that far', (time, expected) => {
    expect(order(placed(list, all, item('n', time)))).toBe(expected)
  })

  it('comes last in a list that has been read to its end', () => {
    const whole = { ...list, pages: [list.pages[0]!, { ...list.pages[1]!, nextCursor: null }] }
    expect(order(placed(whole, all, item('n', '10')))).toBe('fe dcn')
  })

  it('moves up when it changes, also the last one', () => {
    expect(order(placed(list, all, item('c', '59', { version: 2 })))).toBe('cfe d')
  })

  it('stays when only its marks change, and goes when it belongs elsewhere', () => {
    expect(order(placed(list, all, item('c', '20', { pinned: true })))).toBe('fe dc')
    expect(order(placed(list, all, item('c', '20', { archived: true })))).toBe('fe d')
    expect(order(without(list, 'f'))).toBe('e dc')
  })

  it('is not replaced by an older version', () => {
    const newer = placed(list, all, item('d', '45', { version: 3 }))
    expect(placed(newer, all, item('d', '44', { version: 2 }))).toBe(newer)
  })
})

it('each view contains what it contains on the server', () => {
  const views = ['all', 'mine', 'shared', 'pinned', 'archived', 'trash'] as const
  const viewsOf = (change: Partial<NoteItem>) => views.filter((view) => holds({ view }, item('n', '10', change))).join(' ')
  expect(viewsOf({})).toBe('all mine')
  expect(viewsOf({ role: 'viewer' })).toBe('all shared')
  expect(viewsOf({ pinned: true })).toBe('all mine pinned')
  expect(viewsOf({ pinned: true, archived: true })).toBe('pinned archived')
  expect(viewsOf({ pinned: true, trashedAt: 'now' })).toBe('trash')
  expect(viewsOf({ role: 'editor', trashedAt: 'now' })).toBe('trash')
  expect(holds({ view: 'all', tag: 'plan' }, item('n', '10', { tags: ['x', 'Plan'] }))).toBe(true)
  expect(holds({ view: 'all', tag: 'plan' }, item('n', '10', { tags: ['planet'] }))).toBe(false)
  expect(holds({ view: 'all', tag: 'plan' }, item('n', '10', { tags: ['Plan/old'] }))).toBe(true)
})

it('a list is read again when events have made it much longer or shorter than the server’s pages', () => {
  const items = Array.from({ length: pageSize }, (_, i) => item(`i${i}`, '10'))
  let pages: Pages = { pages: [{ items, nextCursor: 'x', end: items.at(-1) }], pageParams: [undefined] }
  expect(needsReading(pages)).toBe(false)
  const short = items.slice(0, 26).reduce((rest, { id }) => without(rest, id), pages)
  expect(needsReading(short)).toBe(true)
  expect(needsReading({ ...short, pages: [{ ...short.pages[0]!, nextCursor: null }] })).toBe(false)
  for (let i = 0; i < 1_000; i++) pages = placed(pages, all, item(`n${i}`, `2${i / 1_000}`))
  expect(needsReading(pages)).toBe(true)
  expect(itemsOf(pages).length).toBe(5 * pageSize)
})
