import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter, type ZipWriterAddDataOptions } from '@zip.js/zip.js'

type Content = string | Uint8Array

/** Files by their paths, some with a comment or other options. */
export type Files = Record<string, Content | [Content, ZipWriterAddDataOptions]>

/** When all files were changed. */
export const changed = new Date('2024-02-01T10:00:00')

export async function zipOf(files: Files): Promise<Uint8Array<ArrayBuffer>> {
  const zip = new ZipWriter(new Uint8ArrayWriter(), { lastModDate: changed })
  for (const [name, file] of Object.entries(files)) {
    const [content, options] = Array.isArray(file) ? file : [file]
    await zip.add(name, new Uint8ArrayReader(new Uint8Array(Buffer.from(content))), options)
  }
  return zip.close()
}
