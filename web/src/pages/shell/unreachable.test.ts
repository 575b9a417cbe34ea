// @vitest-environment jsdom
import { VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createApp, defineComponent, h } from 'vue'
import { unreachable } from '@/api/problem'
import { SessionKeeper } from '@/api/session'
import { i18n } from '@/i18n'
import { runtimeKey, type Runtime } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import UnreachablePage from './UnreachablePage.vue'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('a server that is away is asked again by one timer, and by none once it answers', async () => {
  localStorage.setItem('nw-signed-in', '1')
  let away = true
  const send = vi.fn(async () => {
    await Promise.resolve()
    if (away) throw unreachable('t')
    return { user: { id: 'ann' }, accessToken: 'token', expiresIn: 36_000 }
  })
  const Root = defineComponent(() => {
    const session = useSession()
    void session.start()
    return () => (session.phase === 'unreachable' ? h(UnreachablePage) : session.phase)
  })
  const app = createApp(Root)
  app.provide(runtimeKey, { keeper: new SessionKeeper(send as never) } as Runtime)
  const root = document.createElement('div')
  app.use(createPinia()).use(VueQueryPlugin).use(i18n).mount(root)

  await vi.advanceTimersByTimeAsync(60_000)
  expect(vi.getTimerCount()).toBe(1)
  for (let i = 0; i < 3; i++) dispatchEvent(new Event('online'))
  await vi.advanceTimersByTimeAsync(0)
  expect(vi.getTimerCount()).toBe(1)

  away = false
  await vi.advanceTimersByTimeAsync(40_000)
  expect(root.textContent).toBe('signed-in')
  const asked = send.mock.calls.length
  await vi.advanceTimersByTimeAsync(120_000)
  expect(send).toHaveBeenCalledTimes(asked)
  app.unmount()
})
