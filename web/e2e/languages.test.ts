import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { eventually, newAccount, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser()

/** The paths of the files that the service worker keeps, without their hashes. */
const keptFiles = (page: Page) =>
  page.evaluate(async () => {
    await navigator.serviceWorker.ready
    const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()))
    return requests.flat().map(({ url }) => new URL(url).pathname.replace(/-[\w-]{8}\.\w+$/, ''))
  })

async function expectKeptLanguage(page: Page, tag: string) {
  await eventually(async () => {
    const kept = (await keptFiles(page)).filter((path) => path.includes('/locales/'))
    expect(kept.sort()).toEqual([`/assets/locales/${tag}-app`, `/assets/locales/${tag}-reader`])
  })
}

it('a chosen language shows at once, works offline, and follows the person to another device', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await page.goto('./settings/account/appearance')
  expect((await keptFiles(page)).filter((path) => /locales|\/word$|inter-(?!latin-wght)/.test(path))).toEqual([])
  await page.getByLabel('Language').selectOption({ label: 'Deutsch' })
  await page.getByLabel('Sprache').waitFor()
  await expectKeptLanguage(page, 'de')

  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|ERR_FAILED|WebSocket connection/)
  await page.context().setOffline(true)
  await page.reload()
  await page.getByLabel('Sprache').selectOption('en')
  await page.getByText('Der Server antwortet nicht').first().waitFor()
  expect(await page.getByLabel('Sprache').inputValue()).toBe('de')

  const { page: phone } = await at(ann.account, { serviceWorkers: 'block' })
  await phone.goto('./settings/account/appearance')
  await phone.getByLabel('E-mail').fill(ann.account.email)
  await phone.getByLabel('Password', { exact: true }).fill(ann.account.password)
  await phone.keyboard.press('Enter')
  await phone.getByLabel('Sprache').selectOption({ label: 'Automatisch' })
  await phone.getByLabel('Language').waitFor()
})

it('a first visit keeps the language of the browser, and no other', async () => {
  const { page } = await at(newAccount('Ann'), { locale: 'fr-CA' })
  await page.goto('./sign-in')
  await page.getByLabel('Mot de passe', { exact: true }).waitFor()
  await expectKeptLanguage(page, 'fr')
})

it("a public link is in the visitor's language, or in English if that does not load", async () => {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/register', newAccount('Ann'))
  const { id } = await api<{ id: string }>(accessToken, 'POST', 'notes', { title: 'Empty' })
  const { url } = await api<{ url: string }>(accessToken, 'POST', `notes/${id}/links`, { role: 'viewer' })
  const visitor = await at(newAccount('Visitor'), { locale: 'de-AT' })
  await visitor.page.goto(url)
  await visitor.page.getByText('Diese Notiz ist leer.').waitFor()

  visitor.mayComplain(/ERR_FAILED/)
  await visitor.page.route('**/locales/*', (route) => route.abort())
  await visitor.page.reload()
  await visitor.page.getByText('This note is empty.').waitFor()
})

it('a long button wraps on a phone', async () => {
  const phone = { locale: 'es', viewport: { width: 360, height: 740 }, serviceWorkers: 'block' } as const
  const { page } = await at(newAccount('Ann'), phone)
  await page.route('**/api/v1/workspace', async (route) => {
    const workspace = (await (await route.fetch()).json()) as object
    await route.fulfill({ json: { ...workspace, sendsMail: true } })
  })
  await page.goto('./sign-in')
  const { x, width } = (await page.getByRole('button', { name: /Recibe un enlace/ }).boundingBox())!
  expect(x + width).toBeLessThanOrEqual(340)
})
