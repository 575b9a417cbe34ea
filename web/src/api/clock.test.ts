import { expect, it } from 'vitest'
import { ServerClock } from './clock'

it('knows the server’s time from the fastest response', () => {
  const clock = new ServerClock()
  expect(clock.at(0)).toBeUndefined()
  clock.observe(50_010, 0, 900)
  clock.observe(51_010, 1_000, 1_020)
  clock.observe(52_010, 2_000, 9_000) // the response was held up
  clock.observe(69_990, 10_000, 20_000) // the request was
  expect(clock.at(30_000)).toBe(79_990)
  expect(clock.at(-Infinity)).toBe(0)
})

it.each([-60_000, 60_000])('follows a device whose clock jumps by %i ms', (jump) => {
  const clock = new ServerClock()
  clock.observe(100_000, 100_000, 100_020)
  clock.observe(101_000, 101_000 + jump, 101_020 + jump)
  expect(clock.at(101_020 + jump)).toBe(101_000)
})
