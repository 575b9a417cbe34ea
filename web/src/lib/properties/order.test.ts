import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { comparing } from './order'

const table = new URL('../../../../services/note/internal/property/testdata/order.json', import.meta.url)
const columns = JSON.parse(readFileSync(table, 'utf8')) as string[][]

it.each(columns.map((values) => [values]))('sorts %j as a view does', (values) => {
  expect(values.toReversed().sort(comparing(values))).toEqual(values)
})
