// Random ids. crypto.randomUUID exists only on https and localhost; getRandomValues exists
// everywhere.

const hex = (bytes: Uint8Array) => Array.from(bytes, (b) => b.toString(16).padStart(2, '0')).join('')

/** Random bytes in lower-case hex; never all zero. */
export function randomHex(bytes: number): string {
  const value = hex(crypto.getRandomValues(new Uint8Array(bytes)))
  return /^0+$/.test(value) ? randomHex(bytes) : value
}

/** A random UUID (version 4). */
export const randomUUID = (): string => uuidOf(randomHex(16))

/** The UUID (version 4) that 32 random hexadecimal digits make. */
export function uuidOf(h: string): string {
  return `${h.slice(0, 8)}-${h.slice(8, 12)}-4${h.slice(13, 16)}-a${h.slice(17, 20)}-${h.slice(20)}`
}
