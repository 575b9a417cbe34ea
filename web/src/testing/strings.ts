// Random texts as people write them: with signs, addresses and other scripts.
import * as fc from 'fast-check'

const sign = fc.constantFrom(...'!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~', ...'*_`\\$[')
const word = fc.constantFrom('a', 'Plan', '1', '100', 'größe', '東京', 'عربي', 'שלום', '🎉')
const likeMarkdown = fc.constantFrom(
  ...['**', '__', '~~', '==', '$$', '```', '<br>', '&amp;', '&#42;', '[a](/b)', '![a](/b)', '[^1]', '<a@example.org>'],
  ...['# ', '- ', '1. ', '> ', '[ ] ', '---', '<details>', '[!tip]', '[a]: /b', 'ftp://example.org/a'],
)

/** A web address, with signs anywhere in its path. */
export const address = fc
  .array(fc.oneof(word, fc.constantFrom(...'/_-.~*=&?#+:@,;!$|()[]', '%20')), { maxLength: 5 })
  .map((parts) => `https://example.org/${parts.join('')}`)

/** One line without spaces at its ends. */
export const line = fc
  .array(fc.oneof(sign, sign, word, fc.constant(' '), likeMarkdown, address), { minLength: 1, maxLength: 8 })
  .map((parts) => parts.join('').replace(/ +/g, ' ').trim())
  .filter(Boolean)
