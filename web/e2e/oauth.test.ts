// An assistant gets only the address. The client is that of the TypeScript SDK.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { UnauthorizedError, type OAuthClientProvider } from '@modelcontextprotocol/sdk/client/auth.js'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js'
import type { OAuthClientInformationMixed, OAuthTokens } from '@modelcontextprotocol/sdk/shared/auth.js'
import { expect, it, onTestFinished } from 'vitest'
import { startStack } from './stack'
import { eventually, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

/** A server that listens on a free port of the loopback interface until the test ends. */
async function listening(): Promise<{ port: number; close(): Promise<unknown> }> {
  const server = createServer((_, response) => response.end('You can close this page.'))
  await new Promise<void>((ready) => server.listen(0, '127.0.0.1', ready))
  onTestFinished(() => void server.close())
  return { port: (server.address() as AddressInfo).port, close: () => new Promise((closed) => server.close(closed)) }
}

async function assistant(url: string) {
  const kept: { client?: OAuthClientInformationMixed; tokens?: OAuthTokens; verifier?: string; consent?: URL } = {}
  const authProvider: OAuthClientProvider = {
    redirectUrl: `http://127.0.0.1:${(await listening()).port}/back`,
    clientMetadata: { client_name: 'Helper', redirect_uris: ['http://127.0.0.1/back'] },
    clientInformation: () => kept.client,
    saveClientInformation: (client) => void (kept.client = client),
    tokens: () => kept.tokens,
    saveTokens: (tokens) => void (kept.tokens = tokens),
    codeVerifier: () => kept.verifier!,
    saveCodeVerifier: (verifier) => void (kept.verifier = verifier),
    redirectToAuthorization: (consent) => void (kept.consent = consent),
    invalidateCredentials: () => void (kept.tokens = undefined),
  }
  const transport = () => new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { authProvider })
  async function connect(): Promise<Client> {
    const client = new Client({ name: 'helper', version: '1' })
    onTestFinished(() => client.close())
    await client.connect(transport())
    return client
  }
  return { kept, connect, finish: (back: string) => transport().finishAuth(new URL(back).searchParams.get('code')!) }
}

it.each(['', '/notes'])('an assistant connects by OAuth at "%s/mcp", works only there, renews its token, and is ended', async (path) => {
  const free = await listening()
  await free.close()
  const url = `http://localhost:${free.port}${path}`
  const own = await startStack(path ? { NOTEWORKS_URL: url } : {}, { port: free.port })
  onTestFinished(() => own.stop())
  const helper = await assistant(url)
  await expect(helper.connect()).rejects.toThrow(UnauthorizedError)

  const viewport = path ? { width: 360, height: 740 } : undefined
  const ann = await at({ name: 'Owner', ...own.stack.owner }, { baseURL: `${url}/`, viewport })
  const { page } = ann
  await page.goto(helper.kept.consent!.href)
  await page.getByLabel('E-mail').fill(ann.account.email)
  await page.getByLabel('Password', { exact: true }).fill(ann.account.password)
  await page.getByRole('button', { name: 'Sign in', exact: true }).click()
  await page.getByRole('heading', { name: 'Let “Helper” use your notes?' }).waitFor()
  await page.getByLabel('One note and all below it').check()
  await page.getByText('Try this with a colleague').click()
  await ann.expectAccessibleInLightAndDark(path ? 'consent on a phone' : 'consent')
  await page.getByRole('button', { name: 'Allow' }).click()
  await page.waitForURL(/\/back\?/)
  await helper.finish(page.url())

  const client = await helper.connect()
  const tools = (await client.listTools()).tools.map(({ name }) => name)
  expect(tools).toContain('suggest_edit')
  expect(tools).not.toContain('edit_note')
  expect(JSON.stringify(await client.callTool({ name: 'search_notes', arguments: { query: 'colleague' } }))).toContain('Try this with a colleague')
  const first = helper.kept.tokens!
  expect((await fetch(`${url}/api/v1/notes`, { headers: { Authorization: `Bearer ${first.access_token}` } })).status).toBe(401)

  helper.kept.tokens = { ...first, access_token: 'no longer valid' }
  await client.listTools()
  expect(helper.kept.tokens.refresh_token).not.toBe(first.refresh_token)

  await page.goto('./settings/account/apps')
  await page.locator('[data-test=app]').scrollIntoViewIfNeeded()
  if (!path) await ann.expectAccessibleInLightAndDark('connected apps')
  await page.getByRole('button', { name: 'Disconnect Helper' }).click()
  await page.getByRole('dialog', { name: 'Disconnect Helper?' }).getByRole('button', { name: 'Disconnect' }).click()
  await eventually(() => expect(client.listTools()).rejects.toThrow(UnauthorizedError))
  await page.goto('about:blank')
})

it('the site that opens the consent page in a pop-up keeps its window', async () => {
  const { page } = await signedUp('Ann')
  await page.goto(`http://127.0.0.1:${(await listening()).port}`)
  const [popup, opened] = await Promise.all([page.waitForEvent('popup'), page.evaluateHandle((url) => ({ window: window.open(url)! }), `${stack().url}/connect?client_id=a`)])
  await popup.getByRole('heading').waitFor()
  expect(await page.evaluate((kept) => kept.window.closed, opened)).toBe(false)
  await popup.close()
})
