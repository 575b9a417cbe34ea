// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { countLostMedia } from './media'

it.each([
  ['<img src="file:///C:/clip_image001.png"><img src="data:image/png;base64,AA"><img src="cid:1">', 3],
  ['<video></video><iframe></iframe><object><embed></object><svg><text>Plan</text></svg>', 4],
  ['<img src="https://example.org/a.png"><img src="smile.png" alt="😀">', 0],
  ['<svg width="16"></svg><img src="dot.gif" width="8"><p hidden><img src="a.png"></p>', 0],
])('%s loses %i', (html, count) => {
  expect(countLostMedia(html)).toBe(count)
})
