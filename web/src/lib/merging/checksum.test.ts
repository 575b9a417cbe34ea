import { crc32 } from 'node:zlib'
import { expect, it, vi } from 'vitest'
import { checksumOf } from './checksum'
import { textOf } from './text'

const crcOf = (text: string) => crc32(text).toString(16).padStart(8, '0')

it('is the CRC-32 of the text in UTF-8', () => {
  for (const text of ['', '123456789', 'Grüße 👋\n'.repeat(5_000), '\n'.repeat(100)]) {
    expect(checksumOf(textOf(text))).toBe(crcOf(text))
  }
})

it('reads only a few lines of a megabyte after a keystroke', () => {
  const before = textOf('fifteen letters\n'.repeat(65_536))
  checksumOf(before)
  const after = before.replace(500_000, 500_000, textOf('x'))
  const encode = vi.spyOn(TextEncoder.prototype, 'encode')
  expect(checksumOf(after)).toBe(crcOf(after.toString()))
  expect(encode.mock.calls.join('').length).toBeLessThan(5_000)
  encode.mockRestore()
})
