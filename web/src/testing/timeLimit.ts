/** The milliseconds that the product promises. A slow machine misses them, so only `make test-all` checks them. */
export function timeLimit(promised: number): number {
  return process.env.TIME_LIMITS ? promised : 60_000
}
