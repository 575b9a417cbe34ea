// What a process and all below it use, on Linux.
import { readdirSync, readFileSync } from 'node:fs'

/** Empty if the process has ended. */
function read(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8')
  } catch {
    return ''
  }
}

/** The fields of /proc/PID/stat after the name. */
const statOf = (pid: number) => read(pid, 'stat').split(') ').at(-1)!.split(' ').map(Number)

function familyOf(root: number): number[] {
  const pids = readdirSync('/proc').map(Number).filter(Boolean)
  const children = Map.groupBy(pids, (pid) => statOf(pid)[1])
  const from = (pid: number): number[] => [pid, ...(children.get(pid) ?? []).flatMap(from)]
  return from(root)
}

const sum = (all: number[]) => all.reduce((total, one) => total + one, 0)

/** In milliseconds. */
export const cpuOf = (root: number): number => 10 * sum(familyOf(root).flatMap((pid) => statOf(pid).slice(11, 15)))

/** The proportional set size, in MB. */
export const memoryOf = (root: number): number =>
  sum(familyOf(root).map((pid) => Number(/^Pss: +(\d+)/m.exec(read(pid, 'smaps_rollup'))?.[1] ?? 0))) * 0.001024
