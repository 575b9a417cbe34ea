// @ts-check
// columns.mjs COMMIT: fails if a line of Go or of the web app that is new or changed since the commit has more
// than 120 columns. A tab counts as four. Changes of white space alone and generated files do not count,
// and neither do kubebuilder's markers, which cannot be wrapped.
// The linters' own rules for this cannot tell old lines from new ones.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

const limit = 120
const files = ['*.go', '*.ts', '*.vue', '*.js', '*.mjs', ':!*/gen/*', ':!*/zz_generated.*']

/** @param {string[]} args */
function git(...args) {
  const options = /** @type {const} */ ({ encoding: 'utf8', maxBuffer: 1 << 28 })
  return execFileSync('git', ['-c', 'core.quotePath=false', ...args, '--', ...files], options).split('\n')
}

/** @param {string} file @param {number} number @param {string} line */
function check(file, number, line) {
  const columns = [...line.replaceAll('\t', '    ')].length
  if (columns <= limit || line.includes('// +kubebuilder:')) return
  console.error(`${file}:${number}: ${columns} columns, and the limit is ${limit}`)
  process.exitCode = 1
}

let file = ''
let number = 0
const plain = ['--unified=0', '--no-color', '--no-ext-diff', '--no-prefix']
for (const line of git('diff', ...plain, '--find-renames', '--ignore-all-space', process.argv[2] ?? 'HEAD')) {
  if (line.startsWith('+++ ')) file = line.slice(4)
  else if (line.startsWith('@@')) number = Number(/\+(\d+)/.exec(line)?.[1])
  else if (line.startsWith('+')) check(file, number++, line.slice(1))
}

for (const untracked of git('ls-files', '--others', '--exclude-standard').filter(Boolean)) {
  const lines = readFileSync(untracked, 'utf8').split('\n')
  lines.forEach((line, index) => check(untracked, index + 1, line))
}
