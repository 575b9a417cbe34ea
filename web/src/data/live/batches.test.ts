import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { inBatches } from './batches'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

it('the first item does not wait, and those that follow soon come together, in order', () => {
  const apply = vi.fn<(items: number[]) => void>()
  const add = inBatches(apply, () => 100)
  for (let i = 0; i < 25; i++) {
    add(i)
    vi.advanceTimersByTime(10)
  }
  expect(apply.mock.calls.map(([items]) => items.length)).toEqual([1, 9, 10])
  vi.advanceTimersByTime(1_000)
  add(25)
  expect(apply.mock.calls.flat(2)).toEqual(Array.from({ length: 26 }, (_, i) => i))
  expect(apply).toHaveBeenCalledTimes(5)
})

it('a flood comes in fewer batches, and the next item after it does not wait', () => {
  const apply = vi.fn<(items: number[]) => void>()
  const add = inBatches(apply, (count) => Math.min(100 * count, 2_000))
  for (let i = 0; i < 300; i++) {
    add(i)
    vi.advanceTimersByTime(10)
  }
  vi.advanceTimersByTime(4_000)
  add(300)
  expect(apply.mock.calls.map(([items]) => items.length)).toEqual([1, 9, 90, 200, 1])
})
