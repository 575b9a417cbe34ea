// Starts the whole program on fresh data, and on a free port unless one is given, or uses the one at BASE_URL with OWNER_EMAIL and OWNER_PASSWORD.
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { TestProject } from 'vitest/node'

export interface Stack {
  url: string
  owner: { email: string; password: string }
}

declare module 'vitest' {
  export interface ProvidedContext {
    stack: Stack
  }
}

const root = resolve(import.meta.dirname, '../..')
const startTimeout = 180_000
/** The manual's pictures show the demo. */
const demo = ['--demo', '--owner', 'Ann <ann@example.org>']

export default async function setup(project: TestProject) {
  const { BASE_URL, OWNER_EMAIL, OWNER_PASSWORD } = process.env
  // Vitest itself sets BASE_URL to a path.
  if (BASE_URL?.startsWith('http')) {
    if (!OWNER_EMAIL || !OWNER_PASSWORD) throw new Error('with BASE_URL, OWNER_EMAIL and OWNER_PASSWORD must say how the owner signs in')
    project.provide('stack', { url: BASE_URL, owner: { email: OWNER_EMAIL, password: OWNER_PASSWORD } })
    return
  }
  // A program that shares its pages of code with another one seems to need less memory.
  if (process.env.OWN_STACKS) return project.provide('stack', { url: '', owner: { email: '', password: '' } })
  const { stack, stop } = await startStack({}, { more: process.env.KIND === 'pictures' ? demo : [] })
  project.provide('stack', stack)
  return stop
}

/** Starts the whole program with these settings, on a free port and fresh data. */
export async function startStack(
  settings: Record<string, string> = {},
  { port = 0, web = '', more = [] as string[], checkout = root } = {},
) {
  const data = await mkdtemp(join(tmpdir(), 'noteworks-e2e-'))
  const isBuilt = existsSync(join(checkout, 'bin/noteworks'))
  const [command, ...args] = isBuilt ? ['bin/noteworks'] : ['go', 'run', './services/noteworks']
  const flags = web ? ['--data', data, '--web', web] : ['--data', data]
  const env = { ...process.env, PUSH_SERVICES: '127.0.0.1', ...settings }
  const options: SpawnOptions = { cwd: checkout, stdio: ['ignore', 'pipe', 'pipe'], env }
  const start = (at: string) => spawn(command!, [...args, '--port', at, ...flags, ...more], options)
  let program = start(String(port))
  try {
    const stack = await welcome(program)
    const restart = async (meanwhile: () => unknown, signal?: NodeJS.Signals) => {
      await interrupt(program, signal)
      try {
        await meanwhile()
      } finally {
        program = start(new URL(stack.url).port)
        await welcome(program)
      }
    }
    return { stack, data, pid: program.pid!, restart, stop: () => stop(program, data) }
  } catch (err) {
    await stop(program, data)
    throw err
  }
}

/** Waits until the program prints its URL and the owner's password, if passwords work. */
function welcome(program: ChildProcess): Promise<Stack> {
  return new Promise((done, fail) => {
    let said = ''
    const late = setTimeout(() => fail(new Error(`not started in ${startTimeout} ms:\n${said}`)), startTimeout)
    program.once('exit', (code) => fail(new Error(`ended with ${code} while starting:\n${said}`)))
    program.stderr!.on('data', (chunk) => (said += String(chunk)))
    program.stdout!.on('data', (chunk) => {
      said += String(chunk)
      const [, url, email, password = ''] = /URL\s+(\S+)\s+E-mail\s+(\S+)\s+(?:Password\s+(\S+)|Sign-in .*)\n/.exec(said) ?? []
      if (!url || !email) return
      clearTimeout(late)
      program.stderr!.pipe(process.stderr) // its warnings and errors
      done({ url, owner: { email, password } })
    })
  })
}

async function interrupt(program: ChildProcess, signal: NodeJS.Signals = 'SIGINT'): Promise<void> {
  if (program.exitCode === null && program.signalCode === null) {
    const gone = new Promise((done) => program.once('exit', done))
    program.kill(signal)
    await gone
  }
}

async function stop(program: ChildProcess, data: string): Promise<void> {
  await interrupt(program)
  await rm(data, { recursive: true, force: true })
}
