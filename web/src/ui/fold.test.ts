import { expect, it } from 'vitest'
import { hasTyped } from './fold'

it.each([
  ['Paramètres du compte', 'parametres', true],
  ['Größe', ' GROSS ', true],
  ['Tareas', '', true],
  ['Tâches', 'tachen', false],
])('filters the label %j by %j', (label, typed, isFound) => {
  expect(hasTyped(label, typed)).toBe(isFound)
})
