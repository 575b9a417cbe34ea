// @vitest-environment jsdom
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import type { Words } from '@/lib/merging/words'
import { notesWith } from '@/testing/notes'
import { size } from '@/testing/size'
import { TestEditor } from '../editor/testing'
import { Alignment } from './alignment'
import { pageText } from './page'
import { replacementOf, visibleWords } from './replacement'

const ann = '(/people/0190a5b4-0000-7000-8000-000000000001)'

function accepted(text: string, words: Words, typed: string): string {
  const { from, to, insert } = replacementOf(text, words, typed)
  return text.slice(0, from) + insert + text.slice(to)
}

function read(source: string): string {
  const page = document.createElement('div')
  page.append(renderMarkdown(source))
  return pageText(page).text
}

it.each([
  ['It costs $100.', '$100', '$120', 'It costs $120.'],
  ['Up 20%, in March.', '20%', '25%', 'Up 25%, in March.'],
  ['Keep **five days** of logs.', 'five', 'nine', 'Keep **nine days** of logs.'],
  [
    'Keep **five days** of logs.',
    'Keep five days of logs.',
    'Store five days of data.',
    'Store **five days** of data.',
  ],
  ['See [the plan](/a) now.', 'plan now', 'list today', 'See [the list today](/a).'],
  ['See [plan](/a).', 'plan', 'list', 'See [list](/a).'],
  ['A box.', 'box', '2*3*4 cm', 'A 2\\*3\\*4 cm.'],
  ['A big box.', 'big box', '**big box**', 'A **big box**.'],
  ['| a | b |\n| - | - |\n| 80 | c |', '80', '80 | 120', '| a | b |\n| - | - |\n| 80 \\| 120 | c |'],
  [`Ask [@Ann Lee]${ann} now`, 'Ask @Ann Lee now', 'Call @Ann Lee', `Call [@Ann Lee]${ann}`],
  [`Ask [@Ann Lee]${ann}`, '@Ann Lee', '@Ann Lee!', `Ask [@Ann Lee]${ann}!`],
  [`Ask [@Ann Lee]${ann}`, '@Ann Lee', '@Ann Kay', 'Ask @Ann Kay'],
  ['这是**重要**的事', '这是重要的事', '那是重要的人', '那是**重要**的人'],
  ['a  b', '  ', ' ', 'a b'],
  ['- one\n- two', 'two', 'mid\ntwo', '- one\n- mid\n- two'],
  ['1. one', 'one', 'one\nmore', '1. one\n2. more'],
  ['One. Two.', 'One. Two', 'One.\n\nTwo', 'One.\n\nTwo.'],
  ['```\n  a\n```', 'a', 'a\n  b', '```\n  a\n  b\n```'],
  ['Pay ~~100~~ 80 euros.', 'Pay 100 80 euros', 'We charge 90 dollars', 'We charge 90 dollars.'],
  ['Please read [the deal](/a) today.', 'Please read the deal today', 'Call Bob at home now', 'Call Bob at home now.'],
  ['It is ~~100~~ 80 euros.', 'It is 100 80 euros.', 'It is 90 dollars.', 'It is 90 dollars.'],
  ['**Note:** bring food.', 'Note: bring food.', 'We eat out.', 'We eat out.'],
  ['Use `foo` here.', 'Use foo here', 'Use another tool', 'Use another tool.'],
  ['On Monday at nine.', 'Monday', 'Friday.\nStart', 'On Friday.\n\nStart at nine.'],
  ['- one', 'one', 'a\nb\nc', '- a\n- b\n- c'],
  ['Run `make` now.', 'Run make now', 'Ask the team first', 'Ask the team first.'],
  ['See here.', 'here', 'https://a.org/b_', 'See <https://a.org/b_>.'],
  ['See https://a.org/b now', 'https://a.org/b', 'https://a.org/b_', 'See <https://a.org/b_> now'],
  ['See here.', 'here', 'www.a.org', 'See [www.a.org](https://www.a.org).'],
  ['[Plans](/a) are read by all.', 'Plans are read by all', 'All read Plans', 'All read [Plans](/a).'],
  ['[a plan](/a) on each day', 'a plan on each day', 'on each day a plan', 'on each day [a plan](/a)'],
  [`[@Ann]${ann} is asked now`, '@Ann is asked now', 'is asked now: @Ann', `is asked now: [@Ann]${ann}`],
])('in %j, suggests for %j the text %j', (text, selected, typed, result) => {
  const page = read(text)
  const from = page.indexOf(selected)
  const words = new Alignment(text, page).inSource({ from, to: from + selected.length })!
  expect(visibleWords(text, words)).toBe(selected)
  expect(accepted(text, words, typed)).toBe(result)
})

it('keeps the blocks between two changes', () => {
  expect(accepted('# a\n- [x] b\n- [ ] c', { from: 2, to: 19 }, 'A\nb\nC')).toBe('# A\n- [x] b\n- [ ] C')
})

it('keeps a list whose first item is deleted', () => {
  expect(accepted('1. a\n   1. b\n   2. cd', { from: 11, to: 20 }, '')).toBe('1. a\n   1. d')
})

it('joins two items', () => {
  expect(accepted('- one\n- two', { from: 2, to: 11 }, 'one and two')).toBe('- one and two')
})

it('leaves the properties alone', () => {
  expect(accepted('---\na: b\n---\nOld', { from: 13, to: 16 }, 'New')).toBe('---\na: b\n---\nNew')
})

it('has both marks of a pair or none, so that its card shows no marks', () => {
  expect(replacementOf('a **b c** d', { from: 6, to: 11 }, 'c e')).toEqual({ from: 2, to: 11, insert: '**b c** e' })
})

const typed = fc.constantFrom('', 'A', 'A B', '$120', '25%', 'A.', '2*3*4 B', '80|120', '__init__.py', 'A\\B', 'A&lt;')
const squeezed = (text: string) => text.replace(/\s/g, '')

it('replaces exactly the visible text that was selected in Read or Write', { timeout: 600_000 }, () => {
  const notes = notesWith('$1x0', 'x%', '(x)', 'x.', `[@xx]${ann}`)
  const property = fc.property(notes, fc.nat(), fc.nat(), typed, (text, one, other, insert) => {
    const page = read(text)
    // A mention is selected as a whole.
    const places = [...page.matchAll(/@..|\S/g)].map(({ 0: sign, index }) => [index, index + sign.length] as const)
    if (!places.length) return
    const [first, last] = [one % places.length, other % places.length].sort((a, b) => a - b)
    const [from, to] = [places[first!]![0], places[last!]![1]]
    const inRead = new Alignment(text, page).inSource({ from, to })!
    expect(squeezed(visibleWords(text, inRead)).replaceAll('\ufffc', '')).toBe(squeezed(page.slice(from, to)))

    const editor = new TestEditor(text)
    editor.select(inRead.from, inRead.to)
    const inWrite = editor.view.state.selection.main
    editor.view.destroy()
    for (const words of [inRead, inWrite]) {
      const result = accepted(text, words, insert)
      const story = `${JSON.stringify(editor.marked)} became ${JSON.stringify(result)}`
      expect(squeezed(read(result)), story).toBe(squeezed(page.slice(0, from) + insert + page.slice(to)))
    }
  })
  return fc.assert(property, { numRuns: size(150, 1_000), seed: 1 })
})
