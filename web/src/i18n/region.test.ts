import { expect, it } from 'vitest'
import { withRegion } from './region'

it.each([
  ['en', 'en-GB', '04/05/2031'],
  ['en', 'en', '5/4/2031'],
  ['en', 'de', '04/05/2031'],
  ['de', 'en-US', '4.5.2031'],
  ['fr', 'fr-CA', '2031-05-04'],
  ['de', 'not a tag', '4.5.2031'],
])('the language %s in a browser of %s writes a day as %s', (language, browser, day) => {
  expect(new Date(2031, 4, 4).toLocaleDateString(withRegion(language, browser))).toBe(day)
})
