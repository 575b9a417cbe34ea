// Opening a link to a note: what it asks the server, and that it misses nothing.
import type { Page, Route } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { eventually, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

/** A person, and the API for notes as from another device of theirs. */
async function member() {
  const ann = await signedUp('Ann')
  const { email, password } = ann.account
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const post = (path: string, body: object) => api<{ id: string }>(accessToken, 'POST', `notes${path}`, body)
  async function create(title: string, body = '', parentId?: string): Promise<string> {
    const { id } = await post('', { title, body, parentId })
    await ann.page.getByText(title, { exact: true }).first().waitFor()
    return id
  }
  return { ann, page: ann.page, post, create }
}

/** Keeps the live socket from starting. Returns the function that lets it start. */
async function holdsSocket(page: Page): Promise<() => void> {
  let start = () => {}
  const started = new Promise<void>((resolve) => (start = resolve))
  await page.routeWebSocket(/\/live$/, (socket) => {
    const server = started.then(() => socket.connectToServer())
    socket.onMessage(async (message) => (await server).send(message))
  })
  return start
}

it('a link takes at most 16 requests, none of them twice, and the next note at most 6', async () => {
  const { ann, page, create } = await member()
  const parent = await create('Handbook')
  const id = await create('Travel', '---\nstatus: draft\n---\nBy train', parent)
  await create('Meals', 'At noon', parent)
  await page.goto('about:blank')
  const requests: string[] = []
  page.on('request', (request) => request.url().includes('/api/') && requests.push(request.url()))

  await page.goto(`./n/${id}`, { waitUntil: 'networkidle' })
  await ann.body.waitFor()
  await create('Proof that the socket has started')
  expect(requests).toEqual([...new Set(requests)])
  expect(requests.length, requests.join('\n')).toBeLessThanOrEqual(16)
  expect(requests.join('\n')).not.toMatch(/properties|shares|revisions/)

  requests.length = 0
  await page.getByRole('treeitem', { name: 'Meals' }).click()
  await ann.body.getByText('At noon').waitFor()
  expect(requests.length, requests.join('\n')).toBeLessThanOrEqual(6)
})

it('a link to a note in a tree never shows the list, which stays beside a note that was chosen in it', async () => {
  const { ann, page, create } = await member()
  const id = await create('Travel', 'By train', await create('Handbook'))
  const list = page.getByRole('heading', { name: 'Recent' })
  const held = new Promise<Route>((resolve) => void page.route(`**/notes/${id}`, resolve, { times: 1 }))
  await page.goto(`./n/${id}`)
  await page.getByRole('treeitem', { name: 'Handbook' }).waitFor()
  expect(await list.count(), 'while the note loads').toBe(0)
  await (await held).continue()
  await ann.body.waitFor()
  expect(await list.count()).toBe(0)

  await page.getByRole('link', { name: 'Recent' }).click()
  await ann.opens('Travel')
  await page.reload()
  await ann.body.waitFor()
  expect(await list.count()).toBe(1)
  await page.getByRole('navigation', { name: 'Notes above' }).getByRole('link').click()
  await list.waitFor({ state: 'detached' })
  await page.goBack()
  await list.waitFor()

  await page.getByRole('treeitem', { name: 'Travel' }).click()
  await list.waitFor({ state: 'detached' })
  await page.reload()
  await ann.body.waitFor()
  expect(await list.count()).toBe(0)
})

it('signing in at a link makes no request twice', async () => {
  const { ann, create } = await member()
  const id = await create('Travel', 'By train')
  const { page, body } = await at(ann.account)
  const requests: string[] = []
  page.on('request', (request) => request.url().includes('/api/v1/notes') && requests.push(request.url()))
  await page.goto(`./n/${id}`)
  await page.getByLabel('E-mail').fill(ann.account.email)
  await page.getByLabel('Password', { exact: true }).fill(ann.account.password)
  await page.keyboard.press('Enter')
  await body.waitFor()
  await create('Proof that the socket has started')
  await page.getByText('Proof that the socket has started').first().waitFor()
  expect(requests.filter((url) => url.endsWith(id))).toHaveLength(1)
})

it('a note opens without the socket, and gets what has changed until the socket starts', async () => {
  const { ann, page, post, create } = await member()
  const id = await create('Travel', 'By train')
  const startSocket = await holdsSocket(page)
  await page.goto(`./n/${id}`, { waitUntil: 'networkidle' })
  await ann.body.getByText('By train').waitFor()

  await post(`/${id}/changes`, { version: 1, change: [8, [0, ' or bus']], key: crypto.randomUUID() })
  await post(`/${id}/threads`, { id: crypto.randomUUID(), body: 'Which class?' })
  await post('', { title: 'Meals' })
  startSocket()
  await ann.body.getByText('By train or bus').waitFor()
  await ann.row('Meals').waitFor()
  await page.locator('[data-comments]').click()
  await page.getByText('Which class?').waitFor()
})

it('one of 2,000 tasks opens at its place in Read', async () => {
  const { ann, page, create } = await member()
  const tasks = Array.from({ length: 2_000 }, (_, n) => `- [ ] Call customer ${n + 1} 📅 2031-03-${10 + (n % 20)}`)
  const id = await create('Calls', tasks.join('\n'))
  await create('Index', `[The task](/n/${id}#L1500)`)
  await ann.opens('Index')
  await page.getByRole('button', { name: 'Read', exact: true }).click()
  await page.locator('article a').click()
  const task = page.locator('article li').nth(1_499)
  await eventually(async () => expect(Math.abs((await task.boundingBox())!.y - 450)).toBeLessThan(100))
})
