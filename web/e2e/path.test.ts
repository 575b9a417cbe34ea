import { afterAll, beforeAll, expect, it } from 'vitest'
import { startBelow } from './nginx'
import { readingOf } from './reading'
import { eventually, newAccount, sharedBrowser } from './world'

const { at } = sharedBrowser()
let own: Awaited<ReturnType<typeof startBelow>>

beforeAll(async () => {
  own = await startBelow('/team/notes', 'keeps')
})
afterAll(() => own?.stop())

it('people write together below a path, follow links there, and start the app without a network', async () => {
  const browser = { baseURL: `${own.stack.url}/` }
  const [ann, ben] = await Promise.all([at(newAccount('Ann'), browser), at(newAccount('Ben'), browser)])
  await Promise.all([ann.signsUp(), ben.signsUp()])
  await ann.writes('Target', 'The end.')
  const target = new URL(ann.page.url())
  expect(target.href).toMatch(`${own.stack.url}/n/`)
  await ann.writes('Plan', `One. [Target](${target.pathname.slice('/team/notes'.length)})`)
  await ann.shares(ben.account, 'can edit')
  const dialog = ann.page.getByRole('dialog')
  await dialog.getByRole('button', { name: 'Create public link' }).click()
  await dialog.getByRole('button', { name: 'Create link' }).click()
  const link = await dialog.locator('[data-test=hand-over]').inputValue()
  await ann.closesDialog()
  await ben.opens('Plan')
  await ben.cursorAfter('One.')
  await ben.types(' Two.')
  await eventually(async () => expect(await ann.text()).toMatch(/^One\. Two\./))

  await ben.page.goto(link)
  await ben.page.getByRole('heading', { name: 'Plan' }).waitFor()
  await ben.page.getByText('One. Two. Target').waitFor()
  expect(await ben.page.getByRole('link', { name: 'Target' }).count()).toBe(0) // a visitor cannot open it

  const { page } = ann
  await page.getByRole('button', { name: 'Read' }).click()
  expect(await page.getByRole('article').getByRole('link', { name: 'Target' }).getAttribute('href')).toBe(target.pathname)
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|ERR_NETWORK|ERR_FAILED|WebSocket connection/)
  expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(`${own.stack.url}/`)
  await eventually(async () => expect(await readingOf(ann)).toContain('One. Two. [Target]'))
  await page.goto('./')
  await ann.isIn()
  await eventually(async () => expect(await readingOf(ann)).toMatch(/queryKey\W+notes/))
  await page.context().setOffline(true)
  await page.goto('./')
  await page.locator('[data-test=home]').getByRole('link', { name: 'Plan' }).click()
  await page.getByText('One. Two.').last().waitFor()
})

it('a person who writes more than the proxy accepts learns which proxy it is, and keeps the text', async () => {
  const ann = await at(newAccount('Ann'), { baseURL: `${own.stack.url}/` })
  ann.mayComplain(/status of 413/)
  await ann.signsUp()
  await ann.writes('Long', 'One.')
  await ann.types(' two'.repeat(30_000))
  await ann.page.getByRole('alert').getByText(/The proxy in front of Noteworks \(nginx.*\) rejects a request of 0\.12 MB/).waitFor()
  await ann.sees('Not accepted: copy it')
})
