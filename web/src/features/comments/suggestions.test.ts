import { expect, it } from 'vitest'
import { difference } from './suggestions'

it.each([
  ['on Monday at nine', 'on Friday at nine', 'on |Monday|Friday| at nine'],
  ['launch', 'launch today', 'launch|| today|'],
  ['very very good', 'very good', 'very |very ||good'],
  ['', 'New', '||New|'],
])('shows of a suggestion only the words that differ: %s → %s', (replaces, replacement, parts) => {
  expect(Object.values(difference({ replaces, replacement })).join('|')).toBe(parts)
})
