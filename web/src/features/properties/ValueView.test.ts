// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import type { Value } from '@/lib/properties/value'
import ValueView from './ValueView.vue'

vi.mock('@/data/cache/names', () => ({ useNames: () => ({ at: () => undefined, want: () => {} }) }))

function shown(value: Value, labelled = false, linked = true): HTMLElement {
  const host = document.createElement('div')
  createApp(ValueView, { value, labelled, linked }).mount(host)
  return host
}

it('shows a link to the web by its words, and opens no script', () => {
  const link = shown('[Our shop](https://example.org/)').querySelector('a')!
  expect([link.text, link.href]).toEqual(['Our shop', 'https://example.org/'])
  expect(shown('[Run](javascript:run)').querySelector('a')).toBeNull()
})

it('shows the generic icon only for a linked note whose title has no emoji', () => {
  const icons = (title: string) => shown(`[${title}](/n/${crypto.randomUUID()})`, false, false).querySelectorAll('svg')
  expect(icons('Launch')).toHaveLength(1)
  expect(icons('🚀 Launch')).toHaveLength(0)
})

it('shows a date with its time', () => {
  expect(shown('2031-05-25T15:30').textContent).toMatch(/^May 25, 2031, 3:30\sPM$/)
  expect(shown('2031-05-25T15:30+02:00').textContent).toBe(shown('2031-05-25T13:30Z').textContent)
  expect(shown('2031-02-30T15:30').textContent).toBe('2031-02-30T15:30')
})

it('gives common statuses different colours, each the same in a list and as a group', () => {
  const hues = (host: HTMLElement) => [...host.querySelectorAll('.nw-label')].map((one) => one.getAttribute('style'))
  const inList = hues(shown(['Not Started', 'In progress', 'Done', 'Blocked', 'In review', 'Backlog', 'On hold']))
  expect(new Set(inList).size).toBe(7)
  expect(hues(shown('Done', true))).toEqual([inList[2]])
})
