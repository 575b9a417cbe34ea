import { readFileSync } from 'node:fs'
import { Text } from '@codemirror/state'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { blanked, blockIn, findBlock, maxSize, withoutBlock } from '../markdown/frontMatter'
import { excerptOf } from '../markdown/plain'
import { propertiesIn, withPropertyList } from './read'
import { setProperty } from './set'

const table = new URL('../../../../services/api/frontmatter/testdata/cases.json', import.meta.url)
const cases = JSON.parse(readFileSync(table, 'utf8'))

const valuesOf = (text: string) =>
  Object.fromEntries(
    propertiesIn(findBlock(text)).flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]])),
  )

describe('as in the note service', () => {
  for (const { name, text, rest, properties } of cases.read) {
    it(name, () => expect([valuesOf(text), withoutBlock(text)]).toEqual([properties, rest]))
  }
  it.each<string>(cases.noBlock)('%j has no block', (text) => expect(findBlock(text).text).toBe(''))
  for (const { name, text, property, value, result } of cases.set) {
    it(name, () => expect(setProperty(text, property, value ?? undefined) ?? null).toBe(result))
  }
})

it('refuses any name and value, or reads it back with all others unchanged', () => {
  const unit = fc.constantFrom(...'-?:,[]{}#&*!|>\'"%@`\\ \t\n\r1a.é\u0085\u00a0\u2028\ufeff', '---', ': ')
  const word = fc.string({ unit, maxLength: 3 })
  const texts = fc.constantFrom<string>(...cases.read.map((one: { text: string }) => one.text))
  const names = word.map((name) => name || 'a')
  const readsBack = fc.property(texts, names, fc.oneof(word, fc.array(word)), (text, name, value) => {
    const result = setProperty(text, name, value)
    fc.pre(result !== undefined)
    expect([valuesOf(result), withoutBlock(result)]).toEqual([{ ...valuesOf(text), [name]: value }, withoutBlock(text)])
  })
  fc.assert(readsBack, { numRuns: 500, maxSkipsPerRun: 2 })
})

it('keeps a block that is too large, and neither reads nor changes it', () => {
  const text = `---\na: 1\nb: ${'x'.repeat(maxSize)}\n---\nText`
  expect(blockIn(Text.of(text.split('\n'))).entries).toHaveLength(2)
  expect(valuesOf(text)).toEqual({})
  expect(excerptOf(text)).toBe('')
  expect(setProperty(text, 'c', '1')).toBeUndefined()
})

it.each([' ', '] #', ' #', '"', "''"])('ends with a megabyte of %j', (run) => {
  for (const start of ['x', '[', '"x"', "'"]) {
    expect(withoutBlock(`---\na: ${start}${run.repeat(300_000)}y\n  z\n---\nText`)).toMatch(/Text$/)
  }
})

it('blanks a block without moving the text', () => {
  expect(blanked('---\na: 1\n---\nText')).toBe('   \n    \n   \nText')
})

it('lists values as text, and people as links', () => {
  const ann = '[@Ann](/people/00000000-0000-0000-0000-000000000001)'
  const listed = withPropertyList(`---\na: ["*x*", "${ann}"]\nb: {c: d}\n---\nText`)
  expect(listed).toBe(`+ **a**: \\*x\\*, ${ann}\n+ **b**: {c: d}\n\nText`)
})
