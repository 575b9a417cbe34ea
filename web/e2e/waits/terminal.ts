import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { root } from '../command'
import type { Features, Input } from './input'
import { timed } from './time'

function run({ url, token, body }: Input, ...args: string[]): Promise<number> {
  const env = { ...process.env, NOTEWORKS_URL: url, NOTEWORKS_TOKEN: token, EDITOR: 'echo Edited. >>' }
  return timed(() => {
    const ended = promisify(execFile)(join(root, 'bin/noteworks'), args, { cwd: root, env, maxBuffer: Infinity })
    ended.child.stdin!.end(args[0] === 'new' ? body : '')
    return ended
  })
}

export const terminal: Features = {
  'list notes': (input) => run(input, 'ls'),
  'rows of a table': (input) => run(input, 'ls', input.top, '--properties'),
  search: (input, round) => run(input, 'search', input.queries[round]!),
  'read a note': (input) => run(input, 'cat', input.note),
  'list tasks': (input) => run(input, 'tasks', '--person', 'anybody'),
  'create a note': (input) => run(input, 'new', 'New', '--below', input.shelf),
  append: (input) => run(input, 'append', input.note, 'More.'),
  'set a property': (input, round) => run(input, 'set', input.note, `Command${round}`, 'yes'),
  'edit a note': (input) => run(input, 'edit', input.note),
  'pull a tree': (input, round) => run(input, 'pull', join(input.folder, `pulled-${round}`), '--below', input.top),
}

/** These add many notes, so they come last, and run once. */
export const terminalOnce: Features = {
  'preview an import': (input) => run(input, 'import', '--preview', join(input.folder, 'handbook')),
  import: (input) => run(input, 'import', '--below', input.shelf, join(input.folder, 'handbook')),
}
