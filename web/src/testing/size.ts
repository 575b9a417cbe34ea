/**
 * How many cases an exhaustive test tries: few in `make test`, and all in `make test-large`, which runs
 * every test file that imports this one again.
 */
export function size(small: number, full: number): number {
  return process.env.LARGE ? full : small
}
