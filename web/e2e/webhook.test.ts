import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startStack } from './stack'
import { eventually, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })
let own: Awaited<ReturnType<typeof startStack>>
let status = 410
const got: { type: string; data: { title: string; url: string } }[] = []
const receiver = createServer((request, response) => {
  void text(request).then((body) => {
    got.push(JSON.parse(body) as (typeof got)[number])
    response.writeHead(status).end()
  })
})

beforeAll(async () => {
  await new Promise<void>((listening) => receiver.listen(0, '127.0.0.1', listening))
  own = await startStack({ OUTBOUND_PRIVATE_NETWORKS: '127.0.0.1/32' })
})
afterAll(async () => {
  await own?.stop()
  receiver.close()
})

it('a webhook for one tree fails, says why, and is sent again', async () => {
  const ann = await at({ name: 'Owner', ...own.stack.owner }, { baseURL: own.stack.url })
  const { page } = ann
  await ann.signsIn()
  await ann.writes('Handbook', 'Be kind.')
  await page.goto('/settings/account/webhooks')
  await page.getByRole('button', { name: 'Add webhook' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Address').fill(`http://127.0.0.1:${(receiver.address() as AddressInfo).port}/hook`)
  await dialog.getByLabel('Changed').uncheck()
  await dialog.getByLabel('Format').selectOption('slack')
  await dialog.getByRole('group', { name: 'One note and all below it' }).waitFor()
  expect(await dialog.getByRole('radio').count()).toBe(0)
  expect(await dialog.getByRole('button', { name: 'Add webhook' }).isDisabled()).toBe(true)
  await dialog.getByLabel('Format').selectOption('json')
  await dialog.getByLabel('One note and all below it').check()
  await dialog.getByText('Handbook').click()
  await ann.expectAccessibleInLightAndDark('new webhook')
  await ann.screenshot('new webhook')
  await dialog.getByRole('button', { name: 'Add webhook' }).click()
  expect(await page.locator('[data-test=hand-over]').inputValue()).toMatch(/^whsec_/)
  await ann.closesDialog()

  await page.goto('/recent')
  await ann.opens('Handbook')
  const link = page.url()
  await page.getByRole('button', { name: 'More about this note' }).click()
  await page.getByRole('menuitem', { name: 'Move to trash', exact: true }).click()
  await ann.row('Handbook').waitFor({ state: 'detached' })
  await page.route('**/api/v1/me/apps', (route) => route.fulfill({ json: { items: [], paused: true } }))
  await page.goto('/settings/account/webhooks')
  await page.getByText(/^Paused, because/).waitFor()
  await page.getByRole('button', { name: /^Log of/ }).click()
  await dialog.getByText('The receiver responded with 410. No further attempt.').waitFor()
  await ann.expectAccessibleInLightAndDark('log of a webhook')
  await page.setViewportSize({ width: 360, height: 740 })
  await ann.screenshot('log of a webhook on a phone')
  status = 204
  await dialog.getByRole('button', { name: 'Send again' }).click()
  await dialog.getByText('Delivered').waitFor()
  await eventually(async () => expect(got).toMatchObject(Array(2).fill({ type: 'note.trashed', data: { title: 'Handbook', url: link.split('?')[0] } })))

  await ann.closesDialog()
  await page.getByRole('button', { name: /^Delete the webhook/ }).click()
  await dialog.getByRole('button', { name: 'Delete' }).click()
  await page.locator('[data-test=webhook]').waitFor({ state: 'detached' })
  await page.goto('about:blank')
})
