import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { api } from './api'
import { picture } from './picture'
import { eventually, newAccount, type Person, sharedBrowser, stack } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const diagram = '```mermaid\nflowchart LR\n  Change --> Review --> Staging --> Production --> Support\n```'

async function tokenOf({ email, password }: { email: string; password: string }) {
  return (await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })).accessToken
}

async function upload(person: Person, token: string, noteId: string) {
  const { name, buffer } = await picture(person, 'curve.png')
  const id = crypto.randomUUID()
  await person.page.request.post(`./api/v1/notes/${noteId}/files`, {
    params: { id, name, size: buffer.length },
    headers: { Authorization: `Bearer ${token}` },
    data: buffer,
    failOnStatusCode: true,
  })
  return `![A curve](/files/${id}#640x240)`
}

async function expectPicture({ page }: Person) {
  const curve = page.getByRole('img', { name: 'A curve' })
  await eventually(async () => expect(await curve.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(640))
}

it('an administrator publishes a tree as a site, and visitors read and search it', async () => {
  const ann = await signedUp('Ann')
  const [token, ownerToken] = [await tokenOf(ann.account), await tokenOf(stack().owner)]
  const idOf = async (whose: string) => (await api<{ id: string }>(whose, 'GET', 'me')).id
  await api(ownerToken, 'PATCH', `users/${await idOf(token)}`, { admin: true })
  const write = (title: string, body: string, parent?: Note) =>
    api<Note>(token, 'POST', 'notes', { title, body, parentId: parent?.id })
  const top = await write(`Handbook of ${ann.account.name}`, 'Welcome.')
  const releases = await write('Releases', '', top)
  const body = `We release often.\n\n## Steps\n\n${diagram}\n\n## Figures\n\n${await upload(ann, token, releases.id)}`
  await ann.page.request.patch(`./api/v1/notes/${releases.id}`, {
    headers: { Authorization: `Bearer ${token}`, 'If-Match': `"${releases.version}"` },
    data: { body },
    failOnStatusCode: true,
  })
  const steps = [...'ABCDEFGHI'].map((name) => `${name}[Step number ${name}]`).join(' --> ')
  const rollback = await write('Rollback', `Pull the purple lever.\n\n~~~mermaid\ngraph LR\n${steps}\n~~~`, releases)
  await api(token, 'PUT', `notes/${top.id}/shares/${await idOf(ownerToken)}`, { role: 'editor' })

  const share = ann.page.getByRole('button', { name: 'Share', exact: true }).first()
  await ann.page.goto(`./n/${top.id}`)
  await share.click()
  await ann.page.getByRole('button', { name: 'Publish as a site' }).click()
  const name = await ann.page.getByLabel('Name of the site').inputValue()
  expect(name).toMatch(/^handbook-of-ann-/)
  await ann.expectAccessibleInLightAndDark('site-form')
  await ann.page.getByRole('button', { name: 'Publish', exact: true }).click()
  const address = (await ann.page.locator('[data-test=link] a').getAttribute('href'))!

  const plain = await at(newAccount('Plain'), { javaScriptEnabled: false })
  await plain.page.goto(address)
  await plain.page.locator('.site-children').getByRole('link', { name: 'Releases' }).click()
  await expectPicture(plain)
  await plain.screenshot('site-plain')

  const visitor = await at(newAccount('Visitor'))
  const { page } = visitor
  const tree = page.getByRole('navigation', { name: 'Pages' })
  await page.goto(plain.page.url())
  await page.getByRole('img', { name: /^Diagram/ }).waitFor()
  await expectPicture(visitor)
  const placeOfText = ({ page }: Person) => page.getByText('We release often.').boundingBox()
  expect(await placeOfText(visitor)).toEqual(await placeOfText(plain))
  expect(await page.locator('.diagram').evaluate((block) => block.scrollWidth - block.clientWidth)).toBe(0)
  expect(await tree.locator('[aria-current=page]').innerText()).toBe('Releases')
  await page.keyboard.press('Tab')
  expect(await page.locator(':focus').innerText()).toBe('Skip to the text')
  await page.keyboard.press('Enter')
  await visitor.expectAccessibleInLightAndDark('site')

  await page.route('**/links/pages', (route) => route.fulfill({ status: 503 }), { times: 1 })
  visitor.mayComplain(/status of 503/)
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.insertText('zeppelin')
  await page.getByRole('button', { name: 'Try again' }).press('Enter')
  await page.getByText('No page has these words.').waitFor()
  await page.getByRole('searchbox').fill('purple')
  await page.locator('mark', { hasText: 'purple' }).waitFor()
  await visitor.expectAccessibleInLightAndDark('site-search')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await page.waitForURL(/\/rollback-\w{22}#search=purple$/)

  await page.setViewportSize({ width: 360, height: 740 })
  await page.getByRole('img', { name: /^Diagram/ }).waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  await page.getByRole('link', { name: 'Previous Releases' }).click()
  await page.getByRole('img', { name: /^Diagram/ }).waitFor()
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
  await visitor.screenshot('site-phone')
  await page.getByRole('button', { name: 'Menu' }).click()
  await visitor.expectAccessibleInLightAndDark('site-drawer')
  await tree.getByRole('link', { name: 'Figures' }).click()
  await tree.waitFor({ state: 'hidden' })
  await page.waitForURL(/#figures$/)
  await page.emulateMedia({ media: 'print' })
  expect(await page.locator('body > :not(main):visible').count()).toBe(0)

  await api(ownerToken, 'POST', `notes/${top.id}/links`, { role: 'viewer', site: name })
  await ann.page.goto(`./n/${rollback.id}`)
  await share.click()
  await ann.page.getByRole('link', { name: `${address}rollback-` }).waitFor()
  await ann.page.goto(`./n/${top.id}`)
  await share.click()
  const takeOver = ann.page.getByRole('button', { name: 'Take over' })
  await takeOver.waitFor()
  await ann.screenshot('site-share')
  await takeOver.click()
  await takeOver.waitFor({ state: 'detached' })
  await ann.page.getByRole('button', { name: 'Unpublish' }).click()
  await ann.page.getByRole('dialog', { name: 'Unpublish' }).getByRole('button', { name: 'Unpublish' }).click()
  await ann.page.getByRole('button', { name: 'Publish as a site' }).waitFor()
  expect((await fetch(address)).status).toBe(404)
})

it('a deep page has a readable sidebar, names an empty link, and offers a file that is no picture', async () => {
  const token = await tokenOf(stack().owner)
  const write = (note: object) => api<Note>(token, 'POST', 'notes', note)
  const top = await write({ title: 'Depths' })
  let parentId = top.id
  for (let level = 2; level < 25; level++) parentId = (await write({ title: `Level ${level}`, parentId })).id
  const fileId = crypto.randomUUID()
  const { id } = await write({ title: 'Bottom', parentId, body: `[](/n/${top.id}) ![scan.heic](/files/${fileId})` })
  const { page } = await at(newAccount('Visitor'))
  await page.request.post(`./api/v1/notes/${id}/files`, {
    params: { id: fileId, name: 'scan.heic', size: 4 },
    headers: { Authorization: `Bearer ${token}` },
    data: Buffer.from('scan'),
    failOnStatusCode: true,
  })
  const { url } = await api<{ url: string }>(token, 'POST', `notes/${top.id}/links`, { role: 'viewer', below: true })
  await page.goto(`${url}?note=${id}`)
  await page.getByRole('article').getByRole('link', { name: 'Depths' }).waitFor()
  expect((await page.locator('[aria-current=page]').boundingBox())!.width).toBeGreaterThan(140)
  await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'scan.heic' }).click()])
  await api(token, 'DELETE', `notes/${top.id}`)
})

it('a page opens at a heading below a diagram, also by a released address, and at a hit of the search', async () => {
  const token = await tokenOf(stack().owner)
  const tall = `~~~mermaid\ngraph TD\n${[...'ABCDEFGHIJKL'].join(' --> ')}\n~~~`
  const filler = 'Some words.\n\n'.repeat(40)
  const body = [tall, '## Note', filler, '## ⚙️ Settings', filler, 'A purple lever.', filler].join('\n\n')
  const top = await api<Note>(token, 'POST', 'notes', { title: 'Places', body })
  const { url } = await api<{ url: string }>(token, 'POST', `notes/${top.id}/links`, { role: 'viewer', site: 'places' })
  const { page } = await at(newAccount('Visitor'))
  for (const [hash, text] of [
    ['note', 'Note'],
    ['%EF%B8%8F-settings', '⚙️ Settings'],
    ['search=PURPLE', 'A purple lever.'],
  ] as const) {
    await page.goto('about:blank')
    await page.goto(`${url}#${hash}`)
    await page.getByRole('img', { name: /^Diagram/ }).waitFor()
    const place = page.getByRole('article').getByText(text, { exact: true })
    const isShown = () => place.evaluate((one) => Math.abs(one.getBoundingClientRect().y / innerHeight - 0.4) < 0.5)
    await eventually(async () => expect(await isShown(), hash).toBe(true))
  }
  await api(token, 'DELETE', 'sites/places')
})

it('the app asks before an edit publishes withheld text, and the settings end a site', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const [token, ownerToken] = [await tokenOf(ann.account), await tokenOf(stack().owner)]
  const { id } = await api<{ id: string }>(token, 'GET', 'me')
  await api(ownerToken, 'PATCH', `users/${id}`, { admin: true })
  const top = await api<Note>(token, 'POST', 'notes', { title: 'Terms' })
  const body = '----\n\nPay: zebrafish\n\n---\n\nOpen.'
  const terms = await api<Note>(token, 'POST', 'notes', { title: 'Pay', body, parentId: top.id })
  const share = page.getByRole('button', { name: 'Share', exact: true }).first()
  await page.goto(`./n/${terms.id}`)
  await share.click()
  await page.getByRole('button', { name: 'Publish as a site' }).waitFor()
  await page.keyboard.press('Escape')

  // No event tells of this, so Share asks again when it opens.
  const { url } = await api<{ url: string }>(token, 'POST', `notes/${top.id}/links`, { role: 'viewer', site: 'terms' })
  await share.click()
  const address = await page.getByRole('link', { name: `${url}pay-` }).getAttribute('href')
  await page.keyboard.press('Escape')
  const published = async () => (await fetch(`${address}.md`)).text()

  await page.getByText('Pay: zebrafish').click()
  await page.keyboard.press('Home')
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'Delete']) await page.keyboard.press(key)
  const dialog = page.getByRole('dialog', { name: 'Show this text to visitors?' })
  await dialog.getByText('Pay zebrafish').waitFor()
  await ann.expectAccessibleInLightAndDark('withheld')
  await dialog.getByRole('button', { name: 'Cancel' }).click()
  await dialog.waitFor({ state: 'detached' })
  await page.getByText('Pay: zebrafish').waitFor()
  expect(await published()).not.toContain('zebrafish')
  await page.keyboard.press('Delete')
  await dialog.getByRole('button', { name: 'Edit and show it' }).click()
  await eventually(async () => expect(await published()).toContain('Pay zebrafish'))

  await page.goto('./settings/workspace/sites')
  await page.getByRole('button', { name: 'Unpublish terms' }).waitFor()
  await ann.expectAccessibleInLightAndDark('site-list')
  await page.getByRole('button', { name: 'Unpublish terms' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Unpublish' }).click()
  await page.getByRole('link', { name: url }).waitFor({ state: 'detached' })
  await page.getByText('The site is no longer published.').first().waitFor()
  expect((await fetch(url)).status).toBe(404)
})

it('asks before typing or a restored version publishes a section, also right after a colleague’s link', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const token = await tokenOf(ann.account)
  ann.mayComplain(/status of 409 .*\/(?:restore|changes)/)
  const section = '----\nPay: zebrafish\n---\nText'
  const note = await api<Note>(token, 'POST', 'notes', { title: 'Terms', body: `Old\n\n${section}` })
  const edit = { version: 1, key: 'first', change: [[5], section.length] }
  await api(token, 'POST', `notes/${note.id}/changes`, edit)
  const bodyNow = async () => (await api<Note>(token, 'GET', `notes/${note.id}`)).body
  await page.goto(`./n/${note.id}`)
  await page.getByText('Text', { exact: true }).click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.waitForLoadState('networkidle')
  await api(token, 'POST', `notes/${note.id}/links`, { role: 'viewer' })

  // The page does not know of the link, so the server refuses the edit. Undo ends that.
  await page.keyboard.type('X')
  const refusal = page.getByText('This is not saved, because visitors')
  await refusal.waitFor()
  await ann.expectAccessibleInLightAndDark('withheld-refused')
  await page.keyboard.press('ControlOrMeta+z')
  await page.getByText('Saved', { exact: true }).waitFor()
  expect(await bodyNow()).toBe(section)

  await page.getByRole('button', { name: 'Outline and history' }).click()
  await page.getByRole('tab', { name: 'History' }).click()
  await page.getByRole('tabpanel').getByRole('listitem').last().getByRole('button').click()
  await page.getByRole('button', { name: 'Restore this version' }).click()
  const question = page.getByRole('dialog', { name: 'Show withheld text to visitors?' })
  await question.waitFor()
  await ann.expectAccessibleInLightAndDark('withheld-restore')
  expect(await bodyNow()).toBe(section)
  await question.getByRole('button', { name: 'Edit and show it' }).click()
  await eventually(async () => expect(await bodyNow()).toBe(`Old\n\n${section}`))
})

it('"Accept all" ends when the person declines to show withheld text', async () => {
  const ann = await signedUp('Ann')
  const [{ page }, token] = [ann, await tokenOf(ann.account)]
  ann.mayComplain(/status of 409 .*\/accept/)
  const note = await api<Note>(token, 'POST', 'notes', { title: 'Terms', body: '---\nPay: zebrafish\n---\nText' })
  await api(token, 'POST', `notes/${note.id}/links`, { role: 'viewer' })
  for (const replacement of ['Hello\n', 'Welcome\n']) {
    await api(token, 'POST', `notes/${note.id}/threads`, { anchor: { version: 1, from: 0, to: 3 }, replacement })
  }
  await page.goto(`./n/${note.id}`)
  await page
    .getByRole('button', { name: /comments/i })
    .first()
    .click()
  await page.getByRole('button', { name: 'Accept all' }).click()
  await page.getByRole('dialog', { name: 'Show withheld text to visitors?' }).waitFor()
  await page.keyboard.press('Escape')
  await page.locator('button:enabled', { hasText: 'Accept all' }).waitFor()
  expect(await page.getByRole('dialog').count()).toBe(0)
})
