// The editor's parser searches all of a paragraph for each closing mark, so thousands of unpaired ones would stall it.
const [maxStrays, maxOpen] = [100, 1000]
// It also moves all later runs for each `***`.
const maxRuns = 50_000

/** What a run of marks such as `**` may do. */
export interface Sides {
  opens: boolean
  closes: boolean
}

export interface Run extends Sides {
  /** The code of its character. */
  sign: number
  from: number
  /** How many marks it has. `==` and `~~` are one. */
  size: number
  /** The end of the link's text that it is in, or of the paragraph. It pairs only there. */
  end: number
}

interface Opener extends Run {
  /** How many of its marks are still open, and how many of the earlier runs. */
  left: number
  before: number
}

/** CommonMark's rule for which runs make a pair. */
function fits(opener: Run, closer: Run): boolean {
  const isAmbiguous = opener.closes || closer.opens
  const addsUpToThree = (opener.size + closer.size) % 3 === 0 && opener.size % 3 !== 0
  return opener.sign === closer.sign && !(isAmbiguous && addsUpToThree)
}

/**
 * Pairs one paragraph's marks as the parser will. It takes a side from a run only beyond limits that no ordinary text
 * reaches.
 */
export class Pairing {
  private readonly open: Opener[] = []
  private strays = 0
  private runs = 0
  /** For each kind of run, the place before which it has already found no partner. */
  private readonly floors = new Map<string, number>()

  add(run: Run): Sides {
    this.runs++
    if (this.runs > maxRuns) return { opens: false, closes: false }
    while (this.open.length && this.open.at(-1)!.end <= run.from) this.open.pop()
    const left = run.closes ? this.close(run) : run.size
    const closes = run.closes && (!left || this.strays <= maxStrays)
    const last = this.open.at(-1)
    const before = last ? last.before + last.left : 0
    const opens = run.opens && before + left <= maxOpen
    if (opens && left) this.open.push({ ...run, closes, left, before })
    return { opens, closes }
  }

  /** Returns how many marks of a run find no partner. Beyond the limit, it closes with all of them or none. */
  private close(run: Run): number {
    const kind = `${run.sign} ${run.size % 3} ${run.opens} ${run.end}`
    const floor = this.floors.get(kind) ?? 0
    let [left, reached, kept] = [run.size, -1, 0]
    for (let at = this.open.length - 1; left && this.open[at]?.end === run.end; at--) {
      const opener = this.open[at]!
      if (opener.from < floor) break
      if (!fits(opener, run)) continue
      const paired = Math.min(left, opener.left)
      left -= paired
      reached = at
      kept = opener.left - paired
    }
    if (left) {
      this.strays++
      this.floors.set(kind, run.from)
    }
    if (reached < 0 || (left && this.strays > maxStrays)) return run.size
    this.open[reached]!.left = kept
    this.open.length = kept ? reached + 1 : reached
    return left
  }
}
