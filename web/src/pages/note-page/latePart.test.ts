// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import { type ComputedRef, createApp, h } from 'vue'
import { i18n } from '@/i18n'
import { latePart, loadPartsAhead, useLatePart } from './latePart'

it('a part that could not be fetched can be tried again', async () => {
  let online = false
  const part = latePart(() => (online ? Promise.resolve(() => 'the text') : Promise.reject(new Error('no network'))))
  const host = document.createElement('div')
  const app = createApp(() => h(part)).use(i18n)
  app.mount(host)
  await vi.waitFor(() => expect(host.querySelector('[role=alert] button')).not.toBeNull())
  online = true
  host.querySelector('button')!.click()
  await vi.waitFor(() => expect(host.textContent).toBe('the text'))
  app.unmount()
})

it('a part that could not be fetched ahead is fetched when the network is back', async () => {
  vi.useFakeTimers()
  const loader = vi.fn(() => Promise.reject<() => string>(new Error('no network')))
  latePart(loader)
  loadPartsAhead()
  await vi.runAllTimersAsync()
  expect(loader).toHaveBeenCalledTimes(1)
  dispatchEvent(new Event('online'))
  expect(loader).toHaveBeenCalledTimes(2)
  vi.useRealTimers()
})

it('a reference to a part names nothing until the part has come', async () => {
  vi.useFakeTimers()
  let arrive: (part: object) => void
  const part = latePart(() => new Promise<object>((go) => (arrive = go)))
  let named: ComputedRef<{ says(): string } | null>
  const app = createApp({
    setup() {
      named = useLatePart('part')
      return () => h(part, { ref: 'part' })
    },
  })
  app.mount(document.createElement('div'))
  await vi.advanceTimersByTimeAsync(1_000)
  expect(named!.value).toBeNull()
  arrive!({
    setup(_: unknown, { expose }: { expose(api: object): void }) {
      expose({ says: () => 'here' })
      return () => 'the text'
    },
  })
  await vi.runAllTimersAsync()
  expect(named!.value?.says()).toBe('here')
  app.unmount()
  vi.useRealTimers()
})
