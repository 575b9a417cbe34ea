import { expect, it } from 'vitest'
import { parseQuery, stringifyQuery } from 'vue-router'
import { newBoard, newTable } from '@/lib/properties/template'
import { changeView } from '@/lib/properties/view'
import { type Choices, choicesIn, keysOf, queryOf } from './address'

it.each<Choices>([
  {},
  { filters: [], sort: [] },
  {
    tab: 2,
    month: '2027-03',
    filters: [{ property: 'a & b', operator: 'equals', value: '#1 "x"', not: true }],
    sort: [{ property: 'Due asc', descending: true }],
  },
])('keeps %j in the address, for one block', (choices) => {
  const query = parseQuery(stringifyQuery(JSON.parse(JSON.stringify(queryOf(choices, 'b')))))
  expect([choicesIn(query, 'a'), choicesIn(query, 'b')]).toEqual([{}, choices])
})

it('ignores what it cannot read', () => {
  expect(choicesIn({ 'tab-a': '-1', 'filter-a': 'a > 1', 'month-a': '2027-13' }, 'a')).toEqual({})
})

it('tells equal blocks apart, and knows them again after a view is added or an order is saved', () => {
  const table = newTable('Table')
  const keys = keysOf('note', [table, table])
  const sorted = changeView(table, 0, { sort: [{ property: 'Due' }] })
  expect(keysOf('note', [newBoard('Board', 'Status', []), sorted, table]).slice(1)).toEqual(keys)
  expect(new Set([...keys, ...keysOf('card', [table])]).size).toBe(3)
})
