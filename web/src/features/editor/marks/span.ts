export interface Span {
  from: number
  to: number
}

export const covers = (outer: Span, inner: Span): boolean => outer.from <= inner.from && outer.to >= inner.to

/** Whether a position is inside a span, and at neither of its ends. */
export const isInside = ({ from, to }: Span, at: number): boolean => from < at && at < to

/** The parts of a range that are outside all the given spans. */
export function subtract({ from, to }: Span, spans: readonly Span[]): Span[] {
  const rest: Span[] = []
  let start = from
  for (const span of [...spans].sort((a, b) => a.from - b.from)) {
    if (span.to <= start || span.from >= to) continue
    if (span.from > start) rest.push({ from: start, to: span.from })
    start = span.to
  }
  if (start < to) rest.push({ from: start, to })
  return rest
}
