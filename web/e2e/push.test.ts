import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { NotificationList } from '../src/api/gen/note'
import { eventually, stack, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ push: true })

/** Stands in for the browser maker's push service, which a test cannot reach. */
let service: Server
let received = 0
beforeAll(async () => {
  service = createServer((request, response) => {
    received++
    request.resume().on('end', () => response.writeHead(201).end())
  })
  await new Promise<void>((done) => service.listen(0, '127.0.0.1', done))
})
afterAll(() => void service.close())

/** Makes the page subscribe at `service`. The keys are those of the private key 1. */
const subscribesAt = (page: Page) =>
  page.addInitScript((port) => {
    const keys = { p256dh: 'BGsX0fLhLEJH-Lzm5WOkQPJ3A32BLeszoPShOUXYmMKWT-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU', auth: 'AAAAAAAAAAAAAAAAAAAAAA' }
    PushManager.prototype.subscribe = () => Promise.resolve({ toJSON: () => ({ endpoint: `http://127.0.0.1:${port}/`, keys }) } as unknown as PushSubscription)
  }, (service.address() as AddressInfo).port)

/** Delivers a message to the app's service worker, as the browser does. */
async function delivers(page: Page, message: object) {
  const cdp = await page.context().newCDPSession(page)
  const registered = new Promise<string>((done) =>
    cdp.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [first] }) => first && done(first.registrationId)),
  )
  await cdp.send('ServiceWorker.enable')
  await cdp.send('ServiceWorker.deliverPushMessage', { origin: stack().url, registrationId: await registered, data: JSON.stringify(message) })
  await cdp.detach()
}

describe('a device', () => {
  it('is told of a notification while the app is closed, and leads to its place', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const { page } = ben
    await subscribesAt(page)
    await page.context().grantPermissions(['notifications'])
    await page.goto('/settings/account/notifications')
    await page.getByRole('checkbox', { name: 'Notify me on this device' }).click()
    await eventually(async () => expect(await page.getByRole('checkbox', { name: 'Notify me on this device' }).isChecked()).toBe(true))
    await ben.expectAccessibleInLightAndDark('settings-push')

    await ann.writes('Roadmap', 'Draft.')
    await ann.shares(ben.account, 'can comment')
    await ann.closesDialog()
    await eventually(() => Promise.resolve(expect(received).toBe(1)))
    const listed = page.waitForResponse(/\/api\/v1\/notifications\?/)
    await page.goto('/inbox')
    const { items } = (await (await listed).json()) as NotificationList

    await page.goto('about:blank')
    const text = `${ann.account.name} shared a note with you`
    for (let twice = 0; twice < 2; twice++) await delivers(page, { id: items[0]!.id, text })
    const [worker] = page.context().serviceWorkers()
    const shown = () => worker!.evaluate(async () => (await (self as unknown as { registration: ServiceWorkerRegistration }).registration.getNotifications()).map(({ title }) => title))
    await eventually(async () => expect(await shown()).toEqual([text]))

    await page.goto(`/inbox?open=${items[0]!.id}`) // where a click leads
    await eventually(async () => expect(await ben.title.inputValue()).toBe('Roadmap'))
    await page.locator('[data-test=unread]').waitFor({ state: 'detached' })
  })

  it('of Apple shows every message, and subscribes again when the browser has ended it', async () => {
    const ben = await signedUp('Ben')
    const { page } = ben
    await subscribesAt(page)
    await page.context().grantPermissions(['notifications'])
    await page.goto('/settings/account/notifications')
    const subscribes = () => page.waitForResponse((answer) => answer.request().method() === 'PUT' && answer.url().endsWith('/me/push') && answer.ok())
    await Promise.all([subscribes(), page.getByRole('checkbox', { name: 'Notify me on this device' }).click()])
    await page.waitForFunction(() => localStorage.getItem('nw-push'))
    await Promise.all([subscribes(), page.reload()]) // the browser itself has no subscription

    const [worker] = page.context().serviceWorkers()
    await worker!.evaluate(() => {
      const { clients } = self as unknown as { clients: { matchAll(): Promise<object[]> } }
      clients.matchAll = () => Promise.resolve([{ focused: true }])
      PushManager.prototype.getSubscription = () => Promise.resolve({ endpoint: 'https://web.push.apple.com/a' } as PushSubscription)
    })
    await delivers(page, { id: '1', text: 'In front' })
    const shown = () => worker!.evaluate(async () => (await (self as unknown as { registration: ServiceWorkerRegistration }).registration.getNotifications()).map(({ title }) => title))
    await eventually(async () => expect(await shown()).toEqual(['In front']))
  })
})
