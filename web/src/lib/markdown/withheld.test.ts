import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { mayWithhold, withheldIn } from './withheld'

const table = new URL('../../../../services/api/frontmatter/testdata/withheld.json', import.meta.url)
const shapes = JSON.parse(readFileSync(table, 'utf8')) as { withheld: string[]; prose: string[] }
const withheldOf = (text: string) =>
  withheldIn(text)
    .map(({ from, to }) => text.slice(from, to))
    .join('')

it.each(shapes.withheld)('withholds %j as the server does', (front) => {
  expect(withheldOf(`${front}\nText\n\nNote: public`)).toBe(front)
  expect(mayWithhold(front)).toBe(true)
})

it.each(shapes.prose)('does not withhold %j', (text) => {
  const block = '---\na: 1\n---\n'
  expect([withheldOf(text), withheldOf(block + text)]).toEqual(['', block])
})
