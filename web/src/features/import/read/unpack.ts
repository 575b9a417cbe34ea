import type { FileEntry } from '@zip.js/zip.js'

/** Reads a file that is packed in `zip`. Throws as soon as there is more than the entry has announced. */
type Unpack<T> = (entry: FileEntry, zip: Blob) => Promise<T>

/** Unpacks a file into memory. */
export const unpack: Unpack<Uint8Array<ArrayBuffer>> = async (entry) => {
  const all = new Uint8Array(entry.uncompressedSize)
  let at = 0
  await entry.getData(
    new WritableStream<Uint8Array>({
      write(part) {
        all.set(part, at)
        at += part.length
      },
    }),
  )
  return all
}

/** Unpacks a file of any size. The browser keeps a large Blob that comes from a stream on disk. */
export const contentOf: Unpack<Blob> = async (entry) => {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
  const [content] = await Promise.all([new Response(readable).blob(), entry.getData(writable)])
  return content
}

/** Unpacks a gzip file. It ends soon after `most` bytes. */
export function gunzipped(content: Blob, most: number): Promise<Blob> {
  const limited = new TransformStream<Uint8Array, Uint8Array>({
    transform(part, to) {
      to.enqueue(part)
      if ((most -= part.length) < 0) to.terminate()
    },
  })
  return new Response(content.stream().pipeThrough(new DecompressionStream('gzip')).pipeThrough(limited)).blob()
}
