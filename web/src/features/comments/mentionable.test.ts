import { expect, it } from 'vitest'
import { matching } from './mentionable'

it('offers the people of whose name a part begins so', () => {
  const [ann, bob] = ['Ann Lee', 'Bob [ops]'].map((name) => ({ id: name, name }))
  expect(['le', '', 'nn'].map((wanted) => matching([ann!, bob!], wanted))).toEqual([[ann], [ann, bob], []])
})
