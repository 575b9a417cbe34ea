import { LeftOut } from '../report/problem'

/** Bytes of the largest file in a note, and of the largest one that is read into memory. */
const largest = 512 << 20

/** Throws if a file of so many bytes is too large for either. */
export function checkSize(size: number): void {
  if (size > largest) throw new LeftOut('tooLarge')
}
