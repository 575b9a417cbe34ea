// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { textOf } from '../merging/text'
import { tickOf } from './tasks'

function ticked(source: string, index: number): string {
  const edit = tickOf(textOf(source), index)
  return edit ? source.slice(0, edit.from) + edit.insert + source.slice(edit.to) : source
}

it.each([
  ['- [ ] a', 0, '- [x] a'],
  ['- a\n- [x] b\n- [X] c', 1, '- a\n- [x] b\n- [ ] c'],
  ['> 1. [ ] a\n>    - [ ] b', 1, '> 1. [ ] a\n>    - [x] b'],
  ['- [ ] [ ] a', 0, '- [x] [ ] a'],
  ['```\n- [ ] a\n```\n- [ ] b', 0, '```\n- [ ] a\n```\n- [x] b'],
  ['- \\[ ] a\n- [ ] b', 0, '- \\[ ] a\n- [x] b'],
  ['- [/] a', 0, '- [x] a'],
  ['- [-] a', 0, '- [ ] a'],
  ['- [ ] a', 3, '- [ ] a'],
])('ticks in %j task %i', (before, index, after) => {
  expect(ticked(before, index)).toBe(after)
})
