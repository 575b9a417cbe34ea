// @vitest-environment jsdom
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createApp, reactive, ref } from 'vue'
import { createMemoryHistory, createRouter, RouterView } from 'vue-router'
import { ApiError, unreachable } from '@/api/problem'
import { i18n } from '@/i18n'
import NotePage from './NotePage.vue'

const note = { id: 'n1', version: 1, trashedAt: null as string | null }
const answer = { data: ref<typeof note>(), error: ref<ApiError>(), isStale: ref(false), isFetching: ref(false) }
vi.mock('@/ui/media', () => ({ usePhone: () => ref(true) }))
const readInTrash = vi.fn(() => Promise.reject(new ApiError(404, 'not-found', '', 't')))
vi.mock('@/data/cache/queries', () => ({ useNote: () => answer, useNoteReader: () => readInTrash }))
vi.mock('@/data/cache/cache', () => ({ useNoteCache: () => ({ store: () => undefined }) }))
vi.mock('@/data/cache/seen', () => ({ useSeen: () => ({ markSeen: () => undefined }) }))
vi.mock('@/data/cache/opened', () => ({ useOpened: () => ({ add: () => undefined }) }))
vi.mock('@/data/cache/currentList', () => ({ useCurrentList: () => reactive({ title: '', location: '/' }) }))
const session = ref<object>()
const opened = () => (session.value = { id: 'n1', key: 'k', mine: { title: '' }, remote: () => undefined })
const lost = vi.fn()
vi.mock('@/data/saving/store', () => ({
  useEditing: () => ({
    pulse: 0, adopted: true, find: () => session.value, open: opened, lost, hold: () => () => undefined,
    stateOf: () => 'saved',
  }),
}))
vi.mock('./NotePane.vue', () => ({ default: () => 'the note' }))
vi.mock('./AskForAccess.vue', () => ({ default: () => 'ask' }))
vi.mock('./parts', () => ({ TrashedNote: () => 'the note in the trash' }))

async function open(path: string) {
  session.value = undefined
  const router = createRouter({
    history: createMemoryHistory(),
    routes: [
      { path: '/', component: () => Promise.resolve({ render: () => 'the list' }) },
      { path: '/n/:id', name: 'note', component: NotePage, props: { id: 'n1', trashed: false } },
      { path: '/trash/:id', name: 'trash', component: NotePage, props: { id: 'n1', trashed: true } },
    ],
  })
  await router.push(path)
  vi.spyOn(router, 'replace')
  const host = document.createElement('div')
  createApp(RouterView).use(createPinia()).use(i18n).use(router).mount(host)
  return { host, router }
}

it.each([
  ['/trash/n1', null, '/n/n1', 'the note'],
  ['/n/n1', '2026-01-01T00:00:00Z', '/trash/n1', 'the note in the trash'],
])('who comes back to %s when the note was trashed at %j finds it at %s', async (from, trashedAt, to, text) => {
  answer.data.value = { ...note, trashedAt }
  const { host, router } = await open(from)
  await vi.waitFor(() => expect(host.textContent).toBe(text))
  expect(router.currentRoute.value.path).toBe(to)
})

it('the trash does not take a stale note for a restored one', async () => {
  answer.data.value = note
  answer.isStale.value = true
  const { host, router } = await open('/trash/n1')
  answer.data.value = { ...note, trashedAt: '2026-01-01T00:00:00Z' }
  answer.isStale.value = false
  await vi.waitFor(() => expect(host.textContent).toBe('the note in the trash'))
  expect(router.replace).not.toHaveBeenCalled()
})

it('a cached note is lost once the server says that it is gone', async () => {
  answer.data.value = note
  answer.error.value = new ApiError(404, 'not-found', '', 't') // of an earlier request
  answer.isFetching.value = true
  const { host } = await open('/n/n1')
  await vi.waitFor(() => expect(host.textContent).toBe('the note'))
  expect(lost).not.toHaveBeenCalled()
  answer.isFetching.value = false
  await vi.waitFor(() => expect(lost).toHaveBeenCalledWith('n1'))
  expect(readInTrash).not.toHaveBeenCalled() // unsent text stays on the screen
})

it.each([
  ['is loading', undefined],
  ['cannot be loaded', unreachable('t')],
  ['does not exist', new ApiError(404, 'not-found', '', 't')],
])('a phone has a way back from a note that %s', async (_, error) => {
  answer.data.value = undefined
  answer.error.value = error
  const { host } = await open('/n/n1')
  host.querySelector<HTMLElement>('button[aria-label=Back]')!.click()
  await vi.waitFor(() => expect(host.textContent).toBe('the list'))
})
