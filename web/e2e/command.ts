import { execFile } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { Session } from '@/api/gen/user'
import { type Person, stack } from './world'

export const root = resolve(import.meta.dirname, '../..')

export async function ask<T>(path: string, token = '', body?: object): Promise<T> {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
  const answer = await fetch(stack().url + path, { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) })
  expect(answer.ok, `${path}: ${answer.status}`).toBe(true)
  return (await answer.json()) as T
}

/** An API token of a new person. */
export async function tokenOf({ account: { email, password } }: Person): Promise<string> {
  const { accessToken } = await ask<Session>('/api/v1/auth/login', '', { email, password })
  return (await ask<{ token: string }>('/api/v1/me/tokens', accessToken, { name: 'import', scope: 'write', expiresInDays: 1 })).token
}

/** Writes a file that is gone after the test. Returns its path. */
export async function saved(name: string, content: string | Uint8Array): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'noteworks-import-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  await writeFile(join(dir, name), content)
  return join(dir, name)
}

export interface Result {
  code: number
  known: number
  imported: number
  problems: { path: string; why: string }[]
}

/** Runs `noteworks import` for the person with this token. */
export async function command(token: string, ...more: string[]): Promise<Result> {
  const args = ['import', '--url', stack().url, '--token-file', await saved('token', token), '-o', 'json', ...more]
  return new Promise((done, fail) => {
    execFile(join(root, 'bin/noteworks'), args, { cwd: root }, (err, stdout, stderr) => (stdout ? done({ ...(JSON.parse(stdout) as Result), code: Number(err?.code ?? 0) }) : fail(new Error(stderr))))
  })
}

/** An Evernote file with a web clip of about so many kilobytes, in which each element has its styles. */
export function webClip(kilobytes: number): string {
  const style = 'style="margin:0px;padding:0px;color:rgb(20,20,20);font-family:Arial,sans-serif;font-size:14px;line-height:20px;box-sizing:border-box"'
  const line = `<div ${style}>${`<span ${style}>A word, </span>`.repeat(10)}</div>`
  const text = `<div ${style}>`.repeat(20) + line.repeat((kilobytes * 1000) / line.length) + '</div>'.repeat(20)
  return `<en-export><note><title>Clip</title><content><![CDATA[<en-note>${text}</en-note>]]></content></note></en-export>`
}
