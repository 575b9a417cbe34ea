import type { Text } from '@codemirror/state'

/** The CRC-32 of some bytes, and the factor that moves the CRC of earlier bytes past them. */
interface Sum {
  crc: number
  shift: number
}

// Polynomials are written as in zlib: the highest bit is x⁰.
const polynomial = 0xedb88320
const one = 1 << 31
const x8 = 1 << 23

function multiply(a: number, b: number): number {
  let product = 0
  for (; a; a <<= 1) {
    if (a & one) product ^= b
    b = b & 1 ? (b >>> 1) ^ polynomial : b >>> 1
  }
  return product
}

const table = Int32Array.from({ length: 256 }, (_, byte) => multiply(x8, byte))
const encoder = new TextEncoder()

function sumOfString(text: string): Sum {
  const bytes = encoder.encode(text)
  let crc = ~0
  let shift = one
  for (let i = 0; i < bytes.length; i++) {
    crc = table[(crc ^ bytes[i]!) & 0xff]! ^ (crc >>> 8)
    shift = table[shift & 0xff]! ^ (shift >>> 8)
  }
  return { crc: ~crc, shift }
}

/** The sum of two texts in a row, as by zlib's crc32_combine. */
const concat = (a: Sum, b: Sum): Sum => ({ crc: multiply(a.crc, b.shift) ^ b.crc, shift: multiply(a.shift, b.shift) })

const lineBreak = sumOfString('\n')
const joinLines = (a: Sum, b: Sum) => concat(concat(a, lineBreak), b)
const sums = new WeakMap<Text, Sum>()

function sumOf(text: Text): Sum {
  let sum = sums.get(text)
  if (!sum) {
    sum = text.children ? text.children.map(sumOf).reduce(joinLines) : sumOfString(text.toString())
    sums.set(text, sum)
  }
  return sum
}

/**
 * The CRC-32 of a text, as the server writes it. A Text is a tree that shares its unchanged parts with
 * the text before, so after a keystroke only the lines around it are read.
 */
export const checksumOf = (text: Text): string => (sumOf(text).crc >>> 0).toString(16).padStart(8, '0')
