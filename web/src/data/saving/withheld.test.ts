import { ChangeSet } from '@codemirror/state'
import { expect, it } from 'vitest'
import type { NewEdit } from '@/api/gen/note'
import { textOf } from '@/lib/merging/text'
import { typedAtOf } from './withheld'

const block = '---\nPay: 5\n---\n'
const view = '```base\nfilters: x\n```\n'

it.each([
  ['typing in a value', block, { from: 10, insert: '0' }, false],
  ['a section below the properties', block, { from: block.length, insert: block }, true],
  ['the first settings of a view', '```base\n```\n', { from: 8, insert: 'filters: x\n' }, true],
  ['typing the first name below dashes', '---\n\nText', { from: 4, insert: 'Pay: 5' }, true],
  ['adding a view', 'Text', { from: 0, insert: view }, true],
  ['typing below the properties', block, { from: block.length, insert: 'H' }, false],
  ['deleting the first word', 'Hello world', { from: 0, to: 6 }, false],
])('%s is dated back only if it begins a withheld part', (_, text, spec, isDatedBack) => {
  const edit = { change: ChangeSet.of(spec, text.length).toJSON() as unknown } as NewEdit
  expect(10_000 - typedAtOf(edit, textOf(text), 10_000) > 30_000).toBe(isDatedBack)
})
