import type { DelimiterType, InlineContext } from '@lezer/markdown'

/** Formats may nest as deeply as marks are open, and the parser's tree is built by recursion. */
const maxOpen = 1000

export type Format = 'Emphasis' | 'Strikethrough' | 'Highlight'

/** A run of marks such as `**`. It shrinks when they are paired. */
export interface Run {
  format: Format
  /** The code of its character. */
  sign: number
  /** How many marks it had, and how many are left. `==` and `~~` are one. */
  size: number
  left: number
  from: number
  to: number
  opens: boolean
  closes: boolean
}

interface Opener {
  run: Run
  /** How many marks of the earlier runs are open. */
  before: number
  /** Its own type, by which the parser finds its place. */
  delimiter: DelimiterType
}

/** CommonMark's rule for which runs make a pair. */
function fits(opener: Run, closer: Run): boolean {
  const isAmbiguous = opener.closes || closer.opens
  const addsUpToThree = (opener.size + closer.size) % 3 === 0 && opener.size % 3 !== 0
  return opener.sign === closer.sign && !(isAmbiguous && addsUpToThree)
}

/**
 * Pairs the marks of a paragraph or of a link's text as they come. The parser would do it at the end, in quadratic
 * time.
 */
export class Pairing {
  private readonly cx: InlineContext
  private readonly open: Opener[] = []
  /** For each kind of run, the place before which it has already found no partner. */
  private readonly floors = new Map<number, number>()

  constructor(cx: InlineContext) {
    this.cx = cx
  }

  add(run: Run): void {
    while (run.closes && run.left) {
      const opener = this.partnerOf(run)
      if (!opener) break
      this.pair(opener, run)
    }
    if (run.opens && run.left) this.keepOpen(run)
  }

  /** The open marks between the two become text. */
  private partnerOf(closer: Run): Opener | undefined {
    const kind = closer.sign * 6 + (closer.size % 3) * 2 + Number(closer.opens)
    const floor = this.floors.get(kind) ?? 0
    for (let at = this.open.length - 1; at >= 0 && this.open[at]!.run.from >= floor; at--) {
      if (!fits(this.open[at]!.run, closer)) continue
      this.open.length = at + 1
      return this.open[at]
    }
    this.floors.set(kind, closer.from)
    return undefined
  }

  private pair({ run: opener, delimiter }: Opener, closer: Run): void {
    const { cx } = this
    const marks = Math.min(2, opener.left, closer.left)
    const widthOf = (run: Run) => (run.format === 'Emphasis' ? marks : run.to - run.from)
    const [from, to] = [opener.to - widthOf(opener), closer.from + widthOf(closer)]
    const mark = `${closer.format}Mark`
    const content = cx.takeContent(cx.findOpeningDelimiter(delimiter)! + 1)
    const parts = [cx.elt(mark, from, opener.to), ...content, cx.elt(mark, closer.from, to)]
    cx.addElement(cx.elt(marks === 2 ? 'StrongEmphasis' : closer.format, from, to, parts))
    opener.to = from
    opener.left -= marks
    closer.from = to
    closer.left -= marks
    if (!opener.left) this.open.pop()
  }

  private keepOpen(run: Run): void {
    const last = this.open.at(-1)
    const before = last ? last.before + last.run.left : 0
    if (before + run.left > maxOpen) return
    const delimiter = {}
    this.cx.addDelimiter(delimiter, run.from, run.to, true, false)
    this.open.push({ run, before, delimiter })
  }
}
