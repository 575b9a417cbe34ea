import './host'

type Bytes = Uint8Array<ArrayBuffer>

const piece = 1 << 20

/** A Blob whose content can be a file that is read in parts. */
export class HostBlob {
  type = ''
  size = 0
  /** The command's number of the file, if this is a part of one, and where that part begins. */
  file?: number
  start = 0
  private part: (from: number, length: number) => Bytes

  constructor(parts: (string | Bytes | HostBlob)[] = [], { type = '' } = {}) {
    const all = joined(parts.map((part) => (part instanceof HostBlob ? part.part(0, part.size) : typeof part === 'string' ? Uint8Array.fromBase64(hostEncode(part)) : part)))
    this.type = type
    this.size = all.length
    this.part = (from, length) => all.subarray(from, from + length)
  }

  static ofFile(file: number, size: number): HostBlob {
    const blob = new HostBlob()
    return Object.assign(blob, { file, size, part: (from: number, length: number) => Uint8Array.fromBase64(hostRead(file, from, Math.min(length, size - from))) })
  }

  slice(from = 0, to = this.size, type = ''): HostBlob {
    const [start, end] = [Math.min(from, this.size), Math.min(to, this.size)]
    const part = (at: number, length: number) => this.part(start + at, Math.min(length, end - start - at))
    return Object.assign(new HostBlob(), { type, size: end - start, part, file: this.file, start: this.start + start })
  }

  bytes(): Bytes {
    return this.part(0, this.size)
  }

  arrayBuffer(): Promise<ArrayBuffer> {
    return Promise.resolve().then(() => this.bytes().slice().buffer)
  }

  /** The text in parts, for `stream().pipeThrough(new TextDecoderStream()).getReader()`. */
  stream() {
    let at = 0
    const read = () => {
      if (at >= this.size) return { done: true }
      const bytes = this.part(at, piece)
      let end = bytes.length
      // The last letter may go on in the next part, and is read with it.
      if (at + end < this.size) while (end > 1 && (bytes[--end]! & 0xc0) === 0x80);
      at += end
      return { done: false, value: new TextDecoder().decode(bytes.subarray(0, end)) }
    }
    return { pipeThrough: () => ({ getReader: () => ({ read: () => Promise.resolve().then(read) }) }) }
  }
}

/** A file that somebody named, at its path. */
export class HostFile extends HostBlob {
  name = ''
  webkitRelativePath = ''
  lastModified = 0

  static at(path: string, file: number, size: number, lastModified: number): HostFile {
    return Object.assign(new HostFile(), HostBlob.ofFile(file, size), { name: path, lastModified })
  }
}

function joined(parts: Bytes[]): Bytes {
  if (parts.length === 1) return parts[0]!
  const all = new Uint8Array(parts.reduce((size, { length }) => size + length, 0))
  let at = 0
  for (const part of parts) {
    all.set(part, at)
    at += part.length
  }
  return all
}
