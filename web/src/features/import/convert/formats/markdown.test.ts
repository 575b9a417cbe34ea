// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { markdownOfText } from '@/lib/markdown/text'
import { markdownNote } from './markdown'

it.each(['Use <!-- c --> in HTML', 'printf("%d%% of %d%%")', 'x ^[2]'])('keeps the plain text %j', (text) => {
  expect(markdownNote('a.txt', text, { isPlain: true }).body).toBe(markdownOfText(text))
})

it('takes words for tags, and no colours', () => {
  expect(markdownNote('a.md', 'A #facade in #ff0000, #ffeecc or #fff').tags).toEqual(['facade'])
})
