import { expect, it, onTestFinished } from 'vitest'
import { badNetwork } from './badNetwork'
import { startStack } from './stack'
import { eventually, newAccount, type Person, sharedBrowser, stack } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const offer = 'The price is 100 EUR. We deliver in spring. Please call us.'
const shows = (person: Person, text: string) => eventually(async () => expect(await person.text()).toBe(text), 60_000)
const notice = (person: Person) => person.page.locator('[data-test=conflict]')

async function replaces(person: Person, words: string, by: string): Promise<void> {
  await person.cursorAfter(words)
  for (let left = words.length; left > 0; left--) await person.page.keyboard.press('Shift+ArrowLeft')
  await person.types(by)
}

/** Adds ` on any day` to the last sentence. That takes four seconds, so the edits before it are old. */
async function writesOn(person: Person): Promise<void> {
  await person.cursorAfter('call us')
  await person.page.keyboard.type(' on any day', { delay: 370 })
}

it('behind a proxy that stalls, both figures are offered, and nothing else needs a click', async () => {
  const network = await badNetwork(stack().url)
  onTestFinished(network.close)
  const ben = await signedUp('Ben')
  const ann = await at(newAccount('Ann'), { baseURL: network.url })
  ann.mayComplain(/WebSocket connection/)
  await ann.page.addInitScript(() => {
    const { now } = Date
    Date.now = () => now() + 60_000 // her clock is a minute ahead
  })
  await ann.signsUp()
  await ben.writes('Offer', offer)
  await ben.shares(ann.account, 'can edit')
  await ben.closesDialog()
  await ann.opens('Offer')
  await shows(ann, offer)
  await ann.page.getByRole('img', { name: /^Here now/ }).waitFor()

  network.becomes('stalled')
  const underWay = ann.page.waitForRequest('**/changes')
  await replaces(ann, '100', '150')
  const { 'typed-at': typedAt } = (await underWay).headers()
  expect(Number(typedAt)).toBeLessThanOrEqual(Date.now())
  await writesOn(ann)
  await replaces(ben, '100', '120')
  await replaces(ben, 'spring', 'summer')
  await ben.sees('Saved')
  network.becomes('good')

  const merged = 'The price is 120 EUR. We deliver in summer. Please call us on any day.'
  await notice(ann).getByText(`1 of your changes conflicts with ${ben.account.name}’s.`).waitFor()
  for (const person of [ann, ben]) await shows(person, merged)
  await ann.sees('Saved')
  expect(await notice(ben).count()).toBe(0)
  await notice(ann).getByRole('button', { name: 'Show' }).click()
  await ben.page.getByRole('button', { name: /^Comments/ }).click()
  for (const { page } of [ann, ben]) expect(await page.locator('[data-test=thread]').innerText()).toMatch(/120[^]*150/)
  await ann.screenshot('stalled')
  await notice(ann).getByRole('button', { name: 'Use mine' }).click()
  for (const person of [ann, ben]) await shows(person, merged.replace('120', '150'))
})

it('behind a proxy that stalls, the words of two people stay in their sentence', async () => {
  const network = await badNetwork(stack().url)
  onTestFinished(network.close)
  const ben = await signedUp('Ben')
  const ann = await at(newAccount('Ann'), { baseURL: network.url })
  ann.mayComplain(/WebSocket connection/)
  await ann.signsUp()
  await ben.writes('Offer', offer)
  await ben.shares(ann.account, 'can edit')
  await ben.closesDialog()
  await ann.opens('Offer')
  await shows(ann, offer)
  await ann.page.getByRole('img', { name: /^Here now/ }).waitFor()

  network.becomes('stalled')
  await writesOn(ann)
  await ben.cursorAfter('Please')
  await ben.types(' do')
  await ben.sees('Saved')
  network.becomes('good')

  for (const person of [ann, ben]) await shows(person, offer.replace('call us', 'do call us on any day'))
  await ann.sees('Saved')
  expect(await notice(ann).count()).toBe(0)
})

it('of two figures that are typed while the server restarts, one is saved and one offered', async () => {
  const own = await startStack()
  onTestFinished(own.stop)
  async function device(): Promise<Person> {
    const person = await at({ name: 'Ann', ...own.stack.owner }, { baseURL: own.stack.url })
    person.mayComplain(/net::ERR_|WebSocket connection|status of 50\d/)
    await person.signsIn()
    return person
  }
  const [desk, laptop] = [await device(), await device()]
  await desk.writes('Offer', offer)
  await laptop.opens('Offer')
  await shows(laptop, offer)

  await own.restart(async () => {
    await replaces(desk, '100', '120')
    await replaces(laptop, '100', '150')
    await writesOn(laptop)
  })

  await eventually(async () => expect(await desk.text()).toBe(await laptop.text()), 60_000)
  const text = await desk.text()
  expect(text).toMatch(/^The price is 1[25]0 EUR\. We deliver in spring\. Please call us on any day\.$/)
  const [late, figure] = text.includes('120') ? [laptop, '150'] : [desk, '120']
  await notice(late).getByRole('button', { name: 'Use mine' }).click()
  for (const person of [desk, laptop]) await shows(person, text.replace(/\d+/, figure))
}, 300_000)
