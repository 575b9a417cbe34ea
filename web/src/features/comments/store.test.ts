// @vitest-environment jsdom
import { QueryClient, VueQueryPlugin } from '@tanstack/vue-query'
import { createPinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { createApp } from 'vue'
import { unreachable } from '@/api/problem'
import { useNotices } from '@/ui/notices'
import { type Runtime, runtimeKey } from '@/data/runtime'
import { useSession } from '@/data/session/store'
import { useThreadActions } from './actions'
import { newThread, useComments } from './store'

vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }))
beforeEach(() => localStorage.clear())

/** A tab without a connection. */
function tab() {
  const app = createApp({})
  const notes = { startThread: () => Promise.reject(unreachable('')) }
  app.provide(runtimeKey, { notes, keeper: { subscribe: () => undefined } } as unknown as Runtime)
  app.use(createPinia()).use(VueQueryPlugin, { queryClient: new QueryClient() })
  return app.runWithContext(() => {
    useSession().user = { id: 'ann' } as never
    const [comments, actions, notices] = [useComments(), useThreadActions(() => 'note'), useNotices()]
    function write(body: string) {
      comments.begin('note')
      const draft = comments.draftOf('note')!
      comments.keep('note', newThread, { ...draft, body: draft.body + body })
    }
    const send = () => actions.send(newThread, comments.draftOf('note')!)
    const waiting = () => comments.waiting().map(({ draft }) => draft.body)
    return { comments, notices, write, send, waiting }
  })
}

it('each new comment without a connection waits, also those of two tabs and after a reload', async () => {
  const [one, other] = [tab(), tab()]
  for (const [where, body] of [
    [one, 'first'],
    [one, 'second'],
    [other, 'third'],
  ] as const) {
    where.write(body)
    await where.send()
  }
  expect(tab().waiting().sort()).toEqual(['first', 'second', 'third'])
})

it('a request that fails late does not replace the comment that was begun meanwhile', async () => {
  const { comments, write, send, waiting } = tab()
  write('first')
  const sent = send()
  write(' and more')
  await sent
  expect([waiting(), comments.draftOf('note')?.body]).toEqual([['first'], 'first and more'])
})

it('a comment that waits since the previous release is not replaced either', () => {
  localStorage.setItem('nw-comment:ann:note:new', JSON.stringify({ id: 'a', body: 'first', waits: true }))
  const { comments, write, waiting } = tab()
  write('second')
  expect([waiting(), comments.draftOf('note')?.body]).toEqual([['first'], 'second'])
})

it('discarding a comment can be undone, also after the next one has begun', () => {
  const { comments, notices, write } = tab()
  write('first')
  comments.discard('note', newThread)
  write('second')
  notices.shown[0]!.action!.run()
  expect([comments.setAside('note')[0]?.draft.body, comments.draftOf('note')?.body]).toEqual(['first', 'second'])
})

it('does not send a comment that was discarded while its request hung', async () => {
  const { comments, write, send, waiting } = tab()
  write('oops')
  const sent = send()
  comments.discard('note', newThread)
  await sent
  expect(waiting()).toEqual([])
})

it('does not send a comment that another tab has discarded', async () => {
  const [one, other] = [tab(), tab()]
  one.write('oops')
  await one.send()
  const { thread } = other.comments.setAside('note')[0]!
  other.comments.discard('note', thread)
  dispatchEvent(new StorageEvent('storage', { key: `nw-comment:ann:note:${thread}` }))
  expect(one.waiting()).toEqual([])
})
