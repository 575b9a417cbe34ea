import { afterEach, expect, it, vi } from 'vitest'
import { sender } from './http'
import { WritePause } from './writePause'

afterEach(() => vi.useRealTimers())

it('lasts from a refused change until one is accepted, or none has been refused for a while', async () => {
  vi.useFakeTimers()
  let refuses = true
  let on = false
  const moving = new WritePause('workspace-moving', 20_000)
  moving.onchange = (now) => (on = now)
  const send = moving.watching(
    sender(async (url, { method } = {}) =>
      refuses && method !== 'GET' && !String(url).includes('/auth/')
        ? Response.json(
            { code: 'workspace-moving', status: 503 },
            { status: 503, headers: { 'Content-Type': 'application/problem+json' } },
          )
        : Response.json({}),
    ),
  )
  const change = () => send('/api/v1/notes', { method: 'POST' }).catch(() => undefined)

  await change()
  await send('/api/v1/notes')
  await send('/api/v1/auth/refresh', { method: 'POST' })
  expect(on).toBe(true)
  vi.advanceTimersByTime(20_000)
  expect(on).toBe(false)

  await change()
  refuses = false
  await change()
  expect(on).toBe(false)
})
