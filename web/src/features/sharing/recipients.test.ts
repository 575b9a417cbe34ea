import { expect, it } from 'vitest'
import { isTyped, recipientsFor } from './recipients'

const person = (name: string) => ({ id: name, name, detail: '', group: false })
const group = (name: string) => ({ ...person(name), group: true })
const everybody = group('Everybody in Acme')

it('lists people, then groups, then everybody', () => {
  const found = recipientsFor('eve', [person('Eve')], [group('Events'), group('Sales'), group('EVE')], everybody)
  expect(found.map(({ name }) => name)).toEqual(['Eve', 'EVE', 'Events', 'Everybody in Acme'])
})

it('lets Enter choose a group only by its whole name', () => {
  expect(isTyped(person('Evelyn'), 'Eve')).toBe(true)
  expect(isTyped(group('Events'), ' events ')).toBe(true)
  expect(isTyped(group('Events'), 'Eve')).toBe(false)
  expect(isTyped(everybody, 'Eve')).toBe(false)
})
