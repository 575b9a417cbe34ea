import { expect, it } from 'vitest'
import { publicConsequences } from './consequences'

it('offboarding says how many links end, which sites are paused, and who gets their pages', () => {
  expect(publicConsequences('leave', { links: 3, sites: ['help'] }).join(' ')).toMatch(
    /3 public links .* paused .*: help\. .* go to the successor/,
  )
})

it('an unknown number of links is not taken for none', () => {
  expect(publicConsequences('deactivate', { links: 0, sites: [] })).toEqual([])
  expect(publicConsequences('deactivate').join(' ')).toContain('public links end')
})
