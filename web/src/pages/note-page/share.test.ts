// @vitest-environment jsdom
import { VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createApp, h, nextTick, shallowRef } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import { unreachable } from '@/api/problem'
import { i18n } from '@/i18n'
import { useNotices } from '@/ui/notices'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { runtimeKey, type Runtime } from '@/data/runtime'
import NoteHeader from './NoteHeader.vue'

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined, removeEventListener: () => undefined }))
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it.each([
  ['can not be sent', () => Promise.reject(unreachable('t'))],
  ['is never answered', () => new Promise(() => undefined)],
])('sharing a new note that %s says so', async (_, create) => {
  const runtime = {
    tab: 'tab',
    notes: { create },
    keeper: { subscribe: () => undefined },
    drafts: { all: () => Promise.resolve([]), put: () => Promise.resolve(), remove: () => Promise.resolve() },
  }
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: NoteHeader }] })
  const shown = shallowRef<EditSession>()
  const app = createApp(() => shown.value && h(NoteHeader, { session: shown.value, canEdit: true }))
  app.provide(runtimeKey, runtime as unknown as Runtime)
  app.use(createPinia()).use(i18n).use(router).use(VueQueryPlugin)
  const root = document.createElement('div')
  app.mount(root)
  shown.value = await app.runWithContext(useEditing).compose({ title: 'Plan', body: '', tags: [] })
  await nextTick()

  ;[...root.querySelectorAll('button')].find((button) => button.textContent === 'Share')!.click()
  await vi.advanceTimersByTimeAsync(2_000)
  expect(app.runWithContext(useNotices).shown).toMatchObject([{ text: expect.stringContaining('has not been sent yet') as string }])
  app.unmount()
})
