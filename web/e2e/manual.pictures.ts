// Writes the manual's pictures of the app into docs/pictures: `make pictures-app`. The app's own tests do not run it.
import { resolve } from 'node:path'
import type { Locator } from 'playwright-core'
import { it } from 'vitest'
import { api } from './api'
import { type Account, type Person, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })

const release = `We ship on **Thursday at 9:00**, before the newsletter goes out. Nothing about this launch should be loud.

## What has to be true

- [x] Pricing page reads well on a phone
- [x] Status page has a *scheduled* entry
- [ ] Support macros are translated into

## Contacts

| Team | Covers | Until |
| --- | --- | ---: |
| Billing | Invoices and refunds | 14:00 |
| Sign-up | Mail and passwords | 18:00 |

> [!tip]
> If the error rate moves at all, we go back first and talk second.
`

async function joins(name: string) {
  const account: Account = { name, email: `${name.toLowerCase()}@example.org`, password: `quiet ${name} writes a lot` }
  const { user, accessToken } = await api<{ user: { id: string }; accessToken: string }>('', 'POST', 'auth/register', account)
  return { account, id: user.id, token: accessToken }
}

/** Fills the workspace, and returns the people and the path of the note that the pictures show. */
async function seed() {
  const [ann, ben, cleo] = [await joins('Ann'), await joins('Ben'), await joins('Cleo')]
  const write = async (title: string, body: string, more = {}) => (await api<{ id: string }>(ann.token, 'POST', 'notes', { title, body, ...more })).id
  const space = async (title: string, role: string) => {
    const id = await write(title, '')
    await api(ann.token, 'PUT', `notes/${id}/groups/everybody`, { role })
    return id
  }
  const [handbook, product] = [await space('Handbook', 'commenter'), await space('Product', 'viewer')]
  await write('Your first week', 'Ask your team lead for a laptop, and read the vacation policy.', { parentId: handbook })
  await write('Time off', 'Everybody has 30 vacation days a year. Book them two weeks ahead.', { parentId: handbook })
  await write('Roadmap', 'No launches in August, when the team is on vacation.', { parentId: product, tags: ['product'] })
  const parentId = await write('Launches', '', { parentId: product })
  const id = await write('The quiet release', release, { parentId, tags: ['launch', 'product'] })
  await write('Reading list', '')
  await api(ann.token, 'PUT', `notes/${id}/shares/${ben.id}`, { role: 'editor' })
  await api(ann.token, 'PUT', `notes/${id}/shares/${cleo.id}`, { role: 'commenter' })
  return { ann, ben, cleo, id }
}

/** Writes two notes with tasks for a person. Their dates are relative to today. */
async function assignTasks({ account, id, token }: Awaited<ReturnType<typeof joins>>) {
  const task = (text: string) => `- [ ] ${text} [@${account.name}](/people/${id})`
  const due = (days: number) => ` 📅 ${new Date(Date.now() + days * 86_400_000).toLocaleDateString('sv')}`
  const notes = {
    'Weekly meeting': ['## Sales', task('Send the offer') + due(-1), task('Call the printer') + due(0)],
    'Team day': ['## Before', task('Book the room') + due(6), task('Collect topics')],
  }
  for (const [title, lines] of Object.entries(notes)) {
    await api(token, 'POST', 'notes', { title, body: lines.join('\n') })
  }
}

const anchor = (words: string) => ({ version: 1, from: release.indexOf(words), to: release.indexOf(words) + words.length })

async function save(name: string, { page }: Person, part?: Locator) {
  await page.mouse.move(0, 0)
  await (part ?? page).screenshot({ path: resolve(import.meta.dirname, `../../docs/pictures/${name}.png`), animations: 'disabled' })
}

it('takes the pictures of the manual', async () => {
  const team = await seed()
  const viewport = { width: 1280, height: 800 }
  const [ann, ben] = [await at(team.ann.account, { viewport }), await at(team.ben.account, { viewport })]
  for (const person of [ann, ben]) {
    await person.signsIn()
    await person.page.goto(`./n/${team.id}`)
    await person.body.waitFor()
  }
  const { page } = ann
  await page.getByRole('treeitem', { name: 'The quiet release' }).last().click() // a note of a tree has no list beside it
  await ann.row('Roadmap').waitFor({ state: 'hidden' })

  await page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await page.locator('[data-test=share]').filter({ hasText: 'Cleo' }).waitFor()
  await save('sharing', ann, page.getByRole('dialog'))
  await ann.closesDialog()

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search and commands' }).fill('how do I book vacation days')
  await page.getByRole('option', { name: /Time off/ }).locator('mark').first().waitFor()
  await save('search', ann, page.getByRole('dialog'))
  await ann.closesDialog()

  await ann.cursorAfter('be loud.')
  await ben.cursorAfter('translated into')
  await ben.types(' Germ')
  await ann.body.getByText('Germ').waitFor()
  await page.locator('.nw-cursor').waitFor()
  await save('app', ann)

  await ben.types('an')
  await ben.sees('Saved')
  await ben.page.goto('about:blank')
  const threads = `notes/${team.id}/threads`
  const { id } = await api<{ id: string }>(team.cleo.token, 'POST', threads, { body: 'Does support know the time?', anchor: anchor('Thursday at 9:00') })
  await api(team.ben.token, 'POST', `${threads}/${id}/comments`, { body: 'Yes, I told them today.' })
  await api(team.cleo.token, 'POST', threads, { replacement: 'tablet', anchor: anchor('phone') })
  await page.setViewportSize({ width: 1280, height: 680 })
  await page.getByRole('button', { name: 'Outline, history and access' }).click()
  await page.getByRole('tab', { name: 'Comments' }).click()
  await page.locator('.nw-suggested ins').waitFor()
  await page.getByText('Yes, I told them today.').waitFor()
  await save('comments', ann)

  await assignTasks(team.ann)
  await page.getByRole('link', { name: 'Tasks', exact: true }).click()
  await page.getByRole('checkbox', { name: 'Collect topics' }).waitFor()
  await save('tasks', ann)
})
