import { expect, it } from 'vitest'
import { exclusionsIn } from './exclusions'

it.each([
  ['rm -rf', ['rf'], 'rm "-rf"'],
  ['"a -b" -"c d" -e', ['c d', 'e'], '"a -b" "c d" "-e"'],
])('%s excludes %j', (query, words, literal) => {
  expect(exclusionsIn(query)).toMatchObject({ words, literal })
})

it.each(['-rf', 'push --force', 'real-time -5', '"rm -rf"', '„rm -rf“'])('%s excludes nothing', (query) => {
  expect(exclusionsIn(query)).toBeUndefined()
})
