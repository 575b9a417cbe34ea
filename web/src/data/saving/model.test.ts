// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Model } from '@/testing/saving/model'
import { loadSession } from './store'

vi.mock('vue-router', () => ({ useRouter: () => ({}) }))

const reportError = vi.fn()
const seeds = Array.from({ length: Number(process.env.SAVING_SEEDS ?? 8) }, (_, i) => i + 1)

await loadSession() // a real import does not follow fake timers

beforeEach(() => {
  Object.assign(globalThis, { reportError })
  vi.useFakeTimers({ now: 0x1a0_0000_0000 })
})
afterEach(() => {
  vi.clearAllTimers()
  vi.resetAllMocks() // their calls would retain every tab
  vi.restoreAllMocks()
  vi.useRealTimers()
})

it.each(seeds)('each letter is saved exactly once, and "Saved" is true: seed %i', async (seed) => {
  const model = new Model(seed)
  await model.run().catch((cause: unknown) => {
    throw new Error(`after these steps:\n${model.log.join('\n')}`, { cause })
  })
  expect(reportError).not.toHaveBeenCalled()
})
