// What the importer uses of a browser, and the engine does not have. It is imported first.
import { HostBlob, HostFile } from './blob'
import { later } from './host'

class TextDecoder {
  constructor(private readonly encoding = 'utf-8', private readonly options: { fatal?: boolean } = {}) {}
  decode = (bytes: Uint8Array) => hostDecode(bytes.toBase64(), this.encoding, !!this.options.fatal)
}

class TextEncoder {
  encode = (text: string) => Uint8Array.fromBase64(hostEncode(text))
}

/** Sizes of files, in English: 1.2 MB. */
class NumberFormat {
  constructor(_: string, private readonly options: { unit: string; maximumFractionDigits: number }) {}
  format = (value: number) => `${Number(value.toFixed(this.options.maximumFractionDigits))} ${{ byte: value === 1 ? 'byte' : 'bytes', kilobyte: 'kB', megabyte: 'MB' }[this.options.unit] ?? 'GB'}`
}

async function createImageBitmap(picture: HostBlob): Promise<{ width: number; height: number; close(): void }> {
  const start = 1 << 20 // enough to find the size
  const [width, height] = hostPicture(picture.slice(0, start).bytes().toBase64()).split(' ').map(Number)
  if (!width || !height) throw new TypeError('no picture')
  return { width, height, close: () => undefined }
}

/** Files are unpacked by the command. */
class Stream {}

Object.assign(globalThis, {
  Blob: HostBlob,
  File: HostFile,
  TextDecoder,
  TextEncoder,
  TextDecoderStream: Stream,
  TransformStream: Stream,
  ReadableStream: Stream,
  WritableStream: Stream,
  createImageBitmap,
  Intl: { NumberFormat },
  atob: (text: string) => hostDecode(text, 'base64', true),
  setTimeout: (call: () => void, pause = 0) => void later((id) => hostWait(id, pause)).then(call),
  clearTimeout: () => undefined,
  setImmediate: (call: (...args: unknown[]) => void, ...args: unknown[]) => void Promise.resolve(args).then((all) => call(...all)),
})
