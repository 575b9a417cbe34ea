// @vitest-environment jsdom
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import type { NoteItem } from '@/api/gen/note'
import { runtimeKey, type Runtime } from '../runtime'
import { useSession } from '../session/store'
import { useSeen } from './seen'

const changed = (id: string, version: number) => ({ id, version, updatedAt: '2100-01-01T00:00:00Z', updatedBy: { id: 'ann' } }) as NoteItem

function tab() {
  const app = createApp({})
  app.provide(runtimeKey, { keeper: { subscribe: () => undefined } } as unknown as Runtime)
  app.use(createPinia()).use(VueQueryPlugin, { queryClient: new QueryClient() })
  return app.runWithContext(() => {
    useSession().user = { id: 'bob' } as never
    return useSeen()
  })
}

it('what one tab has seen is kept when another one sees something else', () => {
  const [one, other] = [tab(), tab()]
  one.markSeen('a', 2)
  other.markSeen('b', 3)
  const next = tab()
  expect([next.isNew(changed('a', 2)), next.isNew(changed('b', 3)), next.isNew(changed('c', 1))]).toEqual([false, false, true])
})

it('a change counts as seen when somebody can see it', () => {
  const seen = tab()
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  seen.markSeen('d', 2)
  expect(seen.isNew(changed('d', 2))).toBe(true)
  hidden.mockReturnValue(false)
  document.dispatchEvent(new Event('visibilitychange'))
  expect(seen.isNew(changed('d', 2))).toBe(false)
})
