// Administrators, guests and leavers, on a server that sends mail.
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startMailServer } from './mailServer'
import { startStack } from './stack'
import { eventually, newAccount, sharedBrowser, type Person } from './world'

const { at } = sharedBrowser({ worker: false })
let mail: Awaited<ReturnType<typeof startMailServer>>
let own: Awaited<ReturnType<typeof startStack>>

beforeAll(async () => {
  mail = await startMailServer()
  own = await startStack({ ...mail.settings, NOTEWORKS_OWNER: 'Ann Lee <ann@example.org>' })
})
afterAll(async () => {
  await own?.stop()
  await mail?.stop()
})

async function theOwner(): Promise<Person> {
  const owner = await at({ name: 'Ann Lee', ...own.stack.owner }, { baseURL: own.stack.url })
  await owner.signsIn()
  return owner
}

async function member(name: string): Promise<Person> {
  const person = await at(newAccount(name), { baseURL: own.stack.url })
  await person.signsUp()
  return person
}

/** Opens the dialog for something to do with a person. */
async function chooses({ page }: Person, what: string, whom: Person) {
  await page.goto('/people')
  await page.getByRole('button', { name: `Actions for ${whom.account.name}` }).click()
  await page.getByRole('menuitem', { name: what }).click()
  return page.getByRole('dialog')
}

it('an administrator invites a guest, who sees one page and nobody else', async () => {
  const [owner, ada] = await Promise.all([theOwner(), member('Ada')])
  await (await chooses(owner, 'Make administrator', ada)).getByRole('button', { name: 'Make administrator' }).click()
  await owner.page.getByText('is an administrator').first().waitFor()

  const gwen = await at(newAccount('Gwen'), { baseURL: own.stack.url })
  await ada.page.reload()
  await ada.writes('Offer', 'Ten chairs.')
  await ada.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await ada.page.getByRole('combobox', { name: 'Name, e-mail or group' }).fill(gwen.account.email)
  await ada.page.getByLabel('Access ends').selectOption('After 7 days')
  await ada.expectAccessibleInLightAndDark('inviting a guest')
  await ada.page.getByRole('button', { name: 'Invite as guest' }).click()

  await gwen.page.goto(await mail.linkTo(gwen.account.email))
  await gwen.signsUpHere()
  await gwen.opens('Offer')
  expect(await gwen.page.locator('[data-list-item]').count()).toBe(1)
  await gwen.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await gwen.page.getByText('Guests cannot share notes.').waitFor()
  await gwen.page.getByRole('dialog').getByText(ada.account.name).first().waitFor()
  expect(await gwen.page.locator('body').innerText()).not.toContain('Ann Lee')
  await gwen.screenshot('a guest')

  await ada.page.goto('/people')
  await ada.page.getByText('Access ends on').waitFor()
  await ada.page.getByRole('combobox', { name: 'Show' }).selectOption('Guests')
  await eventually(async () => expect(await ada.page.locator('[data-test=member]').count()).toBe(1))
  await ada.page.getByRole('button', { name: `Actions for ${gwen.account.name}` }).click()
  expect(await ada.page.getByRole('menuitem').allInnerTexts()).toEqual(['Change end of access', 'Deactivate', 'Offboard…', 'Delete'])
})

it('a person leaves by SCIM in mid-sentence, and their successor owns the handbook', async () => {
  const [owner, ben, cleo] = await Promise.all([theOwner(), member('Ben'), member('Cleo')])
  await owner.page.goto('/settings/workspace/provisioning')
  await owner.page.getByRole('button', { name: 'Create SCIM token' }).click()
  const headers = { Authorization: `Bearer ${await owner.page.getByRole('textbox', { name: 'SCIM token' }).inputValue()}` }
  await owner.closesDialog()
  await owner.expectAccessibleInLightAndDark('settings with SCIM')
  const users = `${own.stack.url}/scim/v2/Users`
  const { Resources } = await (await fetch(`${users}?filter=${encodeURIComponent(`userName eq "${ben.account.email}"`)}`, { headers })).json()

  await ben.writes('Diary', 'Dear diary.')
  await ben.writes('Handbook', 'Be kind.')
  await ben.shares(cleo.account, 'can edit')
  await ben.closesDialog()
  await cleo.opens('Handbook')
  await ben.cursorAfter('kind.')
  ben.mayComplain(/status of 401|WebSocket/)
  const typing = ben.page.keyboard.type(' And whatever else happens here, never'.repeat(2), { delay: 40 })
  await eventually(async () => expect(await cleo.text()).toContain('And whatever'))
  expect((await fetch(`${users}/${Resources[0].id}`, { method: 'DELETE', headers })).status).toBe(204)
  const since = Date.now()
  await ben.page.getByText('Your session has ended.').waitFor()
  expect(Date.now() - since).toBeLessThan(1_500) // a second, and the time to draw the page and find the words
  await typing

  const dialog = await chooses(owner, 'Offboard…', ben)
  await dialog.getByRole('radio', { name: cleo.account.name }).check()
  await owner.page.setViewportSize({ width: 360, height: 740 })
  await owner.expectAccessibleInLightAndDark('somebody leaves, on a phone')
  await owner.page.setViewportSize({ width: 1280, height: 800 })
  await dialog.getByRole('button', { name: 'Offboard' }).click()
  await owner.page.getByText('Their private notes are sealed').waitFor()
  await owner.page.locator('[data-test=member]').last().scrollIntoViewIfNeeded()
  await owner.screenshot('people with a leaver')

  await cleo.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await cleo.page.getByRole('listitem').filter({ hasText: 'Owns this note' }).filter({ hasText: cleo.account.name }).waitFor()
  await cleo.page.reload()
  await cleo.row('Handbook').getByText(`${ben.account.name} (deactivated)`).waitFor()
  expect(await cleo.row('Diary').count()).toBe(0)

  await cleo.shares(owner.account, 'can view')
  await cleo.page.getByRole('button', { name: 'Make owner: Ann Lee' }).click()
  await cleo.page.getByRole('button', { name: 'Make owner', exact: true }).click()
  await cleo.page.getByRole('listitem').filter({ hasText: 'Owns this note' }).filter({ hasText: 'Ann Lee' }).waitFor()
})

it('a person is told who has joined their group, and changes their address', async () => {
  const [owner, dora] = await Promise.all([theOwner(), member('Dora')])
  await owner.page.goto('/people/groups')
  await owner.page.getByRole('button', { name: 'New group' }).click()
  await owner.page.getByLabel('Name of the group').fill('Board')
  await owner.page.getByRole('checkbox', { name: dora.account.name }).check()
  await owner.page.getByRole('button', { name: 'Save group' }).click()
  await owner.page.getByRole('button', { name: 'Change Board' }).click()
  await owner.page.getByRole('checkbox', { name: 'Ann Lee' }).check()
  await owner.page.getByRole('button', { name: 'Save group' }).click()
  await owner.page.getByRole('dialog').waitFor({ state: 'detached' })

  await dora.page.goto('/settings')
  await dora.page.getByText('Ann Lee added themselves to your group Board').waitFor()
  await dora.page.getByRole('button', { name: 'Change address' }).click()
  await dora.page.getByLabel('New address').fill('dora@new.example')
  await dora.page.getByLabel('Your password').fill(dora.account.password)
  await dora.expectAccessibleInLightAndDark('a new address')
  await dora.page.getByLabel('Your password').press('Enter')
  await dora.page.goto(await mail.linkTo('dora@new.example'))
  await dora.page.getByText('dora@new.example', { exact: true }).waitFor()
})
