import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { addDays, today } from '../src/lib/markdown/day'
import { fencedView, newBoard, newCalendar, newTable } from '../src/lib/properties/template'
import { api } from './api'
import { tokenOf } from './command'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const middle = `${today().slice(0, 7)}-15`
const dayName = (day: string) =>
  new Intl.DateTimeFormat('en-US', { dateStyle: 'full', timeZone: 'UTC' }).format(Date.parse(day))
const group = ({ page }: Person, name: string) => page.getByRole('group', { name, exact: true })
const clicks = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true }).last().click()

const credentialsOf = ({ account: { email, password } }: Person) => ({ email, password })

async function writer(person: Person) {
  const { accessToken: token } = await api<{ accessToken: string }>('', 'POST', 'auth/login', credentialsOf(person))
  return {
    token,
    writes: (title: string, body = '', parent?: Note, tags: string[] = []) =>
      api<Note>(token, 'POST', 'notes', { title, body, parentId: parent?.id, tags }),
    bodyOf: async ({ id }: Pick<Note, 'id'>) => (await api<Note>(token, 'GET', `notes/${id}`)).body,
  }
}

/** Adds a view at the end of the open note, and gives it a source. */
async function addsView(person: Person, block: string, source: string, deep = false) {
  const { page } = person
  const count = await page.locator('.nw-view').count()
  await person.cursorAfter('End')
  await page.keyboard.press('Home')
  await page.keyboard.press('Enter')
  await page.keyboard.press('ArrowUp')
  await page.keyboard.type(`/${block}`)
  await page.getByRole('option', { name: new RegExp(`^${block}`, 'i') }).click()
  await page.getByRole('button', { name: 'Settings of the view' }).nth(count).click()
  await clicks(person, 'Choose another note')
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('searchbox').fill(source)
  await dialog.getByRole('button', { name: source, exact: true }).click()
  if (deep) await dialog.getByLabel('Also the notes further below').check()
  await person.expectAccessibleInLightAndDark('view-source')
  await clicks(person, 'Apply')
}

it('a home page shows other trees, and a colleague sees each change, but only his rows', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  const { page } = ann
  const { token, writes, bodyOf } = await writer(ann)
  const [home, sprint, ops] = [await writes('Team', 'End'), await writes('Sprint'), await writes('Operations')]
  const search = await writes('Search', `---\nStatus: Doing\nDate: ${middle}T09:30\n---\n`, sprint)
  const secret = await writes('Layoffs', `---\nStatus: Hushed\nDate: ${middle}\n---\n`, sprint)
  const runbook = await writes('Failover', '', await writes('Databases', '', ops))
  await api(token, 'PUT', `notes/${secret.id}/restricted`)
  await api(token, 'PUT', `notes/${runbook.id}/verification`, { months: 1, dueAt: new Date(Date.now() - 60_000) })
  const { id: benId } = await api<{ id: string }>(await tokenOf(ben), 'GET', 'me')
  for (const { id } of [home, sprint]) await api(token, 'PUT', `notes/${id}/shares/${benId}`, { role: 'viewer' })
  await eventually(async () =>
    expect((await api<{ items: Note[] }>(token, 'GET', 'notes?q=Operations')).items).toHaveLength(1),
  )
  await page.goto(`/n/${home.id}`)
  await ben.page.goto(`/n/${home.id}`)
  ben.mayComplain(/status of 404/)

  await addsView(ann, 'Board', 'Sprint')
  await group(ann, 'Hushed').getByRole('link', { name: 'Layoffs' }).waitFor()
  await addsView(ann, 'Calendar', 'Sprint')
  await addsView(ann, 'Table of notes', 'Operations', true)
  await page.getByRole('rowheader', { name: 'Databases' }).waitFor()
  await clicks(ann, 'Filter and sort')
  await clicks(ann, 'Add a filter')
  await page.getByLabel('Property', { exact: true }).selectOption('Verification')
  await page.getByLabel('Value').selectOption('Review overdue')
  await clicks(ann, 'Apply')
  await clicks(ann, 'Save for everybody')
  await eventually(async () => expect(await bodyOf(home)).toContain('file.verification == "overdue"'))
  await eventually(async () => expect(await page.locator('tbody th a').allInnerTexts()).toEqual(['Failover']))
  expect(await bodyOf(home)).not.toMatch(/Hushed|Sprint|Operations/)
  await ann.expectAccessibleInLightAndDark('team-home')

  await group(ann, dayName(middle)).getByRole('button', { name: 'Move Search' }).press('ArrowRight')
  await page.locator(`[data-column="${addDays(middle, 1)}"] :focus`).waitFor()
  await page.keyboard.press('ArrowDown')
  await group(ann, dayName(addDays(middle, 8)))
    .getByRole('link')
    .dragTo(group(ann, dayName(addDays(middle, 3))))
  await eventually(async () => expect(await bodyOf(search)).toContain(`${addDays(middle, 3)}T09:30`))
  await group(ben, dayName(addDays(middle, 3)))
    .getByRole('link', { name: 'Search' })
    .waitFor()
  await group(ben, 'Doing').getByRole('link', { name: 'Search' }).waitFor()
  await ben.page.getByText('You cannot open the source of this view').waitFor()
  expect(await ben.page.getByRole('main').innerText()).not.toMatch(/Layoffs|Hushed|Failover|Operations/)
  expect(await ben.page.getByRole('button', { name: /^New in/ }).count()).toBe(0)

  await group(ann, 'Doing').getByRole('link', { name: 'Search' }).click()
  const beside = page.locator('[data-test=board-beside]')
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Search'))
  await ann.expectAccessibleInLightAndDark('card-beside')
  await beside.getByRole('link', { name: 'Layoffs' }).click()
  await page.waitForURL(`**/n/${secret.id}?*`)
  expect(await page.getByRole('treeitem', { name: 'Layoffs' }).count()).toBe(0)
  await page.goBack()
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Team'))
})

it('a template is no row but fills one, and a view says where a new note went', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { writes, bodyOf } = await writer(ann)
  const table = `${newTable('Late')}\n    filters: '!Owner.isEmpty()'`
  const views = [newBoard('Board', 'Status', ['Doing']), `${newTable('Doing')}\n    filters: Status == "Doing"`, table]
  const top = await writes('Bugs', views.map(fencedView).join('\n\n'))
  await writes('Bug', '---\nOwner: "{{name}}"\nDue: {{date+7d}}\n---\n', top, ['template'])
  await page.goto(`/n/${top.id}`)
  await clicks(ann, 'New in Doing, from a template')
  await page.getByRole('menuitem', { name: 'Bug' }).click()
  await page.locator('[data-test=board-beside]').getByRole('link', { name: 'Bug' }).waitFor()
  await ann.title.and(page.locator(':focus')).waitFor()
  await page.keyboard.type('Crash')
  await page.locator('[data-test=board-beside]').getByRole('link', { name: 'Crash' }).waitFor()
  const body = await bodyOf({ id: new URL(page.url()).pathname.slice(-36) })
  expect(body).toMatch(new RegExp(`Owner: "\\[@Ann.*\\)"\nDue: ${addDays(today(), 7)}\nStatus: Doing`))
  await clicks(ann, 'Close the card')

  await clicks(ann, 'New')
  await page.keyboard.type('Stray\n')
  await page.locator('[data-test=unseen]').getByRole('link', { name: 'Stray' }).waitFor()
  await clicks(ann, 'Rename “Doing”')
  await page.getByLabel('New name').fill('Active')
  await clicks(ann, 'Rename')
  await eventually(async () => expect(await bodyOf(top)).toContain('Status == "Active"'))
})

it('on a phone, a calendar is a list, and a card takes the screen', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  await ann.signsUpByAPI()
  const { page } = ann
  const { writes, bodyOf } = await writer(ann)
  const top = await writes('Events', fencedView(newCalendar('Calendar', 'Date')))
  const party = await writes('Party', `---\nDate: ${middle}\n---\n`, top)
  await page.goto(`/n/${top.id}`)
  await page.getByRole('button', { name: 'Move Party' }).tap()
  await page.getByRole('dialog').getByText('20', { exact: true }).tap()
  await eventually(async () => expect(await bodyOf(party)).toContain(addDays(middle, 5)))
  expect(await page.locator('[data-day]').count()).toBe(1)
  await ann.expectAccessibleInLightAndDark('calendar-phone')
  await page.locator('[data-day]').getByRole('link', { name: 'Party' }).tap()
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Party'))
  expect(await page.locator('[data-test=board-beside]').count()).toBe(0)
})

it('a colleague’s cursor, selection and new line leave alone what is being typed in a view', async () => {
  const [ann, ben] = [await signedUp('Ann'), await signedUp('Ben')]
  const { token, writes } = await writer(ann)
  const top = await writes('Calls', `${fencedView(newBoard('Board', 'Status', ['Doing']))}\n\nEnd`)
  const { id: benId } = await api<{ id: string }>(await tokenOf(ben), 'GET', 'me')
  await api(token, 'PUT', `notes/${top.id}/shares/${benId}`, { role: 'editor' })
  for (const { page } of [ann, ben]) await page.goto(`/n/${top.id}`)
  await ann.cursorAfter('End')
  await ben.page.locator('.nw-cursor').waitFor()
  await clicks(ben, 'New in Doing')
  await ben.page.keyboard.type('Call the ')
  await ann.page.keyboard.press('ControlOrMeta+Home')
  await ben.page.locator('.cm-line:has-text("End") .nw-cursor').waitFor({ state: 'detached' })
  await ann.page.keyboard.press('ControlOrMeta+a')
  await ben.page.locator('.nw-their-selection').first().waitFor()
  await ben.page.keyboard.type('new ')
  await ann.page.keyboard.press('ControlOrMeta+Home')
  await ann.types('Above')
  await ben.page.locator('.cm-line', { hasText: 'Above' }).waitFor()
  await ben.page.keyboard.type('customer\n')
  await group(ann, 'Doing').getByRole('link', { name: 'Call the new customer' }).waitFor()
})

it('a new column of a table writes no name of a restricted note’s property into the block', async () => {
  const ann = await signedUp('Ann')
  const { token, writes, bodyOf } = await writer(ann)
  const top = await writes('People', fencedView(newTable('All')))
  await writes('Cleo', '---\nTeam: Web\n---\n', top)
  const secret = await writes('Bob', '---\nSeverance: 3\n---\n', top)
  await api(token, 'PUT', `notes/${secret.id}/restricted`)
  await eventually(async () =>
    expect(JSON.stringify(await api(token, 'GET', `properties?parent=${top.id}`))).toMatch(/Severance.*Team/),
  )
  await ann.page.goto(`/n/${top.id}`)
  await ann.page.getByRole('columnheader', { name: 'Severance' }).waitFor()
  await clicks(ann, 'Add a column')
  await ann.page.keyboard.type('Start\n')
  await eventually(async () => expect(await bodyOf(top)).toMatch(/Team\s+- Start/))
  expect(await bodyOf(top)).not.toContain('Severance')
})
