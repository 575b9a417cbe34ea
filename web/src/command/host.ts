/**
 * What the noteworks command gives to this script, in services/noteworks/importer/host.go. Bytes travel
 * as base64, which the engine reads and writes quickly.
 */
declare global {
  /** Part of a file. Throws if it cannot be read. */
  var hostRead: (file: number, from: number, length: number) => string
  /** The number of a new file: one that is packed in another. */
  var hostUnpack: (zip: number, offset: number, method: number, packed: number, size: number) => number
  /** The number and the size of a new file: a gzip file, unpacked up to a little more than `most` bytes. */
  var hostGunzip: (file: number, from: number, length: number, most: number) => string
  /** Text in an encoding; throws if `strict` and it is not valid. */
  var hostDecode: (bytes: string, encoding: string, strict: boolean) => string
  var hostEncode: (text: string) => string
  var hostMD5: (bytes: string) => string
  /** The width and height of a picture that begins with these bytes, or an empty text. */
  var hostPicture: (bytes: string) => string
  /** Sends a request. The answer comes by `answered`. */
  var hostSend: (id: number, request: string, body: string) => void
  /** Calls `answered` after some milliseconds. */
  var hostWait: (id: number, pause: number) => void
  /** Calls `limited`, ends it if it takes too long, and then calls `answered`. */
  var hostLimit: (id: number) => void
  /** Shows how much is done. */
  var hostProgress: (doing: string, share: number) => void
  /** Prints a line at once. */
  var hostWarn: (line: string) => void
  /** Ends the script, with its result or the text of its failure. */
  var hostEnd: (result: string, failure: string) => void
  /** Called with the answer to a request, as JSON, or when a pause is over. */
  var answered: (id: number, answer: string) => void

  var limited: () => void
  /** Starts the import. */
  var bring: (order: string) => void

  // Browsers have them since 2025.
  interface Uint8ArrayConstructor {
    fromBase64(text: string): Uint8Array<ArrayBuffer>
  }
  interface Uint8Array {
    toBase64(): string
  }
}

const waiting = new Map<number, (answer: string) => void>()
let last = 0

globalThis.answered = (id, answer) => {
  waiting.get(id)!(answer)
  waiting.delete(id)
}

/** Calls the command, which answers later. */
export const later = (ask: (id: number) => void): Promise<string> =>
  new Promise((resolve) => {
    waiting.set(++last, resolve)
    ask(last)
  })
