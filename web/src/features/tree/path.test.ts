// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { createApp, nextTick, ref } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { i18n } from '@/i18n'
import NotePath from './NotePath.vue'

vi.mock('@/ui/media', () => ({ usePhone: () => ref(true) }))
vi.mock('../sharing/queries', () => ({ usePublicAbove: () => ({ data: ref(false) }) }))
vi.mock('./expanded', () => ({ useExpanded: () => ({ setOpen: () => undefined }) }))
vi.mock('./queries', () => ({ usePath: () => ref([...'abcdefghi'].map((id) => ({ id, title: id }))) }))

it('shows only the parent of a deep note on a phone, and all notes above on request', async () => {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/:id?', name: 'note', component: NotePath }] })
  const host = document.createElement('div')
  createApp(NotePath, { note: { id: 'j', parentId: 'i' } }).use(i18n).use(router).mount(host)
  const links = () => [...host.querySelectorAll('a')].map((link) => link.textContent).join('')
  expect(links()).toBe('i')
  host.querySelector('button')!.click()
  await nextTick()
  expect(links()).toBe('abcdefghi')
})
