// @vitest-environment jsdom
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { unreachable } from '@/api/problem'
import { i18n } from '@/i18n'
import { runtimeKey, type Runtime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import NoteList from './NoteList.vue'

const ann = { id: 'ann', name: 'Ann' }
const page = (title: string) => ({ items: [{ id: 'a', title, excerpt: '', tags: [], owner: ann, updatedBy: ann, updatedAt: '2026-01-01T00:00:00Z' }], nextCursor: 'more' })

it('a filled list that could not be refreshed is refreshed by trying again', async () => {
  const list = vi.fn().mockResolvedValueOnce(page('Draft')).mockRejectedValueOnce(unreachable('t')).mockResolvedValue(page('Final'))
  const runtime = { notes: { list }, people: {}, drafts: { all: () => Promise.resolve([]) }, keeper: { subscribe: () => undefined } }
  const client = new QueryClient({ defaultOptions: { queries: { retry: false } } })
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:id?', name: 'note', component: NoteList }] })
  const root = document.createElement('div')
  const app = createApp(NoteList, { currentId: '' })
  app.provide(runtimeKey, runtime as unknown as Runtime)
  app.use(createPinia()).use(i18n).use(router).use(VueQueryPlugin, { queryClient: client }).mount(root)
  await vi.waitFor(() => expect(root.textContent).toContain('Draft'))

  await client.invalidateQueries({ queryKey: keys.notes })
  await vi.waitFor(() => expect(root.textContent).toContain('Try again'))
  ;[...root.querySelectorAll('button')].find((button) => button.textContent === 'Try again')!.click()
  await vi.waitFor(() => expect(root.textContent).toContain('Final'))
  expect(root.textContent).not.toContain('Draft')
  app.unmount()
})
