// @ts-check
// report.mjs COMMAND: reads what the last test run left in the folder REPORTS.
//
//   count          prints how many Go and web tests passed; fails if a skipped test is not a long one
//   long-tests     prints a pattern for `go test -run` with the tests that -short skipped or made smaller
//   long-packages  prints their packages
//   times          prints the duration of each step, and the ten slowest Go packages
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** @typedef {{ Action: string, Package: string, Test?: string, Key?: string, Elapsed?: number }} TestEvent */

const reports = process.env.REPORTS ?? 'dist/reports'

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(message)
  process.exit(1)
}

/** @param {string} name */
function read(name) {
  const path = join(reports, name)
  if (!existsSync(path)) fail(`${path} is missing: run make test`)
  return readFileSync(path, 'utf8')
}

/** @param {string} run @returns {TestEvent[]} the output of `go test -json` */
function events(run) {
  const lines = read(`${run}.json`).split('\n')
  return lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line))
}

/** Package testenv sets this attribute. @param {TestEvent} event */
const isLong = (event) => event.Action === 'attr' && event.Key === 'tier'

/** @param {TestEvent} event */
const fullName = (event) => `${event.Package} ${event.Test}`

/** @param {(event: TestEvent) => string | undefined} part */
const ofLongTests = (part) => [...new Set(events('short').filter(isLong).map(part))]

function count() {
  const all = events('short').filter((event) => event.Test)
  const long = new Set(all.filter(isLong).map(fullName))
  const named = (/** @type {string} */ action) => all.filter((event) => event.Action === action).map(fullName)
  const lost = named('skip').filter((name) => !long.has(name))
  if (lost.length > 0) fail(`These tests were skipped, and make check would not run them:\n${lost.join('\n')}`)
  const passed = named('pass').length + JSON.parse(read('web.json')).numPassedTests
  return `${passed} passed, ${named('fail').length} failed, ${named('skip').length} skipped`
}

function times() {
  const packages = ['short', 'long', 'race']
    .filter((run) => existsSync(join(reports, `${run}.json`)))
    .flatMap((run) => events(run).map((event) => ({ ...event, run, seconds: Math.round(event.Elapsed ?? 0) })))
    .filter((event) => !event.Test && event.seconds > 0)
  const slowest = packages.sort((a, b) => b.seconds - a.seconds).slice(0, 10)
  const lines = slowest.map((one) => `${String(one.seconds).padStart(5)} s  ${one.Package} (${one.run})`)
  return [read('times'), ...lines].join('\n')
}

/** @type {Record<string, () => string>} */
const commands = {
  count,
  times,
  'long-tests': () => `^(${ofLongTests((event) => event.Test?.split('/')[0]).join('|')})$`,
  'long-packages': () => ofLongTests((event) => event.Package).join('\n'),
}
const command = commands[process.argv[2] ?? ''] ?? fail(`usage: report.mjs ${Object.keys(commands).join('|')}`)
console.log(command())
