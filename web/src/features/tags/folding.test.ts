import { expect, it } from 'vitest'
import { folded, renamed, type TagBranch } from './folding'

it('folds tags at each slash, in any case', () => {
  const drawn = (all: TagBranch[]): string => all.map(({ name, notes, below }) => `${name}:${notes}${below.length ? `(${drawn(below)})` : ''}`).join(' ')
  const tags = ['/odd', 'a//b', 'home/car', 'work', 'work-life', 'Work/plans/2027', 'work/team'].map((tag) => ({ tag, notes: 1 }))
  expect(drawn(folded(tags))).toBe('/odd:1 a//b:1 home:0(car:1) work:1(plans:0(2027:1) team:1) work-life:1')
})

it('renames a tag with those below it, and no other', () => {
  expect(['Work', 'work/plans', 'work-life', 'home/work'].map((tag) => renamed(tag, 'work', 'job/old'))).toEqual(['job/old', 'job/old/plans', 'work-life', 'home/work'])
})
