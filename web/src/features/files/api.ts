import type { File as Stored } from '@/api/gen/note'
import type { Send } from '@/api/http'
import { apiErrorOf } from '@/ui/failure'

export interface NewFile {
  id: string
  /** The id of its note. */
  note: string
  name: string
  content: Blob
  /** A picture keeps its place and camera data. */
  keepMetadata?: boolean
}

/** Bytes in a request. Proxies often allow no more. */
const largestPart = 1 << 20
/** The server takes no smaller parts. Slow networks need them. */
const smallestPart = 256 << 10

/**
 * Sends a file in parts, and goes on after what has arrived before. `progress` gets the number of
 * bytes that are there.
 */
export async function upload(send: Send, file: NewFile, progress: (sent: number) => void): Promise<void> {
  const { size } = file.content
  let length = largestPart
  const part = (from: number) => file.content.slice(from, from + length)
  const begin = () =>
    send<Stored>(`/api/v1/notes/${file.note}/files`, { method: 'POST', query: { id: file.id, name: file.name, size, keepMetadata: file.keepMetadata || undefined }, body: part(0) })
  const goOn = (offset: number) => send<Stored>(`/api/v1/files/${file.id}`, { method: 'PATCH', query: { offset }, body: part(offset) })

  let received = 0
  let begun = false
  while (!begun || received < size) {
    try {
      received = (await (begun ? goOn(received) : begin())).received
      begun = true
    } catch (err) {
      const { received: there, temporary, tooLargeFor } = apiErrorOf(err)
      if (there !== undefined) received = there
      else if ((temporary || tooLargeFor) && length > smallestPart) length = Math.max(length / 2, smallestPart)
      else throw err
    }
    progress(received)
  }
}
