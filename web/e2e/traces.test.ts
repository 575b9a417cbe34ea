import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Locator } from 'playwright-core'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startStack } from './stack'
import { eventually, newAccount, sharedBrowser, type Person } from './world'

const { at } = sharedBrowser()
let own: Awaited<ReturnType<typeof startStack>>
let address: string
/** All that was exported, in hex. */
let exported = ''
const jaeger = createServer((request, answer) => request.on('data', (part: Buffer) => (exported += part.toString('hex'))).on('end', () => answer.end()))

beforeAll(async () => {
  await once(jaeger.listen(0, '127.0.0.1'), 'listening')
  address = `http://127.0.0.1:${(jaeger.address() as AddressInfo).port}`
  own = await startStack({ OTEL_EXPORTER_OTLP_ENDPOINT: address, JAEGER_URL: address })
})
afterAll(async () => {
  await own?.stop()
  jaeger.close()
})

const showTrace = (within: Locator) => within.getByRole('link', { name: 'Show trace' })

async function expectRecorded(link: Locator) {
  const [, id] = (await link.getAttribute('href'))!.split(`${address}/trace/`)
  expect(id).toHaveLength(32)
  await eventually(async () => expect(exported.includes(id!)).toBe(true))
}

async function opensVersion({ page }: Person): Promise<Locator> {
  await page.getByRole('button', { name: 'Outline and history' }).click()
  await page.getByRole('tab', { name: 'History' }).click()
  const panel = page.getByRole('tabpanel')
  await panel.getByRole('listitem').first().getByRole('button').click()
  await panel.getByRole('paragraph').filter({ hasText: /^Version \d/ }).waitFor()
  return panel
}

it('the owner gets from a version, an error and an audit entry to their traces', async () => {
  const owner = await at({ name: 'owner', ...own.stack.owner }, { baseURL: `${own.stack.url}/` })
  const { page } = owner
  await owner.signsIn()
  await owner.writes('Plan', 'One.')
  await expectRecorded(showTrace(await opensVersion(owner)))
  await owner.expectAccessibleInLightAndDark('the trace of a version')

  await page.goto('./audit')
  const entry = page.locator('[data-test=audit-entry]').first()
  await entry.locator('summary').click()
  await expectRecorded(showTrace(entry))
  await owner.expectAccessibleInLightAndDark('the trace of an audit entry')

  owner.mayComplain(/status of 500/)
  const traceId = 'a'.repeat(32)
  await page.route('**/api/v1/audit*', (route) => route.fulfill({ status: 500, json: { code: 'internal', traceId, traceRecorded: true } }))
  await page.reload()
  expect(await showTrace(page.getByRole('alert')).getAttribute('href')).toBe(`${address}/trace/${traceId}`)
  await owner.expectAccessibleInLightAndDark('the trace of an error')
})

it('a member gets no link', async () => {
  const ann = await at(newAccount('Ann'), { baseURL: `${own.stack.url}/` })
  await ann.signsUp()
  await ann.writes('Plan', 'One.')
  expect(await showTrace(await opensVersion(ann)).count()).toBe(0)
})

it('a page confirms an event, and reports an error without its message', async () => {
  const owner = await at({ name: 'owner', ...own.stack.owner }, { baseURL: `${own.stack.url}/` })
  const isExported = (text: string) => exported.includes(Buffer.from(text).toString('hex'))
  await owner.signsIn()
  await owner.writes('Beds', 'Peas.')
  await eventually(async () => expect(isExported('apply note.v1.Note')).toBe(true))

  owner.mayComplain(/confidential/)
  await owner.page.evaluate(() => {
    const get = () => {
      throw new Error('confidential')
    }
    Object.defineProperty(document, 'hidden', { get, configurable: true })
    document.dispatchEvent(new Event('visibilitychange'))
    Reflect.deleteProperty(document, 'hidden')
  })
  await eventually(async () => expect(isExported('fault uncaught-error')).toBe(true))
  expect([isExported('code.file.path'), isExported('confidential')]).toEqual([true, false])
})
