import { expect, it } from 'vitest'
import { noteLanguage } from './syntax'

const countOf = (name: string, text: string) =>
  noteLanguage.language.parser.parse(text).toString().split(`${name}(`).length - 1

it.each([
  ['StrongEmphasis', '**Ana**: yes\n'],
  ['Highlight', '(==a==) '],
  ['Emphasis', 'a* *b* '],
  ['StrongEmphasis', '*a **b** c* '],
  ['StrongEmphasis', '***a*** '],
  ['Emphasis', '*a [b*](/c) d* '],
  ['Highlight', '==a *b== '],
  ['Link', '[*a](/b) a* '],
  ['Emphasis', '*a** '],
  ['Highlight', '*==*==*=='],
  ['StrongEmphasis', 'a*a**a*a**a*a**'],
])('finds each %s of a very long paragraph', (name, piece) => {
  expect(countOf(name, piece.repeat(2000))).toBe(2000)
})

it('reads a run of thousands of marks as text', () => {
  expect(countOf('StrongEmphasis', `${'*'.repeat(4000)}a${'*'.repeat(4000)}`)).toBe(0)
})

it('reads what is behind the first 50,000 marks and brackets of a paragraph as text', () => {
  expect(countOf('Emphasis', '*a* '.repeat(25_010))).toBe(25_000)
  expect(countOf('Link', '*a* '.repeat(24_990) + '[a](/b)'.repeat(30))).toBe(20)
})
