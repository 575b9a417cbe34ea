/** What people can choose for files that are not Unicode, with the languages that use it. */
export const encodings = {
  'windows-1252': ['en', 'de', 'fr', 'es'],
  'windows-1250': ['pl', 'cs', 'hu', 'ro'],
  'windows-1251': ['ru', 'uk', 'bg'],
  'windows-1253': ['el'],
  'windows-1254': ['tr'],
  'windows-1255': ['he'],
  'windows-1256': ['ar', 'fa'],
  'windows-1257': ['lt', 'lv', 'et'],
  'windows-1258': ['vi'],
  'windows-874': ['th'],
  'iso-8859-2': ['pl', 'cs', 'hu'],
  'koi8-r': ['ru'],
  shift_jis: ['ja'],
  'euc-jp': ['ja'],
  gbk: ['zh-Hans'],
  big5: ['zh-Hant'],
  'euc-kr': ['ko'],
  macintosh: [],
  'utf-8': [],
}

/** Any bytes are a text in it. */
export const usualEncoding = 'windows-1252'

export interface Decoded {
  /** Lines end with `\n`, and NUL is left out. */
  text: string
  /** The encoding that was taken, if the file does not say which it has. */
  assumed?: string
}

/** Reads a text. `chosen` is the encoding of a file that is not Unicode. */
export function decode(bytes: Uint8Array, chosen?: string): Decoded {
  const known = unicodeIn(bytes) ?? (chosen ? undefined : declaredIn(bytes))
  const assumed = known === undefined ? (chosen ?? usualEncoding) : undefined
  const text = known ?? new TextDecoder(assumed).decode(bytes)
  return { text: text.replace(/\r\n?/g, '\n').replaceAll('\0', ''), assumed }
}

export const textOf = (bytes: Uint8Array): string => decode(bytes).text

/** The words around the first letter that depends on the encoding. */
export function sampleOf(text: string): string {
  const at = Math.max(text.search(/\P{ASCII}/u), 0)
  const from = Math.max(text.lastIndexOf('\n', at) + 1, at - 20)
  return [...text.slice(from, at + 60).split('\n')[0]!].join('')
}

function unicodeIn(bytes: Uint8Array): string | undefined {
  const wide = wideness(bytes)
  return wide ? new TextDecoder(wide).decode(bytes) : strictly('utf-8', bytes)
}

/** A web page may name its encoding. */
function declaredIn(bytes: Uint8Array): string | undefined {
  const start = String.fromCharCode(...bytes.subarray(0, 1_024))
  const name = /^\s*<[^]*?\bmeta\s[^<>]*charset=["']?([\w-]+)/i.exec(start)?.[1]
  return name && !/^utf/i.test(name) ? strictly(name, bytes) : undefined
}

function strictly(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return undefined
  }
}

/** UTF-16 has a byte order mark, or every other byte of western text is zero. */
function wideness(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  const start = bytes.subarray(0, 1_000)
  const zeros = [0, 0]
  start.forEach((byte, at) => byte === 0 && zeros[at % 2]!++)
  if (zeros[1]! > start.length / 4) return 'utf-16le'
  if (zeros[0]! > start.length / 4) return 'utf-16be'
  return undefined
}
