import { Reader } from '@zip.js/zip.js'

const piece = 4 << 20

/**
 * Reads a zip file in large pieces and keeps the last one. Small files, which mostly lie one after the
 * other, would otherwise need several requests to the browser each.
 */
export class InPieces extends Reader<Blob> {
  private start = 0
  private held = new Uint8Array()

  constructor(private readonly content: Blob) {
    super(content)
    this.size = content.size
  }

  override async readUint8Array(from: number, length: number): Promise<Uint8Array> {
    if (length >= piece) return this.read(from, length)
    const kept = this.within(from, length)
    if (kept) return kept
    const held = await this.read(from, piece)
    ;[this.start, this.held] = [from, held]
    return held.subarray(0, length)
  }

  private within(from: number, length: number): Uint8Array | undefined {
    const at = from - this.start
    return at >= 0 && at + length <= this.held.length ? this.held.subarray(at, at + length) : undefined
  }

  private async read(from: number, length: number) {
    return new Uint8Array(await this.content.slice(from, from + length).arrayBuffer())
  }
}
