// The operator and the plugin run on an API server, in the benchmarks of their Go packages.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { root } from '../command'

/** Milliseconds for the small and the large input, by the name of the feature. */
export async function goWaits(pkg: string): Promise<Record<string, number[]>> {
  const args = ['test', '-run', '^$', '-bench', 'Waits', '-benchtime', '5x', pkg]
  const { stdout } = await promisify(execFile)('go', args, { cwd: root })
  const waits: Record<string, number[]> = {}
  for (const [, name, nanoseconds] of stdout.matchAll(/^BenchmarkWaits\/\d+\/(\D+)\S*\s+\d+\s+(\d+) ns/gm)) {
    ;(waits[name!.replaceAll(/[_-]/g, ' ').trim()] ??= []).push(Number(nanoseconds) / 1e6)
  }
  return waits
}
