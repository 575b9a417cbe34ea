// The other side is a program that people really use: Mailpit as the mail server, and mcp-remote as an assistant's client.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Client } from '@modelcontextprotocol/sdk/client/index.js'
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js'
import { expect, it, onTestFinished } from 'vitest'
import { reservePort } from './port'
import { root } from './command'
import { startStack } from './stack'
import { eventually, newAccount, type Person, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'noteworks-programs-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  return folder
}

interface Message {
  Subject: string
  Text: string
  Username: string
  To: { Address: string }[]
}

/** Mailpit demands TLS and a password. */
async function startMailpit(tls: 'starttls' | 'implicit') {
  const [folder, smtp, web] = [await newFolder(), await reservePort(), await reservePort()]
  const [certificate, key, passwords] = [join(folder, 'certificate'), join(folder, 'key'), join(folder, 'passwords')]
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=mail', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate], { stdio: 'ignore' })
  await writeFile(passwords, 'noteworks:secret\n')
  const program = spawn(join(root, '.tools/mailpit/mailpit'), [
    '--smtp', `127.0.0.1:${smtp}`, '--listen', `127.0.0.1:${web}`, '--database', join(folder, 'mail'), '--disable-version-check', '--smtp-disable-rdns', '--smtp-strict-rfc-headers',
    '--smtp-auth-file', passwords, '--smtp-tls-cert', certificate, '--smtp-tls-key', key, tls === 'starttls' ? '--smtp-require-starttls' : '--smtp-require-tls',
  ], { stdio: 'ignore' })
  onTestFinished(async () => void (await Promise.all([once(program, 'exit'), program.kill()])))
  await eventually(async () => expect((await fetch(`http://127.0.0.1:${web}/readyz`)).ok).toBe(true))

  async function latest(): Promise<Message> {
    const address = `http://127.0.0.1:${web}/api/v1/message/latest`
    await eventually(async () => expect((await fetch(address)).ok).toBe(true))
    return (await (await fetch(address)).json()) as Message
  }
  const settings = {
    SMTP_HOST: '127.0.0.1',
    SMTP_PORT: String(smtp),
    SMTP_TLS: tls,
    SMTP_USER: 'noteworks',
    SMTP_PASSWORD: 'secret',
    SMTP_FROM: 'noteworks@example.org',
    SSL_CERT_FILE: certificate,
  }
  async function subjectsTo(address: string): Promise<string[]> {
    const response = await fetch(`http://127.0.0.1:${web}/api/v1/messages`)
    const { messages } = (await response.json()) as { messages: Message[] }
    return messages.filter(({ To }) => To[0]?.Address === address).map(({ Subject }) => Subject)
  }
  return { settings, latest, subjectsTo }
}

it.each(['starttls', 'implicit'] as const)('Mailpit with %s TLS gets a German message, whose link replaces a forgotten password', async (tls) => {
  const mailpit = await startMailpit(tls)
  const own = await startStack(mailpit.settings)
  onTestFinished(() => own.stop())
  const ann = await at(newAccount('Ann'), { baseURL: own.stack.url })
  await ann.signsUp()
  const post = (path: string, body: object) =>
    fetch(`${own.stack.url}/api/v1/auth/${path}`, { method: 'POST', headers: { 'Content-Type': 'application/json', 'Accept-Language': 'de' }, body: JSON.stringify(body) })
  await post('send-password-reset', { email: ann.account.email })

  const message = await mailpit.latest()
  expect(message).toMatchObject({ Username: 'noteworks', To: [{ Address: ann.account.email }] })
  expect(message.Subject + message.Text).toMatch(/Passwort.*[äöü]/s)
  const link = new URL(/http\S+/.exec(message.Text)![0])
  expect(link.origin + link.pathname).toBe(`${own.stack.url}/reset-password`)
  expect((await post('reset-password', { code: link.hash.split('=')[1], password: 'quite another passphrase' })).status).toBe(200)
})

/** In milliseconds. It is a large script. */
const startTimeout = 60_000

/** Starts mcp-remote as an assistant does. All with the same folder share their tokens. */
function terminal(folder: string, ...args: string[]) {
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: [join(root, 'tools/mcp-remote/node_modules/mcp-remote/dist/proxy.js'), ...args],
    env: { MCP_REMOTE_CONFIG_DIR: folder, BROWSER: 'true' }, // the test opens the address that it prints
    stderr: 'pipe',
  })
  let said = ''
  transport.stderr!.on('data', (chunk) => (said += String(chunk)))
  const client = new Client({ name: 'terminal', version: '1' })
  onTestFinished(() => client.close())
  async function consent(): Promise<string> {
    await eventually(async () => expect(said).toMatch(/visiting:\s+\S+\s/), startTimeout)
    return /visiting:\s+(\S+)/.exec(said)![1]!
  }
  return { consent, connected: client.connect(transport, { timeout: 2 * startTimeout }).then(() => client) }
}

it.each([
  ['/mcp', 'none'],
  ['/mcp/', 'client_secret_basic'],
])('two processes of mcp-remote share one connection to %s, as a client with the method %s', async (path, method) => {
  const [ann, folder] = [await signedUp('Ann'), await newFolder()]
  const port = await reservePort()
  const metadata = JSON.stringify({ token_endpoint_auth_method: method })
  const args = [stack().url + path, `${port}`, '--host', '127.0.0.1', '--static-oauth-client-metadata', metadata]
  ann.mayComplain(new RegExp(`Scripts may close only|:${port}/favicon`)) // mcp-remote's page, whose server ends early
  const first = terminal(folder, ...args)
  await ann.page.goto(await first.consent())
  await ann.page.getByLabel(/^Read and write/).check()
  await ann.page.getByRole('button', { name: 'Allow' }).click()
  const one = await first.connected
  expect((await one.callTool({ name: 'create_note', arguments: { title: 'From a terminal', parent: null } })).isError).toBeFalsy()
  await one.close()

  // Each finds the same stored tokens, of which only the refresh token still works.
  const stored = join(folder, (await readdir(folder, { recursive: true })).find((name) => name.endsWith('tokens.json'))!)
  const stale = JSON.stringify({ ...(JSON.parse(await readFile(stored, 'utf8')) as object), access_token: 'no-longer-valid' })
  await writeFile(stored, stale)
  const early = await terminal(folder, ...args).connected
  await writeFile(stored, stale)
  const late = await terminal(folder, ...args).connected
  for (const client of [early, late]) expect(JSON.stringify(await client.callTool({ name: 'list_notes', arguments: {} }))).toContain('From a terminal')
  await ann.page.goto('about:blank')
}, 5 * startTimeout)

it('Mailpit gets a reminder of tasks once, although the program is killed', { timeout: 400_000 }, async () => {
  const mailpit = await startMailpit('starttls')
  const own = await startStack(mailpit.settings)
  onTestFinished(() => own.stop())
  const now = new Date()
  const west = now.getUTCHours() - 12
  const timezoneId = `Etc/GMT${west < 0 ? '' : '+'}${west}` // it is noon there, on the day of UTC
  const subject = 'Tasks due today in Noteworks'

  /** The job runs when the program starts. One that was killed runs again after its timeout. */
  async function isRemindedAfterAKill(name: string): Promise<Person> {
    const person = await at(newAccount(name), { baseURL: own.stack.url, timezoneId })
    person.mayComplain(/WebSocket|net::ERR_|status of 50[23]/)
    await Promise.all([person.page.waitForResponse(/time-zone$/), person.signsUp()])
    await person.writes('Offer', `- [ ] Send it 📅 ${now.toISOString().slice(0, 10)}`)
    await person.page.getByRole('link', { name: 'Tasks' }).click()
    await person.page.getByRole('checkbox', { name: 'Send it' }).waitFor()
    await own.restart(() => undefined, 'SIGKILL')
    await eventually(async () => expect(await mailpit.subjectsTo(person.account.email)).toEqual([subject]), 150_000)
    return person
  }
  const ben = await isRemindedAfterAKill('Ben')
  await isRemindedAfterAKill('Ann') // so the job has run again
  expect(await mailpit.subjectsTo(ben.account.email)).toEqual([subject])
  await ben.page.goto('./inbox')
  const reminders = ben.page.getByRole('link', { name: 'Your tasks in “Offer” are due on' })
  await eventually(async () => expect(await reminders.count()).toBe(1))
})

it('Ben follows a tree, and gets one e-mail whose link shows the changes', { timeout: 900_000 }, async () => {
  const mailpit = await startMailpit('starttls')
  const own = await startStack(mailpit.settings)
  onTestFinished(() => own.stop())
  const there = { baseURL: own.stack.url }
  const [ann, ben] = [await at(newAccount('Ann'), there), await at(newAccount('Ben'), there)]
  await Promise.all([ann.signsUp(), ben.signsUp()])
  const { email, password } = ann.account
  const login = await ann.page.request.post('/api/v1/auth/login', { data: { email, password } })
  const headers = { Authorization: `Bearer ${((await login.json()) as { accessToken: string }).accessToken}` }
  async function creates(data: object): Promise<string> {
    return ((await (await ann.page.request.post('/api/v1/notes', { headers, data })).json()) as { id: string }).id
  }
  const top = await creates({ title: 'Handbook' })
  const titles = ['Travel', 'Leave', 'Desks']
  const ids: string[] = []
  for (const title of titles) ids.push(await creates({ title, body: 'As always.\n\nAsk the office', parentId: top }))
  await ann.page.request.put(`/api/v1/notes/${top}/groups/everybody`, { headers, data: { role: 'viewer' } })

  await ben.page.goto(`./n/${top}`)
  await ben.page.getByRole('button', { name: 'More about this note' }).last().click()
  await ben.page.getByRole('menuitem', { name: 'Notify me of' }).click()
  const follows = ben.page.getByRole('menuitemradio', { name: 'All changes' })
  const { x, y } = (await follows.boundingBox())!
  await ben.page.mouse.move(x + 20, y + 10, { steps: 20 }) // a submenu closes if the pointer jumps to it
  await Promise.all([follows.click(), ben.page.waitForResponse((response) => response.request().method() === 'PUT')])
  for (const id of ids) {
    await ann.page.goto(`./n/${id}`)
    await ann.cursorAfter('office')
    await ann.types(' first')
    await ann.sees('Saved')
  }

  const subjects = () => mailpit.subjectsTo(ben.account.email)
  await eventually(async () => expect(await subjects()).toEqual(['Changes in Noteworks']), 780_000) // ten minutes
  await ben.page.goto('./inbox')
  await ben.page.getByRole('link', { name: /made changes in “Handbook” Travel, Leave, and Desks/ }).waitFor()
  await ben.page.goto(/http\S+/.exec((await mailpit.latest()).Text)![0])
  for (const name of titles) {
    const changes = ben.page.getByRole('region', { name })
    expect((await changes.locator('ins').innerText()).trim()).toBe('first')
    expect(await changes.innerText()).not.toContain('As always')
  }
  await ben.expectAccessibleInLightAndDark('changes')
  expect(await subjects()).toHaveLength(1)
})
