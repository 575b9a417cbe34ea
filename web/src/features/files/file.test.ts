import { expect, it } from 'vitest'
import { sender } from '@/api/http'
import { download } from './name'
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

it.each([
  ['filename=Plan.xlsx', 'Plan.xlsx'],
  ['filename="a; \\"b\\" 5%.txt"', 'a; "b" 5%.txt'],
  ["filename*=utf-8''Pl%C3%A4ne%20&%20mehr.bin", 'Pläne & mehr.bin'],
])('a download with %s is named %s', async (parameter, name) => {
  const headers = { 'Content-Disposition': `attachment; ${parameter}`, 'Content-Type': 'text/csv' }
  const send = sender(async () => new Response('a', { headers }))
  expect(await download(send, '/file')).toMatchObject({ name, type: 'text/csv', size: 1 })
})
