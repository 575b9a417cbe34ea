import { expect, it } from 'vitest'
import { noteLanguage } from './syntax'

const countOf = (name: string, text: string) =>
  noteLanguage.language.parser.parse(text).toString().split(`${name}(`).length - 1

it.each([
  ['StrongEmphasis', '**Ana**: yes\n'],
  ['Highlight', '(==a==) '],
  ['Emphasis', 'a* *b* '],
])('finds each %s of a very long paragraph', (name, piece) => {
  expect(countOf(name, piece.repeat(2000))).toBe(2000)
})

it('reads a run of thousands of marks as text', () => {
  expect(countOf('StrongEmphasis', `${'*'.repeat(4000)}a${'*'.repeat(4000)}`)).toBe(0)
})
