import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { startIdentityProvider } from './identityProvider'
import { startMailServer } from './mailServer'
import { startBelow } from './nginx'
import { startStack } from './stack'
import { newAccount, sharedBrowser } from './world'

const { at } = sharedBrowser()
const ben = newAccount('Ben')
let mail: Awaited<ReturnType<typeof startMailServer>>
let provider: Awaited<ReturnType<typeof startIdentityProvider>>
let own: Awaited<ReturnType<typeof startBelow>>

beforeAll(async () => {
  provider = await startIdentityProvider(new Map([[ben.email, { name: ben.name, groups: ['staff/design'] }]]))
  mail = await startMailServer()
  own = await startBelow('/notes', 'removes', { ...provider.settings, ...mail.settings, NOTEWORKS_SIGN_UP: '' })
  provider.serve(own.stack.url)
})
afterAll(async () => {
  await own?.stop()
  await mail?.stop()
  provider?.stop()
})

it('someone joins by a link and the provider, sees a note through a group, and loses it within a second when the group does', async () => {
  const browser = { baseURL: `${own.stack.url}/` }
  const owner = await at({ name: 'owner', ...own.stack.owner }, browser)
  await owner.signsIn()
  await owner.page.goto('./people/invitations')
  const link = await owner.createsJoinLink()
  await owner.page.getByRole('link', { name: 'Groups' }).click()
  await owner.page.getByRole('button', { name: 'New group' }).click()
  await owner.page.getByLabel('Name of the group').fill('Designers')
  await owner.page.getByLabel('Group at Example').fill('staff/design')
  await owner.page.getByRole('button', { name: 'Save group' }).click()
  await owner.page.getByRole('status').filter({ hasText: 'Designers is saved' }).waitFor()

  const newcomer = await at(ben, browser)
  const { page } = newcomer
  await page.goto(link)
  await page.getByRole('button', { name: 'Sign in with Example' }).waitFor()
  await newcomer.expectAccessibleInLightAndDark('sign-in-with-provider')
  await page.getByRole('button', { name: 'Sign in with Example' }).click()
  await page.waitForURL(`${provider.issuer}/**`)
  await page.getByLabel('Address').fill(ben.email)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.getByText('No notes yet.').waitFor()
  await page.goto('./settings/account/security')
  await page.getByText('You sign in with Example.').waitFor()
  await page.goto('./recent')

  await owner.page.goto('./recent')
  await owner.writes('For designers', 'Only they read this.')
  await owner.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  const dialog = owner.page.getByRole('dialog')
  await dialog.getByRole('combobox', { name: 'Name, e-mail or group' }).fill('Designers')
  await dialog.getByLabel('Permission', { exact: true }).selectOption({ label: 'can view' })
  await dialog.getByRole('option', { name: 'Designers' }).waitFor()
  await dialog.getByRole('button', { name: 'Share', exact: true }).click()
  await page.locator('[data-list-item]').filter({ hasText: 'For designers' }).click()
  await page.getByRole('article').getByText('Only they read this.').waitFor()

  await dialog.getByRole('button', { name: 'Remove Designers' }).click()
  await owner.page.getByText('Designers can no longer see this note').first().waitFor()
  const since = Date.now()
  await page.getByText('You can no longer see this note.').first().waitFor()
  expect(Date.now() - since).toBeLessThan(1_000)
  expect(await page.getByText('Only they read this.').count()).toBe(0)
})

it('someone who is invited by e-mail forgets their password, and is in with a new one by another e-mail', async () => {
  const owner = await at({ name: 'owner', ...own.stack.owner }, { baseURL: `${own.stack.url}/` })
  const cem = await at(newAccount('Cem'), { baseURL: `${own.stack.url}/` })
  await owner.signsIn()
  await owner.page.goto('./people')
  await owner.page.getByRole('button', { name: 'Invite people' }).click()
  await owner.page.getByLabel('E-mail addresses').fill(cem.account.email)
  await owner.page.getByRole('button', { name: 'Invite', exact: true }).click()
  await cem.page.goto(await mail.linkTo(cem.account.email))
  await cem.signsUpHere()
  await cem.leaves()
  const again = await at({ ...cem.account, password: 'another quiet password' }, { baseURL: `${own.stack.url}/` })
  await again.page.goto('./sign-in')
  await again.page.getByLabel('E-mail').fill(cem.account.email)
  await again.page.getByRole('button', { name: /^Forgot your password/ }).click()
  await again.page.getByRole('status').filter({ hasText: 'a link for a new password is on its way' }).waitFor()
  await again.expectAccessibleInLightAndDark('reset-mail-sent')
  await again.page.goto(await mail.linkTo(cem.account.email))
  await again.expectAccessibleInLightAndDark('new-password')
  await again.page.getByLabel('New password', { exact: true }).fill(again.account.password)
  await again.page.getByRole('button', { name: 'Save and sign in' }).click()
  await again.isIn()
})

it('without passwords, the sign-in page offers only the provider, and says when that is away', async () => {
  const away = await startIdentityProvider(new Map())
  away.stop()
  const only = await startStack({ ...away.settings, PASSWORD_SIGN_IN: 'Disabled' })
  onTestFinished(only.stop)
  const dana = await at(newAccount('Dana'), { baseURL: only.stack.url })
  await dana.page.goto('/recent')
  const button = dana.page.getByRole('button', { name: 'Sign in with Example' })
  await button.waitFor()
  expect(await dana.page.locator('input').count()).toBe(0)
  await button.click()
  await dana.page.getByRole('alert').filter({ hasText: 'Example' }).waitFor()
  await dana.expectAccessibleInLightAndDark('provider-only-and-away')
})

it('the owner tests the provider and the mail server, and is told what to change', async () => {
  const owner = await at({ name: 'owner', ...own.stack.owner }, { baseURL: `${own.stack.url}/` })
  const { page } = owner
  const result = page.locator('[data-test=check]')
  await owner.signsIn()
  await page.goto('./settings/workspace/connections')
  await page.getByRole('button', { name: 'Test sign-in' }).click()
  await page.getByLabel('Address').fill(ben.email)
  await page.getByRole('button', { name: 'Continue' }).click()
  await result.getByText('staff/design').waitFor()
  await result.getByText('askConsent').waitFor() // this provider follows the standard
  await owner.expectAccessibleInLightAndDark('settings-check')
  await page.getByRole('button', { name: 'Send a test mail' }).click()
  await result.getByText('A mail is on its way to you.').waitFor()
})
