// @ts-check
// report.mjs COMMAND: reads what the last test run left in the folder REPORTS.
//
//   count          prints the failures, and how many Go and web tests passed; fails if a skipped test is
//                  not a long one
//   failures RUN   prints each failed Go test of a run in a few lines, with the command that runs it alone
//   stories        prints each failed story in Chromium in the same way
//   tests TIER     prints a pattern for `go test -run` with the tests of a tier: `long` are those that -short
//                  skipped, `large` those that ran in a small form, and `timed` those that have a time limit
//   packages TIER  prints their packages
//   times          prints the duration of each step, and the ten slowest Go packages
import { existsSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'

/**
 * @typedef {object} TestEvent
 * @property {string} Action
 * @property {string} Package
 * @property {string} [Test]
 * @property {string} [Key]
 * @property {string} [Value]
 * @property {string} [Output]
 * @property {number} [Elapsed]
 * @property {string} [ImportPath] of the compiler's output
 * @property {string} [FailedBuild]
 *
 * @typedef {{ title: string, status: string, failureMessages: string[] }} WebTest
 * @typedef {{ name: string, status: string, message: string, assertionResults: WebTest[] }} WebFile
 * @typedef {{ numPassedTests: number, testResults: WebFile[] }} WebRun
 */

const reports = process.env.REPORTS ?? 'dist/reports'

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(message)
  process.exit(1)
}

/** @param {string} name */
function read(name) {
  const path = join(reports, name)
  if (!existsSync(path)) fail(`${path} is missing: run make check`)
  return readFileSync(path, 'utf8')
}

/** @param {string} run @returns {TestEvent[]} the output of `go test -json` */
function events(run) {
  const lines = read(`${run}.json`).split('\n')
  return lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line))
}

/** Package testenv sets this attribute. @param {string} tier */
const isOf = (tier) => (/** @type {TestEvent} */ event) => event.Key === 'tier' && event.Value === tier

/** @param {TestEvent} event */
const fullName = (event) => `${event.Package} ${event.Test}`

/** @param {string} tier @param {(event: TestEvent) => string | undefined} part */
function ofTier(tier, part) {
  const runs = tier === 'long' ? ['short'] : ['short', 'long', 'race']
  const found = runs.flatMap(events).filter(isOf(tier))
  if (found.length === 0) fail(`The reports have no ${tier} tests: run make check`)
  return [...new Set(found.map(part))]
}

/** @param {string} name @param {string[]} lines @param {string} command */
function failure(name, lines, command) {
  const reason = lines.slice(0, 3).map((line) => `    ${line.trim().slice(0, 200)}`)
  return [`FAILED ${name}`, ...reason, `  ${command}`].join('\n')
}

/** @param {string} text */
const escapePattern = (text) => text.replace(/[^\w/-]/gu, '.')

/** The flags with which a run's tests exist and fail. @param {string} run */
const flagsOf = (run) => ({ short: '-short ', race: '-race ' })[run] ?? ''

/** @param {string} run */
const variablesOf = (run) => ({ limits: 'TIME_LIMITS=1 ', long: 'SAMPLED=1 ', race: 'SAMPLED=1 ' })[run] ?? ''

/** Leaves out the tests and packages that failed only because one inside them did. @param {string} run */
function goFailures(run) {
  const all = events(run)
  const failed = all.filter((event) => event.Action === 'fail')
  const pathOf = (/** @type {TestEvent} */ event) => `${event.Package} ${event.Test ? `${event.Test}/` : ''}`
  const innermost = failed.filter(
    (outer) => !failed.some((inner) => inner !== outer && pathOf(inner).startsWith(pathOf(outer))),
  )
  return innermost.map((one) => {
    const isOwn = (/** @type {TestEvent} */ event) =>
      one.FailedBuild ? event.ImportPath === one.FailedBuild : pathOf(event).startsWith(pathOf(one))
    const output = all.filter(isOwn).map((event) => event.Output ?? '')
    const panics = output.filter((line) => /^(panic|fatal error):/.test(line))
    const messages = output.filter((line) => /^\s*\S+\.go:\d+:/.test(line))
    const folder = one.Package.replace('noteworks.dev', '.')
    const only = one.Test ? `-run ${escapePattern(one.Test)}` : ''
    const command = `make test-go ${variablesOf(run)}PKG=${folder} GOTEST='${flagsOf(run)}${only}'`
    return failure(one.Test ?? folder, [...panics, ...messages], command)
  })
}

/** @param {WebRun} run @param {(path: string, title?: string) => string} command that runs a file or a test alone */
function webFailures(run, command) {
  return run.testResults
    .filter((file) => file.status === 'failed')
    .flatMap((file) => {
      const path = relative('web', file.name)
      const tests = file.assertionResults.filter((test) => test.status === 'failed')
      if (tests.length === 0) return failure(path, [file.message], command(path))
      return tests.map((test) => {
        const [message = '', ...rest] = test.failureMessages.join('\n').split('\n')
        const place = rest.filter((line) => line.includes(path)).slice(0, 1)
        return failure(test.title, [message, ...place], command(path, test.title))
      })
    })
}

/** @param {string} path @param {string} [title] */
const unitCommand = (path, title) => `make test-web VITEST='${path}${title ? ` -t ${escapePattern(title)}` : ''}'`

function stories() {
  if (!existsSync(join(reports, 'stories.json'))) return ''
  const command = (/** @type {string} */ path) => `make test-e2e STORIES=${basename(path, '.test.ts')}`
  return firstOf(webFailures(JSON.parse(read('stories.json')), command)).join('\n')
}

/** @param {string[]} failures */
function firstOf(failures) {
  const most = 10
  return failures.length > most ? [...failures.slice(0, most), `... and ${failures.length - most} more`] : failures
}

function count() {
  const all = events('short').filter((event) => event.Test)
  const long = new Set(all.filter(isOf('long')).map(fullName))
  const named = (/** @type {string} */ action) => all.filter((event) => event.Action === action).map(fullName)
  const lost = named('skip').filter((name) => !long.has(name))
  if (lost.length > 0) fail(`These tests were skipped, and make check would not run them:\n${lost.join('\n')}`)
  /** @type {WebRun} */
  const web = JSON.parse(read('web.json'))
  const passed = named('pass').length + web.numPassedTests
  const failures = [...goFailures('short'), ...webFailures(web, unitCommand)]
  const totals = `${passed} passed, ${failures.length} failed, ${named('skip').length} skipped`
  return [...firstOf(failures), totals].join('\n')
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

const argument = process.argv[3] ?? ''

/** @type {Record<string, () => string>} */
const commands = {
  count,
  stories,
  times,
  failures: () => firstOf(goFailures(argument)).join('\n'),
  tests: () => `^(${ofTier(argument, (event) => event.Test?.split('/')[0]).join('|')})$`,
  packages: () => ofTier(argument, (event) => event.Package).join('\n'),
}
const command = commands[process.argv[2] ?? ''] ?? fail(`usage: report.mjs ${Object.keys(commands).join('|')}`)
console.log(command())
