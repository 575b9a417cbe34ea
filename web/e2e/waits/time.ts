/** In milliseconds. */
export async function timed(action: () => Promise<unknown>): Promise<number> {
  const began = performance.now()
  await action()
  return performance.now() - began
}

export const median = (times: number[]): number => times.toSorted((a, b) => a - b)[times.length >> 1]!

/** Runs an action for each subject in turns, and returns the median of its results for each. */
export async function inTurns<S>(
  subjects: S[],
  rounds: number,
  action: (subject: S, round: number) => Promise<number>,
): Promise<number[]> {
  const results = subjects.map((): number[] => [])
  for (let round = 0; round < rounds; round++) {
    for (const [n, subject] of subjects.entries()) results[n]!.push(await action(subject, round))
  }
  return results.map(median)
}
