// @vitest-environment jsdom
import { createPinia } from 'pinia'
import { describe, expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import type { Note } from '@/api/gen/note'
import { i18n } from '@/i18n'
import type { Content } from '../merging/merge'
import type { Conflict } from '../saving/conflict'
import type { EditSession } from '../saving/session'
import ConflictView from './ConflictView.vue'

const compose = vi.hoisted(() => vi.fn<(content: Content) => void>())
vi.mock('../saving/store', () => ({ useEditing: () => ({ compose }) }))
vi.mock('../people/store', () => ({ usePeople: () => ({ label: () => 'Bob' }) }))

const content = (body: string): Content => ({ title: 'Plan', body, tags: [] })

/** Presses a button of the comparison. Returns the note's content and the new notes. */
async function press(button: string, edited: boolean) {
  compose.mockClear()
  const resolve = vi.fn<(content: Content) => void>()
  const theirs = { ...content('theirs'), updatedBy: { id: 'bob', name: 'Bob' } } as Note
  const conflict: Conflict = { base: content(''), theirs, proposal: content('both'), edited }
  const app = createApp(ConflictView, { session: { resolve } as unknown as EditSession, conflict, mine: content('mine') })
  const host = document.createElement('div')
  app.use(createPinia()).use(i18n).mount(host)
  ;[...host.querySelectorAll('button')].find(({ textContent }) => textContent.trim() === button)!.click()
  await vi.waitFor(() => expect(resolve).toHaveBeenCalled())
  app.unmount()
  return { note: resolve.mock.lastCall?.[0].body, kept: compose.mock.calls.map(([{ title, body }]) => `${title}: ${body}`) }
}

describe('a choice between two versions', () => {
  it.each([
    ['Keep mine', false, 'mine', []],
    ['Keep mine', true, 'mine', ['Plan (proposal): both']],
    ['Keep theirs', false, 'theirs', ['Plan (my version): mine']],
    ['Keep theirs', true, 'theirs', ['Plan (proposal): both', 'Plan (my version): mine']],
    ['Use the proposal', true, 'both', []],
  ])('%s, the proposal edited: %j, throws nothing away', async (button, edited, note, kept) => {
    expect(await press(button, edited)).toEqual({ note, kept })
  })
})
