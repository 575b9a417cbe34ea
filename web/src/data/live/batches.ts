/**
 * Calls `apply` at once for an item after a quiet time, and for all that arrive within the next pause
 * together. `pauseAfter` gives the milliseconds after so many items.
 */
export function inBatches<T>(apply: (items: T[]) => void, pauseAfter: (count: number) => number): (item: T) => void {
  let waiting: T[] = []
  let timer: ReturnType<typeof setTimeout> | undefined

  function flush(): void {
    timer = waiting.length ? setTimeout(flush, pauseAfter(waiting.length)) : undefined
    const items = waiting
    waiting = []
    if (items.length) apply(items)
  }

  return (item) => {
    waiting.push(item)
    if (timer === undefined) flush()
  }
}
