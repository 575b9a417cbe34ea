import { readdir } from 'node:fs/promises'
import { resolve } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { picture } from './picture'
import { startStack } from './stack'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at } = sharedBrowser()
let own: Awaited<ReturnType<typeof startStack>>
beforeAll(async () => void (own = await startStack()))
afterAll(() => own.stop())

async function signedUp(viewport: { width: number; height: number }) {
  const isPhone = viewport.width < 768
  const person = await at(newAccount('Ann'), { baseURL: own.stack.url, viewport, hasTouch: isPhone })
  await person.signsUp()
  const login = await person.page.request.post('./api/v1/auth/login', {
    data: { email: person.account.email, password: person.account.password },
    headers: { origin: new URL(own.stack.url).origin },
  })
  const { accessToken } = (await login.json()) as { accessToken: string }
  async function call(method: string, path: string, data?: object) {
    const headers = { Authorization: `Bearer ${accessToken}` }
    const response = await person.page.request.fetch(`./api/v1/${path}`, { method, data, headers })
    expect(response.ok(), await response.text()).toBe(true)
    return response.status() === 204 ? '' : ((await response.json()) as { id: string }).id
  }
  return { person, call }
}

async function chooses({ page }: Person, name: string) {
  await page.getByRole('button', { name: 'More about this note' }).click()
  await page.getByRole('menuitem', { name, exact: true }).click()
}

async function searches({ page }: Person, words: string) {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search and commands' }).fill(words)
}

async function expectNoBoxTicks({ page }: Person) {
  await page.getByRole('article').getByRole('listitem').waitFor()
  expect(await page.getByRole('main').getByRole('checkbox').count()).toBe(0)
}

/** Everything in this browser's IndexedDB, as JSON. */
const storedBy = ({ page }: Person) =>
  page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((done) => (request.onsuccess = () => done(request.result)))
    const all: unknown[] = []
    for (const { name } of await indexedDB.databases()) {
      const db = await result(indexedDB.open(name!))
      for (const store of db.objectStoreNames) all.push(await result(db.transaction(store).objectStore(store).getAll()))
      db.close()
    }
    return JSON.stringify(all, (_, value: unknown) => (value instanceof File ? value.name : value))
  })

it.each([390, 1400])('at %i px, a runbook is verified, renewed, and read without the server', async (width) => {
  const { person: ann, call } = await signedUp({ width, height: 844 })
  const { page } = ann
  const status = page.getByRole('main').locator('[data-test=status]')
  const operations = await call('POST', 'notes', { title: 'Operations' })
  const body = 'Promote the standby.\n\n```mermaid\nflowchart LR\n  primary --> standby\n```\n\n- [ ] Tell support\n'
  const runbook = await call('POST', 'notes', { title: 'Failover', body, parentId: operations })
  const old = await call('POST', 'notes', {
    title: 'Old failover',
    body: '- [ ] Call the standby',
    parentId: operations,
  })

  await page.goto(`./n/${runbook}`)
  await ann.cursorAfter('standby.')
  await page.locator('input[type=file]').setInputFiles(await picture(ann, 'racks.png'))
  await page.locator('.picture img').waitFor()
  await chooses(ann, 'Verify…')
  await page.getByLabel('Review again').selectOption('In 3 months')
  await ann.expectAccessibleInLightAndDark(`trust-verify-${width}`)
  await page.getByRole('button', { name: 'Verify', exact: true }).click()
  await status.getByText(`Verified by ${ann.account.name}`).waitFor()
  await ann.cursorAfter('Promote')
  await ann.types(' only')
  await status.getByText('Changed since').waitFor()

  await call('PUT', `notes/${runbook}/verification`, { months: 3, dueAt: new Date(Date.now() - 60_000) })
  await page.goto('./')
  await page.locator('[data-test=review]').waitFor()
  await ann.expectAccessibleInLightAndDark(`trust-home-${width}`)
  await page.getByRole('link', { name: 'Review “Failover”' }).click()
  await status.getByText('Review overdue').waitFor()
  await ann.expectAccessibleInLightAndDark(`trust-overdue-${width}`)
  await page.getByRole('button', { name: 'Still correct' }).click()
  await status.getByText('Verified by').waitFor()
  await chooses(ann, 'Lock')
  await page.locator('[data-test=locked]').waitFor()
  await expectNoBoxTicks(ann)

  await page.goto(`./n/${old}`)
  await chooses(ann, 'Retire…')
  await page.getByLabel('Another note replaces it').check()
  await page.getByRole('dialog').getByRole('searchbox').fill('Failover')
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Failover/ })
    .click()
  await page.getByRole('button', { name: 'Retire', exact: true }).click()
  await page.locator('[data-test=retired]').getByRole('link', { name: 'Failover' }).waitFor()
  await expectNoBoxTicks(ann)
  await ann.expectAccessibleInLightAndDark(`trust-retired-${width}`)
  await page.goto(`./n/${operations}`)
  await page.getByRole('main').getByRole('button', { name: 'Show 1 retired note' }).waitFor()
  await chooses(ann, 'Pin')

  // This device has opened none of the notes.
  const other = await at(ann.account, { baseURL: own.stack.url, viewport: { width, height: 844 } })
  await other.signsIn()
  await other.page.goto('./')
  await other.page.locator('[data-test=device]').getByText('3 notes').waitFor()
  const code = (await readdir(resolve(import.meta.dirname, '../dist/assets/code'))).filter((name) =>
    /\.(js|css)$/.test(name),
  )
  const keptCode = async () =>
    (await (await caches.open('nw-used')).keys()).filter(({ url }) => url.includes('/code/')).length
  await eventually(async () => expect(await other.page.evaluate(keptCode)).toBe(code.length))
  await page.close()
  other.mayComplain(/ERR_CONNECTION_REFUSED|ERR_FAILED|WebSocket connection/)
  await own.restart(async () => {
    await other.page.reload()
    await other.page.getByRole('region', { name: 'Pinned' }).getByRole('link', { name: 'Operations' }).waitFor()
    await searches(other, 'standby')
    await other.page.getByText('only the pinned notes on this device').waitFor()
    await other.screenshot(`trust-offline-search-${width}`)
    await other.page.getByRole('option').first().getByText('Verified by').click()
    await other.page.getByRole('article').getByText('Promote only the standby.').waitFor()
    await other.page.getByRole('img', { name: /primary/ }).waitFor()
    const rack = other.page.getByRole('img', { name: 'racks.png' })
    await eventually(async () => expect(await rack.evaluate((one: HTMLImageElement) => one.naturalWidth)).toBe(640))
    await other.screenshot(`trust-offline-${width}`)
  })
  await other.page.locator('[data-test=network-banner]').waitFor({ state: 'detached', timeout: 60_000 })
})

it('pinned notes leave the device when access ends, and at sign-out', async () => {
  const viewport = { width: 1400, height: 844 }
  const [ann, ben] = [await signedUp(viewport), await signedUp(viewport)]
  const shared = await ann.call('POST', 'notes', { title: 'Offer', body: 'walrus' })
  await ann.person.page.goto(`./n/${shared}`)
  await ann.person.cursorAfter('walrus')
  await ann.person.page.locator('input[type=file]').setInputFiles(await picture(ann.person, 'tusks.png'))
  await ann.person.sees('Saved')
  await ann.call('PUT', `notes/${shared}/groups/everybody`, { role: 'viewer' })
  await ben.call('PUT', `notes/${await ben.call('POST', 'notes', { title: 'Diary', body: 'narwhal' })}/pin`)
  await ben.call('PUT', `notes/${shared}/pin`)
  await ben.person.page.goto(`./n/${shared}`)
  await ben.person.page.getByRole('article').getByText('walrus').waitFor()
  await ben.person.page.getByRole('link', { name: 'Home' }).click()
  await eventually(async () => expect(await storedBy(ben.person)).toMatch(/"tusks\.png"/))

  await ann.call('DELETE', `notes/${shared}/groups/everybody`)
  await eventually(async () => expect(await storedBy(ben.person)).not.toMatch(/walrus|tusks/))
  // This is written with whatever else has waited to be written.
  await ben.person.page.getByRole('link', { name: 'Trash' }).click()
  await eventually(async () => expect(await storedBy(ben.person)).toMatch(/list\W+trash/))
  expect(await storedBy(ben.person)).not.toMatch(/walrus|tusks/)
  expect(await storedBy(ben.person)).toContain('narwhal')
  await searches(ben.person, 'sign out')
  await ben.person.page.getByRole('option', { name: 'Sign out' }).click()
  await eventually(async () => expect(await storedBy(ben.person)).not.toContain('narwhal'))
})
