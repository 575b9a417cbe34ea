// Second factors, with Chromium's virtual authenticator and an app of a few lines.
import { createHmac } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startStack } from './stack'
import { newAccount, sharedBrowser, type Person } from './world'

const { at } = sharedBrowser({ worker: false })
let own: Awaited<ReturnType<typeof startStack>>
beforeAll(async () => void (own = await startStack({ NOTEWORKS_OWNER: 'Ann Lee <ann@example.org>' })))
afterAll(() => own?.stop())

/** RFC 6238. */
function codeOf(key: string, intervalsAhead = 0): string {
  const bits = [...key.replaceAll(' ', '')].map((c) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(c).toString(2).padStart(5, '0')).join('')
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + intervalsAhead))
  const sum = createHmac('sha1', Buffer.from(bits.match(/.{8}/g)!.map((byte) => parseInt(byte, 2)))).update(counter).digest()
  return String((sum.readUInt32BE(sum[19]! & 15) & 0x7fffffff) % 1e6).padStart(6, '0')
}

async function givesPasswordAgain({ page, account }: Person): Promise<void> {
  await page.context().clearCookies()
  await page.evaluate(() => localStorage.clear())
  await page.goto('/sign-in')
  await page.getByLabel('E-mail').fill(account.email)
  await page.getByLabel('Password', { exact: true }).fill(account.password)
  await page.getByRole('button', { name: 'Sign in', exact: true }).click()
  await page.getByRole('heading', { name: 'Confirm that it is you' }).waitFor()
}

async function entersCode({ page }: Person, code: string): Promise<void> {
  await page.getByLabel('Code from your app').fill(code)
  await page.getByRole('button', { name: 'Continue' }).click()
}

it('the owner signs in by passkey and requires a second factor, and a newcomer sets up an app', async () => {
  const ann = await at({ name: 'Ann Lee', ...own.stack.owner }, { baseURL: own.stack.url })
  const { page } = ann
  ann.mayComplain(/status of 403/)
  const browser = await page.context().newCDPSession(page)
  await browser.send('WebAuthn.enable')
  await browser.send('WebAuthn.addVirtualAuthenticator', {
    options: { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
  })
  await ann.signsIn()
  await page.goto('/settings/account/security')
  await page.getByRole('button', { name: 'Add a passkey or an app' }).click()
  await page.getByRole('dialog').getByLabel('Current password').fill(ann.account.password)
  await page.getByLabel('Name (optional)').fill('Laptop')
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByRole('button', { name: 'Create a passkey' }).click()
  await page.getByRole('heading', { name: 'Your recovery codes' }).waitFor()
  await ann.expectAccessibleInLightAndDark('recovery codes')
  await ann.screenshot('recovery codes')
  await page.getByRole('button', { name: 'I have saved them' }).click()
  await page.getByRole('link', { name: 'Workspace settings' }).click()
  await page.getByRole('link', { name: 'Joining' }).waitFor()
  await page.getByRole('link', { name: 'Security' }).click()
  await Promise.all([page.waitForResponse((one) => one.request().method() === 'PUT'), page.getByLabel('Require a second factor').check()])
  await page.goto('/settings/account/security')
  await page.getByText('This workspace requires one.').waitFor()
  await ann.expectAccessibleInLightAndDark('settings with a passkey')
  await ann.screenshot('second factor in settings')

  await givesPasswordAgain(ann)
  await ann.expectAccessibleInLightAndDark('second step')
  await ann.screenshot('second step')
  await page.getByRole('button', { name: 'Use your passkey' }).click()
  await ann.isIn()

  const viewport = { width: 360, height: 740 }
  const ben = await at(newAccount('Ben'), { baseURL: own.stack.url, viewport, colorScheme: 'dark' })
  ben.mayComplain(/status of 403/)
  await ben.page.goto('/sign-up')
  await ben.page.getByLabel('E-mail').fill(ben.account.email)
  await ben.page.getByLabel('Your name').fill(ben.account.name)
  await ben.page.getByLabel('Password', { exact: true }).fill(ben.account.password)
  await ben.page.getByRole('button', { name: 'Create account' }).click()
  await ben.page.getByRole('button', { name: 'Use an app' }).click()
  const key = await ben.page.locator('[data-test=app-key]').innerText()
  await ben.screenshot('setting up an app on a phone')
  const first = codeOf(key)
  await entersCode(ben, first)
  await ben.page.getByRole('heading', { name: 'Your recovery codes' }).waitFor()
  expect(await ben.page.locator('[data-test=recovery-code]').count()).toBe(10)

  await givesPasswordAgain(ben)
  await entersCode(ben, first)
  await ben.page.getByText('was used before').waitFor()
  await entersCode(ben, codeOf(key, 1))
  await ben.isIn()
  await Promise.all([page.goto('about:blank'), ben.page.goto('about:blank')])
})
