import { expect, it } from 'vitest'
import { splitIcon } from './titleIcon'

it.each(['🚀', '🇨🇭', '👩‍👩‍👧', '👍🏽', '1️⃣', '❤️', '🛠', '🏳️‍🌈'])('%s at the start of a title is its icon', (icon) => {
  expect(splitIcon(`${icon} Plan`)).toEqual({ icon, text: 'Plan' })
  expect(splitIcon(`${icon}🇫🇷計画`)).toEqual({ icon, text: '🇫🇷計画' })
})

it.each(['', 'Plan 🚀', '1 Plan', '#1', '* Plan', '© 2027', '™ rules', '🚀', '👩‍👩‍👧 '])('%j has no icon', (title) => {
  expect(splitIcon(title)).toEqual({ text: title })
})
