// The editor's parser searches all of a paragraph for each closing mark, so thousands of unpaired ones would stall it.
const [maxStrays, maxOpen] = [100, 1000]

/** What a run of marks such as `**` may do. */
export interface Sides {
  opens: boolean
  closes: boolean
}

/**
 * Counts one paragraph's open marks of one kind. The count ignores links and crossed pairs, so it takes a side
 * from a run only beyond limits that no ordinary text reaches.
 */
export class Pairing {
  private open = 0
  private strays = 0

  add(length: number, wanted: Sides): Sides {
    if (wanted.closes && !this.open) this.strays++
    const closes = wanted.closes && (this.open > 0 || this.strays <= maxStrays)
    const opens = wanted.opens && this.open + length <= maxOpen
    const closed = closes ? Math.min(this.open, length) : 0
    this.open -= closed
    if (opens) this.open += length - closed
    return { opens, closes }
  }
}
