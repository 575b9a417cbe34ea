import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { addDays, today } from '../src/lib/markdown/day'
import { eventually, type Person, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const opensTasks = ({ page }: Person): Promise<void> => page.getByRole('link', { name: 'Tasks', exact: true }).click()
const box = ({ page }: Person, name: string): Locator => page.getByRole('checkbox', { name })

async function mentions({ page }: Person, { account }: Person): Promise<void> {
  await page.keyboard.type(`@${account.name.split(' ')[1]}`)
  await page.getByRole('option', { name: account.name }).click()
}

it('Ann assigns a task, and Ben ticks it in his list while she types beside it', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  await opensTasks(ben)
  await ben.page.getByText('You have no open tasks.').waitFor()
  await ben.screenshot('tasks-empty')

  await ann.writes('Meeting', '## Sales\n\n- [ ] Send the offer ')
  await mentions(ann, ben)
  await ann.page.getByRole('button', { name: 'Share for editing' }).click()
  await ann.body.press('Control+End')
  await ann.page.keyboard.type('/due')
  await ann.page.getByRole('option', { name: 'Due date' }).click()
  await ann.page.getByRole('dialog', { name: 'Due date' }).waitFor()
  await ann.expectAccessibleInLightAndDark('tasks-picker')
  await ann.page.keyboard.press('ArrowDown')
  await ann.page.keyboard.press('Enter')
  await ann.body.and(ann.page.locator(':focus')).waitFor()
  const day = addDays(today(), 8)
  expect(await ann.text()).toContain(`📅 ${day}`)
  const shown = new Date(day).toLocaleDateString('en', { dateStyle: 'medium', timeZone: 'UTC' })
  await ben.page.getByRole('button', { name: `Due date: ${shown}` }).waitFor()

  await ann.page.keyboard.press('Enter')
  const words = 'Book a room for the next meeting'
  const typing = ann.page.keyboard.type(words, { delay: 80 })
  await eventually(async () => expect(await ann.text()).toContain('Book'))
  await box(ben, 'Send the offer').press('Space')
  await typing
  await ann.body.getByRole('checkbox', { checked: true }).waitFor()
  expect(await ann.text()).toMatch(new RegExp(`- \\[x\\] Send the offer .*${day} ?\n- \\[ \\] ${words}$`))
  await ann.expectAccessibleInLightAndDark('tasks-chip')

  await ben.page.getByText('You have no open tasks.').waitFor()
  await box(ben, 'Done').click()
  await ben.page.getByRole('link', { name: 'Meeting › Sales' }).click()
  await ben.page.locator('.nw-passage').filter({ hasText: 'Send the offer' }).waitFor()
})

it('a task can be assigned to oneself, and a viewer can tick it once the note is shared for editing', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  await opensTasks(ben)
  await ann.writes('Meeting', '- [ ] Call ')
  await ann.shares(ben.account, 'can view')
  await ann.closesDialog()
  await ann.body.press('Control+End')
  await mentions(ann, ann)
  await mentions(ann, ben)
  const offer = ann.page.getByRole('button', { name: 'Share for editing' })
  await offer.hover() // it stays meanwhile
  await ben.page.getByRole('checkbox', { name: 'Call', disabled: true }).waitFor()
  await offer.click()
  await ben.page.getByRole('checkbox', { name: 'Call', disabled: false }).waitFor()
  await opensTasks(ann)
  await ann.page.getByLabel('Assigned to').selectOption({ label: 'Anybody' })
  await ann.page.waitForURL(/person=anybody/)
  await box(ann, 'Call @Ann').waitFor()
})

it('the list groups tasks by date, and works by keyboard and on a phone', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const due = (days: number): string => `📅 ${addDays(today(), days)}`
  const lines = [`Pay the bill ${due(-2)}`, `Call the bank about the new account ${due(0)}`, `Plan ${due(9)}`, 'Read']
  await ann.writes('Office', `# This week\n${lines.map((line) => `- [ ] ${line}\n`).join('')}`)
  await opensTasks(ann)
  const groups = page.getByRole('main').getByRole('heading', { level: 2 })
  const hasGroups = (...all: string[]) => eventually(async () => expect(await groups.allInnerTexts()).toEqual(all))
  const hasFocus = (element: Locator) => element.and(page.locator(':focus')).waitFor()
  await hasGroups('Overdue 1', 'Today 1', 'Upcoming 1', 'Without a date 1')
  await ann.expectAccessibleInLightAndDark('tasks')
  await page.setViewportSize({ width: 360, height: 740 })
  await ann.expectAccessibleInLightAndDark('tasks-phone')
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth)).toBeLessThanOrEqual(360)

  await page.getByRole('button', { name: 'Add a date' }).press('Enter')
  await hasFocus(page.locator('[aria-current=date]'))
  await ann.screenshot('tasks-phone-picker')
  await page.keyboard.press('Enter')
  await hasGroups('Overdue 1', 'Today 2', 'Upcoming 1')
  await hasFocus(page.locator('[data-test=task]').filter({ hasText: 'Read' }).getByRole('button'))

  await box(ann, 'Pay the bill').press('Space')
  const undo = page.getByRole('button', { name: 'Undo' })
  await undo.hover()
  await hasGroups('Today 2', 'Upcoming 1')
  await hasFocus(page.getByRole('listitem').filter({ hasText: 'Call the bank' }))
  await undo.click()
  await hasGroups('Overdue 1', 'Today 2', 'Upcoming 1')
})

it('today is on the first screen behind many overdue tasks, and a row looks as it does in its note', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  ann.mayComplain(/net::ERR_|WebSocket/)
  const overdue = `- [ ] Old 📅 ${addDays(today(), -9)}\n`.repeat(160)
  const trips = ['Rome', 'Oslo'].map((city) => `- ${city}\n  - [/] **Book** a room 📅 ${today()}\n`).join('')
  await page.setViewportSize({ width: 390, height: 740 })
  await ann.writes('Trips', trips + overdue)
  await page.goto('./tasks')
  await page.getByRole('heading', { name: 'Overdue 160' }).waitFor()
  const row = page.getByRole('link', { name: 'Book a room Trips › Rome' })
  expect(await row.locator('strong').innerText()).toBe('Book')
  expect((await row.boundingBox())!.y).toBeLessThan(700)
  await page.getByRole('link', { name: 'Book a room Trips › Oslo' }).waitFor()
  await ann.expectAccessibleInLightAndDark('tasks-many')
  await page.getByRole('button', { name: 'Overdue' }).click()
  await eventually(async () => expect(await box(ann, 'Old').count()).toBe(33))

  await page.context().setOffline(true)
  await row.getByText('cannot be changed here while you are offline').waitFor()
  expect(await box(ann, 'Book').first().isDisabled()).toBe(true)

  await page.context().setOffline(false)
  await box(ann, 'Book').first().click()
  await page.getByRole('button', { name: 'Undo' }).click()
  await row.click()
  await eventually(async () => expect(await ann.text()).toContain(trips))
})

it('the inbox shows an assigned task with its date, ticks it, and opens the note at a mention', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  await ann.writes('Meeting', `${'Text\n\n'.repeat(60)}Ask `)
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.page.getByRole('link', { name: 'Inbox' }).click()
  await ann.body.press('Control+End')
  await mentions(ann, ben)
  await ann.page.keyboard.type('about the price\n[] ')
  await ann.sees('Saved') // one edit would notify Ben once
  await mentions(ann, ben)
  await ann.page.keyboard.type('send the offer /due')
  await ann.page.getByRole('option', { name: 'Due date' }).click()
  await ann.page.getByRole('button', { name: 'Tomorrow' }).click()

  const assigned = ben.page.locator('[data-test=notification]').filter({ hasText: 'assigned you a task' })
  await assigned.getByRole('button', { name: 'Due date' }).waitFor()
  await ben.expectAccessibleInLightAndDark('inbox-task')
  await assigned.getByRole('checkbox', { name: 'send the offer' }).click()
  await ann.body.getByRole('checkbox', { checked: true }).waitFor()
  await ben.page.getByRole('link', { name: /mentioned you .* about the price/ }).click()
  await ben.page.locator('.nw-passage').filter({ hasText: 'about the price' }).waitFor()
})

it('the list says when it cannot be loaded, and when a task has changed', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  ann.mayComplain(/status of 40[49] .*\/tasks/)
  await ann.writes('Office', '- [ ] Pay')
  await opensTasks(ann)
  await box(ann, 'Pay').waitFor()
  await page.route('**/api/v1/tasks?*', () => undefined) // the list stays as it is
  await page.getByRole('link', { name: 'Pay' }).click()
  await ann.body.press('Control+End')
  await Promise.all([page.waitForResponse((r) => r.url().endsWith('/changes')), ann.types(' nothing')])
  await opensTasks(ann)
  await box(ann, 'Pay').click()
  await page.getByText('Somebody has changed or deleted this task').first().waitFor()
  expect(await box(ann, 'Pay').isChecked()).toBe(false)

  await page.unrouteAll()
  await page.goto(`./tasks?below=${crypto.randomUUID()}`)
  await page.getByRole('alert').getByRole('button', { name: 'Try again' }).waitFor()
  await ann.screenshot('tasks-error')
})
