import { expect, it, onTestFinished } from 'vitest'
import { badNetwork, type Condition } from './badNetwork'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { at } = sharedBrowser()

const conditions: Condition[] = ['good', 'deaf', 'good', 'slow', 'good', 'down', 'good', 'slow', 'deaf']

async function behindBadNetwork(name: string, keys: string) {
  const network = await badNetwork(stack().url)
  onTestFinished(network.close)
  const person = await at(newAccount(name), { baseURL: network.url })
  person.mayComplain(/net::ERR_|WebSocket connection/)
  await person.signsUp()
  /** Types until this time, with another condition for each round of keys, and returns all letters. */
  async function typesUntil(end: number): Promise<string> {
    let rounds = 0
    for (; Date.now() < end; rounds++) {
      network.becomes(conditions[rounds % conditions.length]!)
      await person.page.keyboard.type(keys, { delay: 130 })
    }
    network.becomes('good')
    return keys.repeat(rounds)
  }
  return { person, typesUntil }
}

// Each has a sentence, because the outages make edits late.
it('two people type into one line for a minute on bad networks, and lose no letter', { timeout: 240_000 }, async () => {
  const both = await Promise.all([behindBadNetwork('Ann', 'abcdefghijklm'), behindBadNetwork('Ben', '0123456789')])
  const [{ person: ann }, { person: ben }] = both
  await ann.writes('Together', 'THE FIRST SENTENCE IS HERE. THE SECOND ONE FOLLOWS.')
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens('Together')
  await ann.cursorAfter('SENT')
  await ben.cursorAfter('SEC')

  const end = Date.now() + 60_000
  const [letters, digits] = await Promise.all(both.map(({ typesUntil }) => typesUntil(end)))

  await eventually(async () => expect(await ann.text()).toBe(await ben.text()), 60_000)
  await Promise.all([ann.sees('Saved'), ben.sees('Saved')])
  const text = await ann.text()
  expect(text).toBe(`THE FIRST SENT${letters}ENCE IS HERE. THE SEC${digits}OND ONE FOLLOWS.`)
  const elsewhere = await at(ann.account) // has only what the server has
  await elsewhere.signsIn()
  await elsewhere.opens('Together')
  expect(await elsewhere.text()).toBe(text)
})

it('two people type right to left into a note of 300 kB, one of them on a phone', async () => {
  const ann = await at(newAccount('Ann'))
  const ben = await at(newAccount('Ben'), { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true })
  await Promise.all([ann.signsUp(), ben.signsUp()])
  await ann.writes('Together', 'שלום עולם')
  await ann.cursorAfter('עולם')
  await ann.body.evaluate((content) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', `\n\n${'A line of a long note, and it goes on a while.\n\n'.repeat(6_300)}`)
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  })
  await ann.page.keyboard.press('ControlOrMeta+Home')
  await ann.sees('Saved')
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens('Together')
  await eventually(async () => expect((await ben.text()).length).toBeGreaterThan(300_000))
  await Promise.all([ann.cursorAfter('שלום'), ben.cursorAfter('עולם')])

  await Promise.all([ann.page.keyboard.type(' לכל', { delay: 60 }), ben.page.keyboard.type(' יפה', { delay: 60 })])

  for (const { page } of [ann, ben]) {
    const first = page.locator('.cm-line').first()
    const letters = () => first.evaluate((line) => line.textContent.replace(/[^א-ת ]/g, '').trim())
    await eventually(async () => expect(await letters()).toBe('שלום לכל עולם יפה'))
    expect(await first.evaluate((line) => getComputedStyle(line).direction)).toBe('rtl')
  }
  await ben.expectAccessibleInLightAndDark('typing-on-a-phone')
})
