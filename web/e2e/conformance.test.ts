// The scenarios of the protocol's own suite that hold for any server. The others need sessions, or tools of certain names.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, expect, it } from 'vitest'
import { api } from './api'
import { stack } from './world'

let address: string

/** The suite sends no token, so a proxy adds one. */
beforeAll(async () => {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', stack().owner)
  const { token } = await api<{ token: string }>(accessToken, 'POST', 'me/tokens', { name: 'Conformance', scope: 'write', expiresInDays: 1 })
  const proxy = createServer((asked, answer) => {
    const options = { method: asked.method, headers: { ...asked.headers, authorization: `Bearer ${token}` } }
    asked.pipe(request(stack().url + asked.url!, options, (got) => got.pipe(answer.writeHead(got.statusCode!, got.headers))))
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  address = `http://localhost:${(proxy.address() as AddressInfo).port}/mcp`
  return () => void proxy.close()
})

it.each(['server-initialize', 'ping', 'tools-list', 'logging-set-level', 'dns-rebinding-protection'])('/mcp passes %s', async (scenario) => {
  const suite = resolve(import.meta.dirname, '../node_modules/.bin/conformance')
  const { stdout, stderr } = await promisify(execFile)(suite, ['server', '--url', address, '--scenario', scenario], { cwd: tmpdir() }).catch((err: { stdout: string; stderr: string }) => err)
  expect(stdout + stderr).toMatch(/Passed: ([1-9]\d*)\/\1, 0 failed/)
})
