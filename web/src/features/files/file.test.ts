import { expect, it } from 'vitest'
import { sizeOfPicture } from './picture'
import { sizeInWords } from './size'

it.each([[0, '0 bytes'], [8, '8 bytes'], [999, '999 bytes'], [1_200, '1.2 kB'], [24e6, '24 MB']])('says %i bytes as %s', (bytes, words) => {
  expect(sizeInWords(bytes)).toBe(words)
})

it.each([
  ['<svg width="40px" height="20" stroke-width="2">', { width: 40, height: 20 }],
  ['<?xml version="1.0"?><svg width="100%" viewBox="0 0 80.4 60">', { width: 80, height: 60 }],
  ["<svg\nwidth='40' viewBox='0,0,8,4'>", { width: 40, height: 20 }],
  ['no drawing', undefined],
])('finds the size of the drawing %j', async (text, size) => {
  expect(await sizeOfPicture(new Blob([text], { type: 'image/svg+xml' }))).toEqual(size)
})
