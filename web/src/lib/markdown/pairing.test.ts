import { InlineContext } from '@lezer/markdown'
import { expect, it, onTestFinished, vi } from 'vitest'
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
])('finds each %s of a very long paragraph', (name, piece) => {
  expect(countOf(name, piece.repeat(2000))).toBe(2000)
})

it('reads a run of thousands of marks as text', () => {
  expect(countOf('StrongEmphasis', `${'*'.repeat(4000)}a${'*'.repeat(4000)}`)).toBe(0)
})

it('reads the marks behind the first 50,000 of a paragraph as text', () => {
  expect(countOf('Emphasis', '*a* '.repeat(25_010))).toBe(25_000)
})

it.each([
  ['cross', '*=='],
  ['add up to three', 'a*a**'],
  ['end in a link', '[*a](/b) a* '],
  ['leave a rest', '*a** '],
])('spares the parser the search for partners of marks that %s', (_, piece) => {
  const added = vi.spyOn(InlineContext.prototype, 'addDelimiter')
  onTestFinished(() => added.mockRestore())
  const tree = noteLanguage.language.parser.parse(piece.repeat(2000)).toString()
  const closing = added.mock.calls.filter((call) => call[4]).reduce((sum, [, from, to]) => sum + to - from, 0)
  const paired = (name: string) => tree.split(new RegExp(`\\b${name}\\(`)).length - 1
  const used = paired('Emphasis') + 2 * (paired('StrongEmphasis') + paired('Highlight'))
  expect(closing - used).toBeLessThan(500)
})
