import type { FileEntry } from '@zip.js/zip.js'
import { HostBlob } from './blob'

/** Stands for `features/import/read/unpack.ts`: the command unpacks faster, and keeps no file in memory. */
export async function contentOf({ offset, compressionMethod, compressedSize, uncompressedSize: size }: FileEntry, zip: HostBlob): Promise<HostBlob> {
  return HostBlob.ofFile(hostUnpack(zip.file!, zip.start + offset, compressionMethod, compressedSize, size), size)
}

export const unpack = async (entry: FileEntry, zip: HostBlob) => (await contentOf(entry, zip)).bytes()

export async function gunzipped({ file, start, size }: HostBlob, most: number): Promise<HostBlob> {
  const [unpacked, length] = hostGunzip(file!, start, size, most).split(' ').map(Number)
  return HostBlob.ofFile(unpacked!, length!)
}
