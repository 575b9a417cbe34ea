import { afterAll, beforeAll, expect, it } from 'vitest'
import { startMailServer } from './mailServer'
import { startStack } from './stack'
import { newAccount, sharedBrowser, type Account, type Person } from './world'

const { at } = sharedBrowser({ worker: false })
let mail: Awaited<ReturnType<typeof startMailServer>>
let own: Awaited<ReturnType<typeof startStack>>
let owner: Person
const browserOf = (account: Account) => at(account, { baseURL: own.stack.url })

beforeAll(async () => {
  mail = await startMailServer()
  own = await startStack(mail.settings)
})
afterAll(async () => {
  await own?.stop()
  await mail?.stop()
})

async function ownerShares(title: string, typed: string) {
  owner = await browserOf({ name: 'owner', ...own.stack.owner })
  await owner.signsIn()
  await owner.writes(title, 'Ten chairs.')
  await owner.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  const dialog = owner.page.getByRole('dialog')
  const field = dialog.getByRole('combobox', { name: 'Name, e-mail or group' })
  await field.pressSequentially(typed)
  return { dialog, field }
}

it('Enter shares with Eve, and never with everybody', async () => {
  const { dialog, field } = await ownerShares('Salaries', 'Eve')
  await dialog.getByRole('option', { name: /^Everybody/, disabled: false }).waitFor()
  await field.press('Enter')
  await field.press('Enter')
  expect(await field.inputValue()).toBe('Eve')

  await (await browserOf({ ...newAccount('Eve'), name: 'Eve' })).signsUp()
  await field.fill('eve')
  await dialog.getByRole('option', { name: /^Eve .*@/, disabled: false }).waitFor()
  await field.press('Enter')
  await field.press('Enter')
  await dialog.locator('[data-test=share]').filter({ hasText: 'Eve' }).waitFor()
  expect(await dialog.getByRole('button', { name: /^Remove Everybody/ }).count()).toBe(0)
})

it('a guest gets two notes by one link, which survives a reload and says when it is used', async () => {
  const gus = await browserOf({ ...newAccount('Gus'), email: 'gus@müller.example' })
  const first = await ownerShares('Offer', gus.account.email)
  await first.dialog.getByRole('button', { name: 'Invite as guest' }).click()
  const link = await first.dialog.getByRole('textbox', { name: 'Invitation link' }).inputValue()
  await first.dialog.locator('[data-test=pending-share]').getByText('E-mail accepted by the mail server').waitFor()
  expect(await first.dialog.getByText('Only you can see this note.').count()).toBe(0)

  const { dialog } = await ownerShares('Invoice', gus.account.email)
  await owner.screenshot('sharing with an invited address')
  await dialog.getByRole('button', { name: 'Add to the invitation' }).click()
  await dialog.locator('[data-test=pending-share]').waitFor()
  await owner.expectAccessibleInLightAndDark('a pending share')

  owner.mayComplain(/status of 409/)
  await owner.page.goto('/people/invitations')
  await owner.page.getByRole('button', { name: 'Invite people' }).click()
  await owner.page.getByLabel('E-mail addresses').fill(gus.account.email)
  await owner.page.getByRole('button', { name: 'Invite', exact: true }).click()
  await owner.page.getByRole('button', { name: 'Replace the invitation' }).waitFor()
  await owner.expectAccessibleInLightAndDark('inviting an address again')

  await gus.page.goto(link)
  await gus.page.getByText('You are invited as a guest').waitFor()
  await gus.page.reload()
  await gus.page.getByText('You are invited as a guest').waitFor()
  await gus.signsUpHere()
  await Promise.all([gus.row('Offer').waitFor(), gus.row('Invoice').waitFor()])

  const late = await browserOf(newAccount('Late'))
  late.mayComplain(/status of 403/)
  await late.page.goto(link)
  await late.page.getByText('This invitation was used').waitFor()
  expect(await late.page.getByLabel('E-mail').count()).toBe(0)
})

it('somebody at an allowed domain joins by the e-mail that they ask for', async () => {
  const cem = await browserOf(newAccount('Cem'))
  owner = await browserOf({ name: 'owner', ...own.stack.owner })
  await owner.signsIn()
  await owner.page.goto('/settings/workspace')
  await owner.page.getByRole('radio', { name: /^People at these domains/ }).check()
  await owner.page.getByRole('textbox', { name: 'Domains' }).fill(cem.account.email.split('@')[1]!)
  await owner.page.getByRole('button', { name: 'Save', exact: true }).click()
  await owner.page.getByText('Your choice is saved').first().waitFor()

  await cem.page.goto('/sign-up')
  await cem.page.getByLabel('E-mail').fill(cem.account.email)
  await cem.page.getByRole('button', { name: 'Send me an invitation' }).click()
  await cem.page.getByText('An invitation is on its way').waitFor()
  await cem.expectAccessibleInLightAndDark('asking for an invitation')
  await cem.page.goto(await mail.linkTo(cem.account.email))
  await cem.signsUpHere()
})
