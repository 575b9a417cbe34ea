// Writes the manual's pictures of the app into docs/pictures: `make pictures-app`. They show what `--demo` writes.
import { resolve } from 'node:path'
import type { Locator } from 'playwright-core'
import { it } from 'vitest'
import type { NoteList } from '@/api/gen/note'
import type { Link } from '@/api/gen/user'
import { api } from './api'
import { type Account, newAccount, type Person, sharedBrowser, stack } from './world'

// Push takes the whole Chromium. Its headless shell spaces letters unevenly.
const { at } = sharedBrowser({ push: true, worker: false })
const viewport = { width: 1280, height: 800 }

async function save(name: string, { page }: Person, part?: Locator) {
  await page.mouse.move(0, 0)
  const path = resolve(import.meta.dirname, `../../docs/pictures/${name}.png`)
  const scale = part ? 'css' : 'device' // the manual would show a dialog at twice its size
  await (part ?? page).screenshot({ path, scale, animations: 'disabled' })
}

async function signedIn(account: Account) {
  const person = await at(account, { viewport, deviceScaleFactor: 2 })
  await person.signsIn()
  return person
}

it('takes the pictures of the manual', async () => {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', stack().owner)
  const { items } = await api<NoteList>(accessToken, 'GET', 'notes')
  const meeting = items.find(({ title }) => title === 'Weekly meeting')!.id
  const colleague = { name: 'Ben', email: 'ben@example.org', password: 'quiet Ben writes a lot' }
  const { user } = await api<{ user: { id: string } }>('', 'POST', 'auth/register', colleague)
  await api(accessToken, 'PUT', `notes/${meeting}/shares/${user.id}`, { role: 'editor' })
  const [ann, ben] = [await signedIn({ name: 'Ann', ...stack().owner }), await signedIn(colleague)]
  for (const person of [ann, ben]) {
    await person.page.goto('about:blank') // the app starts at this note, and a reload would keep the list
    await person.page.goto(`./n/${meeting}`)
    await person.body.waitFor()
  }
  const { page } = ann
  const opens = (name: string) => page.getByRole('treeitem', { name, exact: true }).last().click()
  await page.getByRole('treeitem', { name: 'Handbook' }).locator('[data-test=toggle]').click()

  await page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await page.locator('[data-test=share]').filter({ hasText: 'Ben' }).waitFor()
  await save('sharing', ann, page.getByRole('dialog'))
  await ann.closesDialog()

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search and commands' }).fill('how do I book vacation days')
  await page.getByRole('option', { name: /Time off/ }).locator('mark').first().waitFor()
  await save('search', ann, page.getByRole('dialog'))
  await ann.closesDialog()

  await ann.cursorAfter('Before the launch')
  await ben.cursorAfter('On call')
  await ben.types(' this week')
  await ann.body.getByText('this week').waitFor()
  await page.locator('.nw-cursor').waitFor()
  await save('app', ann)

  await ben.sees('Saved')
  await ben.page.goto('about:blank')
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.getByRole('button', { name: 'Outline and history' }).click()
  await page.getByRole('tab', { name: 'Comments' }).click()
  await page.getByText('Yes, I told them.').waitFor()
  await save('comments', ann)

  await page.getByRole('complementary').getByRole('button', { name: 'Close' }).click()
  await opens('🧭 Roadmap')
  await page.getByRole('group', { name: 'Done' }).getByRole('link', { name: 'Status page' }).waitFor()
  await save('board', ann)

  await page.getByRole('link', { name: 'Tasks', exact: true }).click()
  await page.getByRole('checkbox', { name: 'Write the release notes' }).waitFor()
  await save('tasks', ann)
})

it('takes the picture of a site', async () => {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', stack().owner)
  const { items } = await api<NoteList>(accessToken, 'GET', 'notes')
  const handbook = items.find(({ title }) => title === '📘 Handbook')!.id
  const { site } = await api<Link>(accessToken, 'POST', `notes/${handbook}/links`, { role: 'viewer', site: 'handbook' })
  const visitor = await at(newAccount('Visitor'), { viewport: { width: 1280, height: 680 }, deviceScaleFactor: 2 })
  const { page } = visitor
  await page.goto(site!.url)
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'How we release' }).click()
  await page.getByRole('img', { name: /^Diagram/ }).waitFor()
  await save('site', visitor)
})
