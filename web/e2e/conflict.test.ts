import { expect, it } from 'vitest'
import { eventually, type Person, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const shows = (person: Person, text: string) => eventually(async () => expect(await person.text()).toBe(text))

async function sharedNote(body: string): Promise<{ ann: Person; ben: Person }> {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  await ben.writes('Offer', body)
  await ben.shares(ann.account, 'can edit')
  await ben.closesDialog()
  await ann.opens('Offer')
  await shows(ann, body)
  return { ann, ben }
}

async function replaces(person: Person, words: string, by: string): Promise<void> {
  await person.cursorAfter(words)
  for (let left = words.length; left > 0; left--) await person.page.keyboard.press('Shift+ArrowLeft')
  await person.types(by)
}

it('undo stops at a figure that somebody else has changed, and says so', async () => {
  const { ann, ben } = await sharedNote('Price: 100 EUR')
  await replaces(ann, '100', '150')
  await shows(ben, 'Price: 150 EUR')
  await replaces(ben, '150', '120')
  await shows(ann, 'Price: 120 EUR')
  await ann.page.keyboard.press('ControlOrMeta+z')
  await ann.page.getByText('Undo stops here, because somebody else has changed these words.').first().waitFor()
  await ann.screenshot('undo-stops')
  expect(await ann.text()).toBe('Price: 120 EUR')
})

it('"Use mine" shows all that it replaces, and lines with labels need no choice', async () => {
  const wrapped = (first: string, last: string) => `${first} deliver\nto the north,\nthe south,\nthe east\nand ${last}`
  const { ann, ben } = await sharedNote(`Ann:\nBen:\n\n${wrapped('We', 'the west')}`)
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket connection/)
  await ann.page.context().setOffline(true)
  await replaces(ann, 'Ann:', 'Ann: yes')
  await replaces(ann, 'We', 'They')
  await ann.sees('On this device, not sent yet')
  await replaces(ben, 'Ben:', 'Ben: no')
  await replaces(ben, 'the west', 'abroad')
  await ben.sees('Saved')
  await ann.page.context().setOffline(false)

  await shows(ann, `Ann: yes\nBen: no\n\n${wrapped('We', 'abroad')}`)
  const struck = ann.page.locator('[data-test=conflict] del')
  expect(await struck.innerText()).toBe(wrapped('We', 'abroad'))
  await ann.screenshot('use-mine')
  expect(await struck.evaluate(({ parentElement: words }) => words!.scrollHeight - words!.clientHeight)).toBe(0)
})

it('the notice counts the conflicts that are still open', async () => {
  const { ann, ben } = await sharedNote('Rent: 100\n\nStay.\n\nFood: 200')
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket connection/)
  await ann.page.context().setOffline(true)
  await replaces(ann, '100', '150')
  await replaces(ann, '200', '250')
  await ann.sees('On this device, not sent yet')
  await replaces(ben, '100', '120')
  await replaces(ben, '200', '220')
  await ben.sees('Saved')
  await ann.page.context().setOffline(false)

  const notice = ann.page.locator('[data-test=conflict]')
  await notice.getByText('2 of your changes conflict').waitFor()
  await notice.getByRole('button', { name: 'Use mine' }).first().click()
  await eventually(async () => expect(await notice.innerText()).toContain('1 of your changes conflicts'))
})

async function twoDays(): Promise<{ ann: Person; ben: Person }> {
  const { ann, ben } = await sharedNote('We ship on Monday. Bye now.')
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket connection/)
  await ann.page.context().setOffline(true)
  await replaces(ann, 'Monday', 'Tuesday')
  await ann.sees('On this device, not sent yet')
  await replaces(ben, 'Monday', 'Friday')
  await ben.sees('Saved')
  await ann.page.context().setOffline(false)
  return { ann, ben }
}

it('Ctrl Z undoes "Use mine"', async () => {
  const { ann, ben } = await twoDays()
  await ann.page.getByRole('button', { name: 'Use mine' }).click()
  await shows(ann, 'We ship on Tuesday. Bye now.')
  await ann.page.keyboard.press('ControlOrMeta+z')
  await shows(ann, 'We ship on Friday. Bye now.')
  await shows(ben, 'We ship on Friday. Bye now.')
})

it('the card of a conflict says so and keeps both sentences, and Ctrl Z undoes that', async () => {
  const { ann, ben } = await twoDays()
  await ann.page.locator('[data-test=conflict]').getByRole('button', { name: 'Show' }).click()
  const card = ann.page.locator('[data-test=thread]')
  await card.getByText('Conflict: two people changed these words').waitFor()
  await ann.screenshot('conflict-card')
  await card.getByRole('button', { name: 'Keep both' }).click()
  for (const person of [ann, ben]) await shows(person, 'We ship on Friday. We ship on Tuesday. Bye now.')
  await ann.page.keyboard.press('ControlOrMeta+z')
  await shows(ben, 'We ship on Friday. Bye now.')
})

it('"Accept all" asks once before it accepts a long conflict without a rejected part', async () => {
  const { ann, ben } = await sharedNote('Tue: Bo')
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket connection|409/)
  await ann.page.context().setOffline(true)
  await replaces(ann, 'Bo', 'Al')
  await ann.page.keyboard.insertText(Array.from({ length: 6000 }, (_, i) => ` ${i}x`).join(''))
  await ann.sees('On this device, not sent yet')
  await replaces(ben, 'Bo', 'Eva')
  await ben.sees('Saved')
  await ann.page.context().setOffline(false)
  await ann.page.locator('[data-test=conflict]').getByRole('button', { name: 'Show' }).first().click()
  await ann.page.getByRole('button', { name: 'Reject', exact: true }).last().click()
  await ann.page.getByText('One resolved thread').waitFor()
  const question = ann.page.getByRole('dialog', { name: 'Accept the remaining parts?' })
  await ann.page.getByRole('button', { name: 'Accept all' }).click()
  await question.waitFor()
  await ann.screenshot('part-missing')
  await ann.page.keyboard.press('Escape')
  await ann.page.locator('button:enabled', { hasText: 'Accept all' }).click()
  await question.getByRole('button', { name: 'Accept the rest' }).click()
  await eventually(async () => expect(await ben.text()).toMatch(/^Tue: Al 0x 1x/))
})
