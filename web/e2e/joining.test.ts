// A server with a public address, as docs/operate/serve.md sets it up. The browsers reach it at its port.
import { execFile } from 'node:child_process'
import { resolve } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { startStack } from './stack'
import { eventually, newAccount, sharedBrowser, type Person } from './world'

const { at } = sharedBrowser({ worker: false })
const publicUrl = 'https://notes.example.org'
let own: Awaited<ReturnType<typeof startStack>>
let owner: Person

beforeEach(async () => {
  own = await startStack({ NOTEWORKS_URL: publicUrl, NOTEWORKS_OWNER: 'Ann Lee <ann@example.org>', NOTEWORKS_TITLE: 'Garden club' })
  owner = await at({ name: 'Ann Lee', ...own.stack.owner }, { baseURL: own.stack.url })
  await owner.signsIn()
})
afterEach(async () => {
  await owner?.page.goto('about:blank')
  await own?.stop()
})

function here(link: string): string {
  expect(link.startsWith(`${publicUrl}/`), link).toBe(true)
  return link.slice(publicUrl.length)
}

it('a stranger stays out, a colleague joins by the link, both type in one note, and the owner gets back in by the command', async () => {
  const ben = await at(newAccount('Ben'), { baseURL: own.stack.url })
  await ben.page.goto('/sign-up')
  await ben.page.getByRole('heading', { name: 'Garden club' }).waitFor()
  await ben.page.getByText('You need an invitation').waitFor()

  await eventually(async () => expect(await owner.title.inputValue()).toBe('Try this with a colleague'))
  await owner.page.getByRole('button', { name: 'Dismiss “Import your notes”' }).click()
  await owner.page.getByRole('button', { name: 'Invite your team', exact: true }).click()
  const link = await owner.createsJoinLink()
  await owner.page.getByText('Everybody with the link can join until').waitFor()
  await owner.expectAccessibleInLightAndDark('people with a join link')
  await ben.page.goto(here(link))
  await ben.signsUpHere()
  await owner.page.getByRole('button', { name: 'Revoke link' }).click()
  await owner.page.getByRole('dialog').getByRole('button', { name: 'Revoke link' }).click()
  await owner.page.getByText('Invite a whole team with one link.').waitFor()

  await owner.page.goto('/recent')
  await owner.writes('Beds', 'Peas.')
  await owner.shares(ben.account, 'can edit')
  await owner.closesDialog()
  await ben.opens('Beds')
  await ben.cursorAfter('Peas.')
  await ben.types(' Beans.')
  await owner.cursorAfter('Beans.')
  await owner.types(' Leeks.')
  for (const person of [owner, ben]) await eventually(async () => expect(await person.text()).toBe('Peas. Beans. Leeks.'))

  await owner.opens('Try this with a colleague')
  await owner.page.goto('/')
  const opened = owner.page.getByRole('region', { name: 'Opened last' }).getByRole('link').first()
  await opened.getByText('Try this with a colleague').click()
  await owner.page.getByRole('button', { name: 'Create a space', exact: true }).waitFor()
  expect(await owner.page.getByText('Import your notes').count()).toBe(0)
  await Promise.all([owner.page.goto('about:blank'), ben.page.goto('about:blank')])

  const { stdout } = await promisify(execFile)(resolve(import.meta.dirname, '../../bin/noteworks'), ['reset-password', '--data', own.data, 'ann@example.org'])
  owner = await at(owner.account, { baseURL: own.stack.url })
  await owner.page.goto(here(/https:\S+/.exec(stdout)![0]))
  await owner.page.getByLabel('New password', { exact: true }).fill('another quiet password')
  await owner.page.getByLabel('Also revoke my API tokens, webhooks and public links').check()
  await owner.screenshot('new password')
  await owner.page.getByRole('button', { name: 'Save and sign in' }).click()
  await owner.isIn()
  await owner.row('Beds').waitFor()
})

it('the owner invites many at once, opens the door, is warned, and closes it by one click', async () => {
  const { page } = owner
  owner.mayComplain(/status of 40[09]/)
  await page.goto('/people')
  await page.getByRole('button', { name: 'Invite people' }).click()
  const pasted = '"Roe, Cem" <cem@example.org>; dana@example.org\nann@example.org eve@\nben.example.org'
  await page.getByLabel('E-mail addresses').fill(pasted)
  await page.getByRole('button', { name: 'Invite 4 people' }).click()
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const copied = () => page.evaluate(() => navigator.clipboard.readText())
  await page.getByRole('button', { name: 'Copy link for dana@example.org' }).click()
  const danas = await copied()
  expect(danas).toMatch(/^https:\/\/notes\.example\.org\/sign-up#\S+$/)
  await page.getByRole('button', { name: 'Copy all links' }).click()
  const lines = (await copied()).split('\n')
  expect(lines).toEqual([expect.stringMatching(/^cem@example\.org\thttps:\S+$/), `dana@example.org\t${danas}`])
  await page.getByRole('alert').getByText('ann@example.org: This person is already in the workspace.').waitFor()
  await page.getByRole('alert').getByText('ben.example.org: No e-mail address was found here.').waitFor()
  await page.getByRole('alert').getByText('eve@: Enter a valid e-mail address.').waitFor()
  await owner.expectAccessibleInLightAndDark('many invitations')

  await page.goto('/settings/workspace')
  const warning = page.getByRole('complementary', { name: 'Who can join' })
  const save = page.getByRole('button', { name: 'Save', exact: true })
  await page.getByRole('radio', { name: /^People at these domains/ }).check()
  await page.getByRole('textbox', { name: 'Domains' }).fill('example..org')
  await save.click()
  await page.getByRole('alert').getByText('Enter up to 50 domains').waitFor()
  await owner.screenshot('domains that can join')
  expect(await warning.count()).toBe(0)
  await page.getByRole('radio', { name: /^Anybody/ }).check()
  await save.click()
  await warning.waitFor()
  await owner.expectAccessibleInLightAndDark('anybody can join')
  await page.setViewportSize({ width: 360, height: 740 })
  await owner.screenshot('anybody can join, phone')
  await warning.getByRole('button', { name: 'Admit invited people only' }).click()
  await warning.waitFor({ state: 'detached' })
  await page.reload()
  expect(await page.getByRole('radio', { name: /^Invited people/ }).isChecked()).toBe(true)
})
