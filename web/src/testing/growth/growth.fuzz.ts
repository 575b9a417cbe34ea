// Ten times the text may cost twenty times the CPU. FUZZTIME is the time for generated texts, shared by all
// functions. SEED repeats a run, and `npm run fuzz -- -t oneLine` runs one function.
import { createContext, runInContext } from 'node:vm'
import { expect, it } from 'vitest'
import { randomOf } from '../random'
import { type Read, type Reader, readers } from './readers'
import { knownShapes, randomShape, type Shape, textOf } from './shapes'

const [factor, maxRatio] = [10, 20]
/** In characters: just below the limit of properties and views. */
const defaultSize = 15_000
/** In milliseconds. Less CPU than the floor is noise, and a call is ended at the timeout. */
const [defaultFloor, timeout] = [15, 10_000]

const seed = Number(process.env.SEED ?? Date.now() % 1e6)
const units: Record<string, number> = { ms: 1, s: 1e3, m: 6e4, h: 36e5 }
const parts = [...(process.env.FUZZTIME ?? '60s').matchAll(/([\d.]+)(ms|s|m|h)/g)]
const share = parts.reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0) / readers.length
const context = createContext()
const print = (line: string) => process.stdout.write(`${line}\n`)

/** The milliseconds of CPU for one call. Only a script's timeout can end a regular expression. */
function costOf(read: Read, text: string, calls = 1): number {
  context.measure = () => {
    const before = process.cpuUsage()
    for (let call = 0; call < calls; call++) read(text)
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1000 / calls
  }
  return runInContext('measure()', context, { timeout }) as number
}

const leastOf = (read: Read, text: string) => Math.min(...Array.from({ length: 3 }, () => costOf(read, text)))

/** A long text may be read in another way, as an address that is too long. From there it grows in proportion. */
const isStep = (cost: number, ofTriple: number) => ofTriple > 2 * cost && ofTriple < 5 * cost

/** The ratio is 0 below the floor. A suspect gets more tries, because compiling and collecting garbage count. */
function growthOf({ read, size = defaultSize }: Reader, shape: Shape, floor = defaultFloor) {
  let [cost, ratio] = [Infinity, Infinity]
  try {
    for (let tries = 0; tries < 4 && ratio > maxRatio; tries++) {
      cost = Math.min(cost, costOf(read, textOf(shape, size)))
      ratio = cost < floor ? 0 : cost / costOf(read, textOf(shape, size / factor), factor)
      if (cost > 1000 && ratio > 3 * maxRatio) break
    }
    if (ratio > maxRatio && cost < 20 * floor && isStep(cost, leastOf(read, textOf(shape, 3 * size)))) ratio = 0
    return { cost, ratio, words: `×${ratio.toFixed(0)}, ${cost.toFixed(0)} ms for ${JSON.stringify(shape)}` }
  } catch (err) {
    return { cost: timeout, ratio: Infinity, words: `${String(err)} for ${JSON.stringify(shape)}` }
  }
}

function* shapes(): Generator<Shape> {
  yield* knownShapes
  const [random, end] = [randomOf(seed), performance.now() + share]
  while (performance.now() < end) yield randomShape(random)
}

it('notices a quadratic function', () => {
  const { ratio } = growthOf({ name: 'trim', read: (text) => text.replace(/\s+$/, '') }, ['', ' ', ' ', 'a'])
  expect(ratio).toBeGreaterThan(maxRatio)
})

for (const reader of readers) {
  it(reader.name, () => {
    const { name, library } = reader
    const failures: string[] = []
    let [count, worst] = [0, { ratio: 0, words: 'all below the floor' }]
    for (const shape of shapes()) {
      const growth = growthOf(reader, shape)
      const isSlow = growth.ratio > maxRatio
      count++
      const bare = isSlow && library && growthOf({ ...reader, read: library }, shape, defaultFloor / 3)
      if (bare && bare.ratio > maxRatio && bare.cost * factor > growth.cost) {
        print(`${name}: its library alone is too slow: ${growth.words}`)
        continue
      }
      if (isSlow) failures.push(growth.words)
      if (growth.ratio > worst.ratio) worst = growth
    }
    print(`${name}: ${count} texts, ${worst.words}`)
    if (failures.length) expect.fail([`SEED=${seed}`, ...failures].join('\n'))
  })
}
