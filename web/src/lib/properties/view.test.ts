import { expect, it } from 'vitest'
import { type Filter, readFilter, scope, scopeOf, writeFilter } from './filter'
import { renameInViews } from './rename'
import { newBoard, newTable } from './template'
import { changeView, readViews } from './view'

const filtered = (filter: string) => readViews(`filters:\n  and:\n    - ${scope}\n    - ${filter}`)[0]

it.each([
  ['Status == "Done"', { property: 'Status', operator: 'equals', value: 'Done', not: false }],
  ['note.size != 5', { property: 'size', operator: 'equals', value: '5', not: true }],
  ["note['Due date'].isEmpty()", { property: 'Due date', operator: 'empty', not: false }],
  [`'!file.name.contains("a")'`, { property: 'file.name', operator: 'contains', value: 'a', not: true }],
  ['not: [done == true]', { property: 'done', operator: 'equals', value: 'true', not: true }],
])('understands the filter %s', (source, filter) => expect(filtered(source)).toMatchObject({ filters: [filter] }))

it.each([
  'size > 5',
  'a == b',
  'a < me()',
  'a < today() + "1d"',
  'a == "x" || b == "y"',
  'or: [a == 1, a == 2]',
  'not: [{and: [a == 1, b == 2]}]',
  'file.hasTag("x")',
  'formula.x == 1',
  'topics.contains(link("Maps"))',
  `'!${scope}'`,
])('refuses the filter %s', (source) => expect(filtered(source)).toMatchObject({ refused: 'unknown' }))

it.each([
  ['scope', 'views:\n  - type: table'],
  ['scope', `filters:\n  or: [${scope}, a == 1]`],
  ['unreadable', 'views: ['],
  ['unreadable', `x: &x ${scope}\nfilters: *x`],
  ['unknown', newTable('T').replace('table', 'map')],
  ['unknown', newBoard('B', 'formula.x', [])],
])('says %s for %j', (refused, source) => expect(readViews(source)).toMatchObject([{ refused }]))

it.each<Filter>([
  { property: 'a "b"', operator: 'equals', value: 'x\n"y" \\', not: true },
  { property: 'file', operator: 'contains', value: '007', not: true },
  { property: 'file.verification', operator: 'equals', value: 'overdue', not: false },
  { property: 'Größe', operator: 'equals', value: '007', not: false },
])('reads the filter that it has written for $property', (filter) => {
  expect(readFilter(writeFilter(filter))).toEqual(filter)
})

it('turns a table into a board and back, and keeps what it does not know', () => {
  const table = `# why\n${newTable('All')}\n    rowHeight: tall`
  const settings = { groupBy: { property: 'note.x', descending: false }, groupOrder: ['no', 'a: b'], columns: ['y'] }
  const board = changeView(table, 0, settings)
  expect(readViews(board)).toMatchObject([settings])
  expect(changeView(board, 0, { groupBy: undefined, groupOrder: [], columns: [] })).toBe(table)
})

it('changes the filters of one view alone', () => {
  const source = `filters:\n  and: [${scope}, a == 1]\nviews:\n  - type: table\n  - type: table`
  const changed = readViews(changeView(source, 0, { filters: [] }))
  expect(changed).toMatchObject([{ filters: [] }, { filters: [{ property: 'a' }] }])
})

const from = { id: crypto.randomUUID(), deep: true }

it('gives one view another source and another layout, and takes them back', () => {
  const source = `${newTable('A')}\n  - type: table\n    filters:\n      and:\n        - a == 1`
  const changed = changeView(source, 1, { from, date: 'Due' })
  expect(readViews(changed)).toMatchObject([{ from: undefined }, { from, date: 'Due', filters: [{ property: 'a' }] }])
  expect(readViews(changeView(changed, 1, { from: undefined, date: undefined }))).toEqual(readViews(source))
})

it('refuses a view with two sources', () => expect(filtered(scopeOf(from))).toMatchObject({ refused: 'unknown' }))

it('renames nothing in a view of another source', () => {
  const source = changeView(newBoard('B', 'Status', ['Doing']), 0, { from: { ...from, deep: false } })
  expect(renameInViews(source, { property: 'Status', to: 'Step' })).toBe(source)
})

it('lets all views of a block follow a renamed value and property', () => {
  const filters = '{and: [Status != "Doing", Other == "Doing"]}'
  const table = `{type: table, order: [status], groupBy: {property: Status}, filters: ${filters}}`
  const source = `${newBoard('B', 'Status', ['Doing', 'Done'])}\n  - ${table}`
  const withValue = renameInViews(source, { property: 'Status', value: 'Doing', to: 'Active' })
  expect(readViews(renameInViews(withValue, { property: 'Status', to: 'Step' }))).toMatchObject([
    { groupBy: { property: 'Step' }, groupOrder: ['Active', 'Done'] },
    {
      columns: ['Step'],
      sort: [{ property: 'Step' }],
      filters: [{ property: 'Step', value: 'Active' }, { value: 'Doing' }],
    },
  ])
})
