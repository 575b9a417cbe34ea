import { expect, it } from 'vitest'
import { addressesIn, domainsIn, skippedIn } from './addresses'

it.each([
  ['lines', 'ann@example.org\r\nbob@example.org\r\n'],
  ['a list with one twice', 'ann@example.org, Bob@Example.org;ANN@example.org'],
  ['the recipients of a mail', `"Lee, Ann" <ann@example.org>; 'bob@example.org' <bob@example.org>`],
  ['a table', 'Name\tMail\nAnn Lee\tann@example.org\nBob\tbob@example.org'],
  ['a sentence', 'Please add mailto:ann@example.org and (bob@example.org).'],
  ['quotes', '“ann@example.org” ‘bob@example.org’'],
  ['bullets', '•ann@example.org\n-bob@example.org'],
  ['Markdown', '|**ann@example.org**|_bob@example.org_|'],
  ['a Chinese list', '「ann＠example.org」，bob@example.org。'],
  ['invisible characters', '\u200bann@example.org \u202abob@exam\u00adple.org\u202c'],
])('finds the addresses in %s', (_, text) => {
  expect(addressesIn(text)).toEqual(['ann@example.org', 'bob@example.org'])
})

it('keeps signs inside an address, and a mistyped one for the server to refuse', () => {
  expect(addressesIn("o'neil+notes@example.org ann@")).toEqual(["o'neil+notes@example.org", 'ann@'])
})

it.each(['\n', ', '])('names the entries without an address, with %j between them', (separator) => {
  const entries = ['"Lee, Ann" <ann@example.org>', 'ben.example.org', '', '---', 'cy at example.org']
  expect(skippedIn(entries.join(separator))).toEqual(['ben.example.org', 'cy at example.org'])
})

it('names a mistyped address beside a right one, but no name', () => {
  expect(skippedIn('ann.lee <ann.lee@example.org> ben.example.org')).toEqual(['ben.example.org'])
})

it('reads domains as people type them', () => {
  expect(domainsIn(' @Example.org,example.com ')).toEqual(['example.org', 'example.com'])
})
