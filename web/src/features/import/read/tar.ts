/** A file in a tar archive. */
export interface TarEntry {
  path: string
  changedAt: Date
  content: Blob
}

const block = 512

/** Lists the plain files of a tar archive, without reading them. Throws if it is none, or is cut off. */
export async function* tarEntries(tar: Blob): AsyncGenerator<TarEntry> {
  const read = async (from: number, length: number) => new Uint8Array(await tar.slice(from, from + length).arrayBuffer())
  const textOf = (bytes: Uint8Array) => new TextDecoder().decode(bytes.subarray(0, bytes.includes(0) ? bytes.indexOf(0) : undefined))
  let longName: string | undefined
  for (let at = 0; at < tar.size; ) {
    const header = await read(at, block)
    if (!header[0]) return
    const field = (from: number, length: number) => textOf(header.subarray(from, from + length))
    const [size, kind] = [Number.parseInt(field(124, 12), 8), field(156, 1)]
    at += block
    if (!(size >= 0) || at + size > tar.size) throw new Error('no whole tar archive')
    // A long name is an entry of its own, before its file.
    if (kind === 'L' || kind === 'x') {
      const text = textOf(await read(at, Math.min(size, 1 << 16)))
      longName = kind === 'L' ? text : /^\d+ path=(.*)$/m.exec(text)?.[1]
    } else {
      const path = longName ?? `${field(257, 6) === 'ustar' ? field(345, 155) : ''}/${field(0, 100)}`
      if (kind === '0' || kind === '') yield { path, changedAt: new Date(Number.parseInt(field(136, 12), 8) * 1000), content: tar.slice(at, at + size) }
      longName = undefined
    }
    at += Math.ceil(size / block) * block
  }
}
