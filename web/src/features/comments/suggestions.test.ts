import { expect, it } from 'vitest'
import { asRead, difference } from './suggestions'

it.each([
  ['on Monday at nine', 'on Friday at nine', 'on |Monday|Friday| at nine'],
  ['launch', 'launch today', 'launch|| today|'],
  ['very very good', 'very good', 'very |very ||good'],
  ['', 'New', '||New|'],
])('shows of a suggestion only the words that differ: %s → %s', (replaces, replacement, parts) => {
  expect(Object.values(difference({ replaces, replacement })).join('|')).toBe(parts)
})

it.each([
  ['**five** days', 'nine days', 'five days', 'nine days'],
  ['box', '2\\*3\\*4', 'box', '2*3*4'],
  ['main', '__init__', 'main', '__init__'],
])('shows %s → %s without marks, unless they are new and may be code', (replaces, replacement, before, after) => {
  expect(asRead({ replaces, replacement })).toEqual({ replaces: before, replacement: after })
})
