// Moving blocks, the menus of blocks and of the sidebar, and the room that a note gets.
import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { boxOf, dragsByFinger, handleAt, hasText, lineOf, startsDragging } from './editing'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

async function apiOf({ account: { email, password } }: Person) {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const call = (method: string, path: string, body?: object) =>
    api<{ id: string; title: string }>(accessToken, method, `notes${path}`, body)
  return { call, create: async (note: object) => (await call('POST', '', note)).id }
}

async function opensNew(person: Person, body: string): Promise<string> {
  const id = await (await apiOf(person)).create({ title: 'Meeting', body })
  await person.page.goto(`./n/${id}`)
  await person.body.waitFor()
  return id
}

const chooses = ({ page }: Person, name: string) => page.getByRole('menuitem', { name, exact: true }).click()

it('drags a section with its comment while a colleague types elsewhere, and not while they type in it', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  const id = await opensNew(ann, '## Plan\n\nFirst\n\n## Food\n\ntea or tea\n\n## Date\n\nMonday')
  const { call } = await apiOf(ann)
  await call('POST', `/${id}/threads`, { body: 'Green?', anchor: { version: 1, from: 32, to: 35 } })
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.page.goto(`./n/${id}`)
  await ben.cursorAfter('Monday')

  await startsDragging(ann, 'Food', 'Plan')
  await ben.types(' at ten')
  await lineOf(ann, 'Monday at ten').waitFor()
  await ann.screenshot('blocks-dragging')
  await ann.page.mouse.up()
  const moved = '## Food\n\ntea or tea\n\n## Plan\n\nFirst\n\n## Date\n\nMonday at ten'
  await hasText(ben, moved)
  await ann.sees('Saved')
  await ann.page.reload()
  const before = (mark: Element) => mark.previousSibling?.textContent
  await eventually(async () => expect(await ann.page.locator('.nw-comment').evaluate(before)).toBe('tea or '))

  await startsDragging(ann, 'Date', 'Food')
  let typing = true
  const typed = (async () => {
    while (typing) await ben.page.keyboard.type('!', { delay: 100 })
  })()
  await lineOf(ann, 'ten!!').waitFor()
  await ann.page.mouse.up()
  await ann.page.getByText(`${ben.account.name} is typing there`).first().waitFor()
  typing = false
  await typed
  expect((await ann.text()).replaceAll('!', '')).toBe(moved)
})

it('reorders sections in the outline and by keys, and changes a block in its menu', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await opensNew(ann, '## Plan\n\nFirst\n\n## Food\n\n- Tea\n  - Green\n- Rice')
  await page.locator('[data-details]').click()
  const inOutline = (name: string) => page.locator('aside').getByRole('link', { name })
  await inOutline('Food').dragTo(inOutline('Plan'), { targetPosition: { x: 20, y: 2 } })
  await hasText(ann, '## Food\n\n- Tea\n  - Green\n- Rice\n\n## Plan\n\nFirst')
  await inOutline('Food').press('Alt+ArrowDown')
  await ann.cursorAfter('Tea')
  await page.keyboard.press('Alt+ArrowDown')
  await hasText(ann, '## Plan\n\nFirst\n\n## Food\n\n- Rice\n- Tea\n  - Green')

  await page.keyboard.press('Control+/')
  await chooses(ann, 'Delete')
  await lineOf(ann, 'First').hover()
  const { x, y } = await handleAt(ann, 'First')
  await page.mouse.click(x, y)
  await page.getByRole('menu').waitFor()
  await ann.expectAccessibleInLightAndDark('blocks-menu')
  await chooses(ann, 'Task')
  await page.locator('.cm-focused').waitFor()
  await page.keyboard.type(' :fire')
  await page.getByRole('option', { name: '🔥 fire', exact: true }).click()
  await hasText(ann, '## Plan\n\n- [ ] First 🔥\n\n## Food\n\n- Rice')

  await page.keyboard.type(' [[Shopping')
  await page.getByRole('option', { name: 'Create the note “Shopping”' }).click()
  await page.getByRole('main').getByRole('list').getByRole('link', { name: 'Shopping' }).waitFor()
})

it('drags a block by finger on a phone, whose first screen has the search and the inbox', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 780 }, hasTouch: true, isMobile: true })
  const { page } = ann
  await ann.signsUpByAPI()
  await page.getByRole('button', { name: 'Search' }).waitFor()
  await page.getByRole('link', { name: 'Inbox' }).waitFor()
  await ann.screenshot('blocks-phone-list')
  await opensNew(ann, '## Plan\n\nFirst\n\n## Food\n\nTea')
  await dragsByFinger(ann, 'Food', 'Plan')
  await hasText(ann, '## Food\n\nTea\n\n## Plan\n\nFirst')
})

it('gives a table the free width, sorts it, and lets the list give way before the note', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const row = (first: string) => `| ${first} |${' Responsible |'.repeat(7)}`
  await opensNew(ann, ['Above', '', row('Name'), '| - '.repeat(8) + '|', row('Zoe'), row('Ada')].join('\n'))
  await page.setViewportSize({ width: 1700, height: 900 })
  const fits = (table: Locator) =>
    eventually(async () => expect(await table.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0))
  await fits(page.locator('.nw-table'))
  expect((await boxOf(lineOf(ann, 'Above'))).width).toBe(640)
  await page.getByRole('cell', { name: 'Zoe' }).click()
  await page.getByRole('button', { name: 'Column', exact: true }).click()
  await ann.screenshot('blocks-table-menu')
  await page.getByRole('menuitem', { name: 'Sort by this column, ascending' }).click()
  await eventually(async () => expect(await ann.text()).toMatch(/Ada.*\n.*Zoe/))
  await ann.screenshot('blocks-table')
  await page.getByRole('button', { name: 'Read', exact: true }).click()
  await fits(page.locator('article table'))

  await page.locator('[data-comments]').click()
  for (const width of [1440, 1280, 1100, 950, 800]) {
    await page.setViewportSize({ width, height: 900 })
    await eventually(async () => expect((await boxOf(page.locator('article'))).width).toBeGreaterThanOrEqual(480))
  }
})

it('has a row with a menu for the 56th child, and says that it is public', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { call, create } = await apiOf(ann)
  const parentId = await create({ title: 'Handbook' })
  let last = ''
  for (let n = 1; n <= 56; n++) last = await create({ title: `Page ${n}`, parentId })
  await call('POST', `/${parentId}/links`, { role: 'viewer', below: true })
  await page.goto(`./n/${last}`)
  await page.locator('[data-test=public]').waitFor()
  const rowOf = (name: string) => page.getByRole('treeitem', { name, exact: true })
  await rowOf('Page 56').and(page.locator('[aria-selected=true]')).waitFor()
  expect((await boxOf(page.getByRole('link', { name: 'Tasks' }))).y).toBeGreaterThan(0)

  await rowOf('Page 49').click({ button: 'right' })
  await page.getByRole('menu').waitFor()
  await ann.expectAccessibleInLightAndDark('row-menu')
  await chooses(ann, 'Rename')
  await page.getByRole('dialog').getByLabel('Name').fill('Holidays')
  await page.keyboard.press('Enter')
  await rowOf('Holidays').hover()
  await rowOf('Holidays').locator('[data-test=row-menu]').click()
  await chooses(ann, 'Move to trash')
  await rowOf('Holidays').waitFor({ state: 'detached' })
  expect(await ann.title.inputValue()).toBe('Page 56')
})

it('shows a version in place of the note at its change, and the title of a scrolled note', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await opensNew(ann, Array.from({ length: 80 }, (_, n) => `Paragraph ${n}.`).join('\n\n'))
  await ann.body.press('Control+End')
  await ann.types(' Changed')
  await page.locator('[data-test=header-title]', { hasText: 'Meeting' }).waitFor()
  await ann.sees('Saved')
  await page.locator('[data-details]').click()
  await page.getByRole('tab', { name: 'History' }).click()
  await page.locator('[data-version] button').first().click()
  const change = page.locator('[data-test=version] ins')
  await eventually(async () => expect((await boxOf(change)).y).toBeLessThan(900))
  await ann.screenshot('history-version')
  await page.getByRole('button', { name: 'All versions' }).click()
  await lineOf(ann, 'Changed').waitFor()
})

it.each(['Read', 'Write'])('stays at a line of a long note in %s while what is above it grows', async (mode) => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const body = Array.from({ length: 1_500 }, (_, n) => `Paragraph ${n}. ${'More words. '.repeat(n % 30)}`).join('\n\n')
  const { create } = await apiOf(ann)
  const id = await create({ title: 'Long', body: `${body}\n\n- [ ] Water the roses\n\n${body.slice(0, 5_000)}` })
  await opensNew(ann, 'Text')
  await page.getByRole('button', { name: mode, exact: true }).click()
  await page.evaluate((address) => {
    history.pushState({}, '', address)
    dispatchEvent(new PopStateEvent('popstate', { state: {} }))
  }, `/n/${id}#L3001`)
  const task = page.getByRole('main').getByText('Water the roses')
  const isOnScreen = () => eventually(async () => expect(Math.abs((await boxOf(task)).y - 450)).toBeLessThan(150))
  await isOnScreen()
  await page.locator('[data-test=note-scroll]').evaluate((pane: HTMLElement) => {
    pane.style.overflowAnchor = 'none' // as in Safari
    ;(pane.firstElementChild as HTMLElement).style.paddingTop = '2000px'
  })
  await isOnScreen()
})

it('Enter makes paragraphs that have the gaps of Read, and the arrows pass those in their column', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await opensNew(ann, 'one')
  await lineOf(ann, 'one').click()
  await page.keyboard.press('End')
  await page.keyboard.type('\none more\nthree')
  const tops = (find: (text: string) => Locator) =>
    Promise.all(['one more', 'three'].map(async (text) => (await boxOf(find(text))).y))
  const [second, third] = await tops((text) => lineOf(ann, text))
  for (const key of ['Home', 'ArrowUp', 'ArrowRight', 'ArrowRight', 'ArrowUp', 'x']) await page.keyboard.press(key)
  await eventually(async () => expect(await ann.text()).toBe('onxe\n\none more\n\nthree'))
  await ann.screenshot('blocks-paragraphs')

  await page.getByRole('button', { name: 'Read', exact: true }).click()
  const read = await tops((text) => page.locator('article p', { hasText: text }))
  expect(read[1]! - read[0]!).toBeCloseTo(third! - second!, 0)
})
