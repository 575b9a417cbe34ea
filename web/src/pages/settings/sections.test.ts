import { expect, it } from 'vitest'
import { sectionAt, sectionsFor } from './sections'

const ofOwner = sectionsFor(() => true, { sendsMail: true })
const ofGuest = sectionsFor(() => false)

it('offers a guest only the sections that they can use', () => {
  expect(ofGuest).toEqual(['account/profile', 'account/security', 'account/apps', 'account/appearance'])
  expect(sectionAt(ofGuest, 'workspace', 'joining', '')).toBe('account/profile')
})

it.each([
  ['', '', '', 'account/profile'],
  ['', '', '#email=code', 'account/profile'],
  ['', '', '#answer=a.b', 'workspace/connections'],
  ['', '', '#tokens', 'account/apps'],
  ['workspace', '', '', 'workspace/joining'],
  ['workspace', 'security', '', 'workspace/security'],
  ['account', 'unknown', '', 'account/profile'],
])('leads from /settings/%s/%s%s to %s', (area, name, hash, want) => {
  expect(sectionAt(ofOwner, area, name, hash)).toBe(want)
})
