/** Reads a text in the encodings in which people have theirs. Lines end with `\n`, and NUL is left out. */
export function textOf(bytes: Uint8Array): string {
  return decode(bytes).replace(/\r\n?/g, '\n').replaceAll('\0', '')
}

function decode(bytes: Uint8Array): string {
  const marked = /^(?:(fffe)|(feff))/.exec([...bytes.subarray(0, 2)].map((byte) => byte.toString(16).padStart(2, '0')).join(''))
  if (marked) return new TextDecoder(marked[1] ? 'utf-16le' : 'utf-16be').decode(bytes)
  const wide = wideness(bytes)
  if (wide) return new TextDecoder(wide).decode(bytes)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return new TextDecoder('windows-1252').decode(bytes) // any bytes are a text in it
  }
}

/** UTF-16 without a mark: every other byte of western text is zero. */
function wideness(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const start = bytes.subarray(0, 1_000)
  const zeros = [0, 0]
  start.forEach((byte, at) => byte === 0 && zeros[at % 2]!++)
  if (zeros[1]! > start.length / 4) return 'utf-16le'
  if (zeros[0]! > start.length / 4) return 'utf-16be'
  return undefined
}
