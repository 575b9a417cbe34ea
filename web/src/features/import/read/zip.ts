import { configure, type Entry, ZipReader } from '@zip.js/zip.js'
import { InPieces } from './zipReader'
import { LeftOut } from '../report/problem'

// The content security policy allows no workers from blobs.
configure({ useWebWorkers: false })

/** Text unpacks to 3 to 20 times its size, a zip bomb to 1,000 times and more. */
const timesItsSize = 100
const alwaysAllowed = 256 << 20
/** Bytes that an entry counts besides its content, because empty ones take memory, too. */
const perEntry = 1 << 10

/** Lists a zip file and the zip files in it, while all of them together are no zip bomb. */
export class ZipLister {
  /** Bytes that may still be unpacked. */
  allowed: number

  /** `size` is that of the outermost file. */
  constructor(size: number) {
    this.allowed = Math.max(size * timesItsSize, alwaysAllowed)
  }

  /** The sizes in the list can be trusted: unpacking ends there. Paths are as they were written. */
  async entriesOf(zip: Blob): Promise<Entry[]> {
    // Otherwise one odd path would cost the whole file, and Docmost begins some with a slash.
    const entries = await new ZipReader(new InPieces(zip), { filenameValidation: 'tolerant' }).getEntries()
    this.count(entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize + perEntry, 0))
    return entries
  }

  /** Throws if so many more bytes are too many. */
  count(size: number): void {
    if (size > this.allowed) throw new LeftOut('bomb')
    this.allowed -= size
  }
}
