import type { FileEntry } from '@zip.js/zip.js'
import { HostBlob } from './blob'

/** Stands for `features/import/unpack.ts`: the command unpacks faster, and keeps no file in memory. */
export async function contentOf({ offset, compressionMethod, compressedSize, uncompressedSize: size }: FileEntry, zip: HostBlob): Promise<HostBlob> {
  return HostBlob.ofFile(hostUnpack(zip.file!, offset, compressionMethod, compressedSize, size), size)
}

export const unpack = async (entry: FileEntry, zip: HostBlob) => (await contentOf(entry, zip)).bytes()
