import { readFile } from 'node:fs/promises'
import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { fencedView, newBoard, newTable } from '../src/lib/properties/template'
import { api } from './api'
import { tokenOf } from './command'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const column = ({ page }: Person, name: string): Locator => page.getByRole('group', { name, exact: true })
const card = (person: Person, name: string, title: string) => column(person, name).getByRole('link', { name: title })
const field = ({ page }: Person, name: string): Locator => page.getByRole('button', { name: new RegExp(`^${name}:`) })
const bodyOf = async (token: string, { id }: Note) => (await api<Note>(token, 'GET', `notes/${id}`)).body

/** A note with a view, and children with these texts. The person has it open. */
async function opensView(person: Person, view: string, children: Record<string, string>) {
  const token = await tokenOf(person)
  const top = await api<Note>(token, 'POST', 'notes', { title: 'Roadmap', body: `Our plan.\n\n${fencedView(view)}\n` })
  const notes: Record<string, Note> = {}
  for (const [title, body] of Object.entries(children)) {
    notes[title] = await api<Note>(token, 'POST', 'notes', { title, body, parentId: top.id })
  }
  await person.page.goto(`/n/${top.id}`)
  return { token, top, notes }
}

async function centreOf(element: Locator) {
  const { x, y, width, height } = (await element.boundingBox())!
  return { x: x + width / 2, y: y + height / 2 }
}

async function addsCard(person: Person, name: string, title: string) {
  await person.page.getByRole('button', { name: `New in ${name}` }).click()
  await person.page.keyboard.type(`${title}\n`)
  await card(person, name, title).waitFor()
  await person.page.keyboard.press('Escape')
}

it('Ann drags a card while Ben types in it, Cleo sees no trace of it, and an import has the same board', async () => {
  const [ann, ben, cleo] = [await signedUp('Ann'), await signedUp('Ben'), await signedUp('Cleo')]
  await ann.writes('Roadmap', 'Our plan.')
  await ann.page.keyboard.type('\n/board')
  await ann.page.getByRole('option', { name: 'Board' }).click()
  await addsCard(ann, 'To do', 'Search')
  await addsCard(ann, 'Doing', 'Salaries')
  const address = ann.page.url()
  for (const other of [ben, cleo]) {
    await ann.shares(other.account, 'can edit')
    await ann.closesDialog()
  }
  const token = await tokenOf(ann)
  const link = (await card(ann, 'Doing', 'Salaries').getAttribute('href'))!
  const secret = link.replace('/n/', 'notes/').replace(/\?.*/, '')
  await api(token, 'PUT', `${secret}/restricted`)
  await ann.page.goto(secret.replace('notes', '/n'))
  await ann.shares(ben.account, 'can edit')
  await ben.page.goto(ann.page.url())
  await ann.page.goto(address)
  await cleo.page.goto(address)
  await card(cleo, 'To do', 'Search').waitFor()

  const words = 'The new bands apply from March.'
  await ben.body.click()
  const [from, to] = [await centreOf(card(ann, 'Doing', 'Salaries')), await centreOf(column(ann, 'Done'))]
  const typing = ben.page.keyboard.type(words, { delay: 80 })
  await ann.page.mouse.move(from.x, from.y)
  await ann.page.mouse.down()
  await ann.page.mouse.move(to.x, to.y, { steps: 5 })
  await ann.page.mouse.up()
  await field(ben, 'Status').filter({ hasText: 'Done' }).waitFor()
  await typing
  await ben.sees('Saved')
  expect((await api<Note>(token, 'GET', secret)).body).toBe(`---\nStatus: Done\n---\n${words}`)
  expect(await ben.text()).toBe(words)
  await ann.expectAccessibleInLightAndDark('board')

  await cleo.page.getByRole('button', { name: 'Move Search' }).press('ArrowRight')
  await card(ann, 'Doing', 'Search').waitFor()
  expect(await cleo.page.locator('[data-test=count]').allInnerTexts()).toEqual(['0', '1', '0'])
  expect(await cleo.page.locator('body').innerText()).not.toContain('Salaries')

  await ann.page.goto('/move')
  const download = ann.page.waitForEvent('download')
  await ann.page.getByRole('button', { name: 'Download all notes' }).click()
  const buffer = await readFile(await (await download).path())
  const dora = await signedUp('Dora')
  await dora.page.goto('/move')
  await dora.page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name: 'a.zip', mimeType: 'application/zip', buffer })
  await dora.page.getByRole('button', { name: 'Import', exact: true }).click()
  await dora.page.getByRole('button', { name: 'Show the notes' }).click()
  await dora.opens('Roadmap')
  await card(dora, 'Doing', 'Search').waitFor()
  await card(dora, 'Done', 'Salaries').waitFor()
})

it('the form sets properties that the text never shows, also offline, and tells of a conflict', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { token, notes } = await opensView(ann, newTable('All'), {
    Search: 'Text',
    Export: '---\nStatus: Doing\n---\n',
  })
  await page.getByRole('table').getByRole('link', { name: 'Search' }).click()
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Search'))
  await page.getByRole('button', { name: 'Add a property' }).click()
  await page.getByRole('main').getByRole('button', { name: 'Status', exact: true }).click()
  await page.getByRole('button', { name: 'Doing', exact: true }).click()
  await page.getByRole('button', { name: 'Add a property' }).click()
  await page.keyboard.type('Owner\n')
  await page.getByRole('textbox', { name: 'Owner' }).fill(`@${ann.account.name}`)
  await page.getByRole('button', { name: `@${ann.account.name}` }).waitFor()
  await ann.expectAccessibleInLightAndDark('properties')
  await page.keyboard.press('Enter')
  await ann.body.press('Control+a')
  await page.keyboard.type('New')
  const text = (status: string) => new RegExp(`^---\nStatus: ${status}\nOwner: "\\[@.*\n---\nNew$`)
  await eventually(async () => expect(await bodyOf(token, notes.Search!)).toMatch(text('Doing')))

  await field(ann, 'Status').click()
  await page.getByRole('textbox', { name: 'Status' }).fill('Done')
  await api(token, 'PATCH', `notes/${notes.Search!.id}/properties`, {
    name: 'Status',
    value: 'Blocked',
    previous: 'Doing',
  })
  ann.mayComplain(/409/)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Set anyway' }).click()
  await eventually(async () => expect(await bodyOf(token, notes.Search!)).toMatch(text('Done')))

  ann.mayComplain(/ERR_INTERNET_DISCONNECTED/)
  await page.context().setOffline(true)
  await field(ann, 'Status').click()
  await page.keyboard.type('Shipped\n')
  await ann.sees('On this device, not sent yet')
  await page.context().setOffline(false)
  await eventually(async () => expect(await bodyOf(token, notes.Search!)).toMatch(text('Shipped')))
})

it('a table is edited in place, sorted, filtered and printed', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { token, top, notes } = await opensView(ann, newTable('All'), {
    Search: '---\nDays: 10\nTeams: [Web, Server]\nDue: 2031-03-01\nPublic: true\n---\n',
    Export: '---\nDays: 9\nTeams: [Server]\nPublic: false\n---\n',
    Print: '',
  })
  const titles = (...all: string[]) =>
    eventually(async () => expect(await page.locator('tbody th').allInnerTexts()).toEqual(all))
  await page.getByRole('button', { name: 'Days', exact: true }).click()
  await titles('Export', 'Search', 'Print')
  await field(ann, 'Days, Print').click()
  await page.keyboard.type('2\n')
  await titles('Print', 'Export', 'Search')
  expect(await bodyOf(token, notes.Print!)).toBe('---\nDays: 2\n---\n')
  await ann.expectAccessibleInLightAndDark('table')

  await page.getByRole('button', { name: 'Filter and sort' }).click()
  await page.getByRole('button', { name: 'Add a filter' }).click()
  await page.getByLabel('Property', { exact: true }).last().selectOption('Teams')
  await page.getByLabel('Value').fill('Web')
  await ann.expectAccessibleInLightAndDark('table-settings')
  await page.getByRole('button', { name: 'Apply' }).click()
  await titles('Search')
  await page.reload()
  await titles('Search')
  expect(await bodyOf(token, top)).toBe(top.body)
  await page.getByRole('button', { name: 'Save for everybody' }).click()
  await eventually(async () => expect(await bodyOf(token, top)).toContain('- Teams == "Web"'))

  await page.getByRole('button', { name: 'Read', exact: true }).click()
  await titles('Search')
  await page.evaluate(() => (window.print = () => undefined)) // a printer's dialog stops the test
  await page.keyboard.press('Control+p')
  const cells = page.locator('.on-paper td')
  await eventually(async () =>
    expect(await cells.allTextContents()).toEqual(['Search', '10', 'Mar 1, 2031', 'true', 'Web, Server']),
  )
})

it('a table becomes a board, which Ann reorders, renames, filters for herself and downloads', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { id } = await api<{ id: string }>(await tokenOf(ann), 'GET', 'me')
  const { token, top, notes } = await opensView(ann, newTable('All', ['Teams', 'Owner', 'Due']), {
    Search: `---\nStatus: Doing\nTeams: [Web, Server]\nOwner: "[@Ann](/people/${id})"\nDue: 2031-05-25T15:30\n---\n`,
    Export: '---\nStatus: Doing\nTeams: [Server]\nAreas: Files\n---\n',
    Print: '---\nStatus: Planned\n---\n',
  })
  const clicks = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const cards = (name: string, ...titles: string[]) =>
    eventually(async () => expect(await column(ann, name).locator('a > bdi').allInnerTexts()).toEqual(titles))
  await clicks('Settings of the view')
  await page.getByLabel('Layout').selectOption('Board')
  for (const [name, lines] of Object.entries({ Teams: 'Server\nWeb', Status: 'Doing\nPlanned' })) {
    await page.getByLabel('Group by').fill(name)
    await eventually(async () => expect(await page.getByLabel('Columns, one in').inputValue()).toBe(lines))
  }
  await clicks('Apply')
  await card(ann, 'Planned', 'Print').hover()
  const to = await centreOf(card(ann, 'Doing', 'Export'))
  await page.mouse.down()
  await page.mouse.move(to.x, to.y - 15, { steps: 3 })
  await page.mouse.up()
  await cards('Doing', 'Search', 'Print', 'Export')
  await eventually(async () => expect(await bodyOf(token, notes.Print!)).toContain('Doing'))

  await clicks('Rename “Doing”')
  await page.getByLabel('New name').fill('Active')
  await clicks('Rename')
  await page.getByText('3 notes changed.').first().waitFor()
  await eventually(async () => expect(await bodyOf(token, top)).toMatch(/- Active\s+- Planned/))
  await cards('Active', 'Search', 'Print', 'Export')
  await clicks('Move Print')
  await page.getByRole('menuitem', { name: 'Move up' }).click()
  await cards('Active', 'Print', 'Search', 'Export')
  await ann.expectAccessibleInLightAndDark('board-labels')

  ann.mayComplain(/409/)
  await clicks('Rename a property')
  await page.getByLabel('Property', { exact: true }).selectOption('Teams')
  await page.getByLabel('New name').fill('Areas')
  await ann.screenshot('board-rename')
  await clicks('Rename')
  await page.getByText('One note changed. One note was skipped.').first().waitFor()

  await clicks('Filter and sort')
  await clicks('Add a filter')
  await page.getByLabel('Property', { exact: true }).selectOption('Owner')
  await page.getByLabel('Condition').selectOption('is me')
  await clicks('Apply')
  await cards('Active', 'Search')
  const download = page.waitForEvent('download')
  await clicks('Download as CSV')
  expect(await readFile(await (await download).path(), 'utf8')).toBe(
    '\ufeff"Title","Status","Areas","Owner","Due"\r\n' +
      `"Search","Active","Web, Server","${ann.account.name}","2031-05-25T15:30"`,
  )
})

it('a finger moves a card, and a reader learns why they cannot', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  await ann.signsUpByAPI()
  const { token, top } = await opensView(ann, newBoard('Board', 'Status', ['To do', 'Done']), { Search: '' })
  const grip = ann.page.getByRole('button', { name: 'Move Search' })
  await grip.tap()
  await ann.page.getByRole('menuitem', { name: 'To do' }).tap()
  await card(ann, 'To do', 'Search').waitFor()
  await grip.scrollIntoViewIfNeeded()
  const from = await centreOf(grip)
  const device = await ann.page.context().newCDPSession(ann.page)
  await device.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] })
  await device.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ ...from, x: from.x + 90 }] })
  await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await card(ann, 'Done', 'Search').waitFor()
  await ann.screenshot('board-phone')

  const ben = await signedUp('Ben')
  const { id } = await api<{ id: string }>(await tokenOf(ben), 'GET', 'me')
  await api(token, 'PUT', `notes/${top.id}/shares/${id}`, { role: 'viewer' })
  await ben.page.goto(`/n/${top.id}`)
  await ben.page.getByRole('button', { name: 'You cannot edit “Search”' }).waitFor()
})

it('a published view with a filter lists nothing, and Share says what visitors miss', async () => {
  const ann = await signedUp('Ann')
  const filtered = `${newTable('Table')}\n    filters: Announced == true`
  const { token, top } = await opensView(ann, filtered, { Merger: '---\nAnnounced: false\n---\n' })
  await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  const dialog = ann.page.getByRole('dialog')
  await dialog.getByRole('button', { name: 'Create public link' }).click()
  await dialog.getByText('publishes all of them anyway').waitFor()
  await ann.expectAccessibleInLightAndDark('link-withheld')
  await dialog.getByLabel('Also show the notes below').check()
  await dialog.getByRole('button', { name: 'Create link' }).click()
  const address = await dialog.locator('[data-test=hand-over]').inputValue()

  const { page } = await at(newAccount('Visitor'))
  await page.goto(address)
  await page.getByText('Our plan.').waitFor()
  expect(await page.getByText('Announced').count()).toBe(0)
  expect(await page.getByRole('article').getByText('Merger').count()).toBe(0)
  expect(await page.getByRole('navigation', { name: 'Notes below' }).count()).toBe(0)
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Merger' }).waitFor() // as Share says

  const body = `---\nPrice: 100\na stray line\n---\n${fencedView(newTable('Table'))}`
  const all = await api<Note>(token, 'POST', 'notes', { title: 'All', body, parentId: top.id })
  await api(token, 'POST', 'notes', { title: 'Launch', body: '', parentId: all.id })
  await page.goto(`${address}?note=${all.id}`)
  await page.getByRole('article').getByRole('link', { name: 'Launch' }).waitFor()
  expect(await page.getByText('Price').count()).toBe(0)
  await ann.page.goto(`/n/${all.id}`)
  await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await dialog.getByText('because it looks like properties').waitFor()
})

it('keys after a click on the value of a locked note change neither it nor the note with the table', async () => {
  const ann = await signedUp('Ann')
  const table = newTable('Table', ['file.name', 'Status'])
  const { token, top, notes } = await opensView(ann, table, { Plan: '---\nStatus: Doing\n---\n' })
  await api(token, 'PUT', `notes/${notes.Plan!.id}/lock`)
  await ann.page.getByRole('cell', { name: 'Doing', exact: true }).click()
  await ann.page.getByText('“Plan” is locked or retired.').first().waitFor()
  await ann.page.keyboard.press('ControlOrMeta+a')
  await ann.page.keyboard.type('Done')
  await ann.cursorAfter('Our plan.')
  await ann.types('!')
  await eventually(async () => expect(await bodyOf(token, top)).toBe(top.body.replace('plan.', 'plan.!')))
})
