import { expect, it } from 'vitest'
import { addressesIn, domainsIn } from './addresses'

it.each([
  ['lines', 'ann@example.org\r\nbob@example.org\r\n'],
  ['a list with one twice', 'ann@example.org, Bob@Example.org;ANN@example.org'],
  ['the recipients of a mail', `"Lee, Ann" <ann@example.org>; 'bob@example.org' <bob@example.org>`],
  ['a table', 'Name\tMail\nAnn Lee\tann@example.org\nBob\tbob@example.org'],
  ['a sentence', 'Please add mailto:ann@example.org and (bob@example.org).'],
])('finds the addresses in %s', (_, text) => {
  expect(addressesIn(text)).toEqual(['ann@example.org', 'bob@example.org'])
})

it('keeps signs inside an address, and a mistyped one for the server to refuse', () => {
  expect(addressesIn("o'neil+notes@example.org ann@")).toEqual(["o'neil+notes@example.org", 'ann@'])
})

it('reads domains as people type them', () => {
  expect(domainsIn(' @Example.org,example.com ')).toEqual(['example.org', 'example.com'])
})
