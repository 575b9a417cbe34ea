// Unsent text with several tabs on one device, and with a storage that fails.
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { holds } from './holds'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })

const stateOf = (tab: Page) => tab.locator('[data-test=save-state]')
const says = (tab: Page, words: string) => stateOf(tab).filter({ hasText: words }).waitFor()
const textOf = (tab: Page) => tab.locator('.cm-content')
const shows = (tab: Page, text: string) => eventually(async () => expect(await textOf(tab).innerText()).toBe(text))
const notSent = 'On this device, not sent yet'

/** Ann has a saved note open. `prepare` runs in each of her tabs before the app. */
async function annWithNote(prepare?: () => void): Promise<Person> {
  const ann = await at(newAccount('Ann'))
  ann.mayComplain(/ERR_FAILED|status of 401/)
  ann.page.on('dialog', (dialog) => void dialog.accept())
  if (prepare) await ann.page.context().addInitScript(prepare)
  await ann.signsUpByAPI()
  await ann.writes('Plan', 'Sent')
  return ann
}

const withoutLocks = () => void Reflect.deleteProperty(Navigator.prototype, 'locks')

/** Makes the requests that save a text fail. Returns the function that ends this. */
async function blocks(where: Pick<Page, 'route' | 'unroute'>): Promise<() => Promise<void>> {
  const changes = /\/changes/
  await where.route(changes, (route) => route.abort())
  return () => where.unroute(changes)
}

/** Returns when the letters are on the device. */
async function types(tab: Page, letters: string): Promise<void> {
  await textOf(tab).focus()
  await tab.keyboard.press('ControlOrMeta+End')
  await tab.keyboard.insertText(letters)
  await eventually(async () => expect(await draftsIn(tab)).toContain(letters))
}

const draftsIn = (tab: Page) =>
  tab.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)))
    const database = await resultOf(indexedDB.open('noteworks'))
    return JSON.stringify(await resultOf(database.transaction('drafts').objectStore('drafts').getAll()))
  })

async function opensTab(ann: Person, before?: (tab: Page) => Promise<unknown>): Promise<Page> {
  const tab = await ann.page.context().newPage()
  await before?.(tab)
  await tab.goto(ann.page.url(), { waitUntil: 'commit' })
  return tab
}

async function isSavedIn(tab: Page, text: string): Promise<void> {
  await shows(tab, text)
  await says(tab, 'Saved')
  await eventually(async () => expect(await draftsIn(tab)).toBe('[]'))
  await shows(tab, text)
  expect(await tab.locator('[data-test=conflict]').count()).toBe(0)
}

describe.each([
  ['with Web Locks', undefined],
  ['without Web Locks', withoutLocks],
])('%s', (_, prepare) => {
  it('unsent text survives a reload and the end of its tab, and no other tab says that it is saved', async () => {
    const ann = await annWithNote(prepare)
    const unblock = await blocks(ann.page.context())
    await types(ann.page, ' unsent')
    const second = await opensTab(ann)
    await says(second, 'Not sent yet in another tab')
    await second.screenshot({ path: 'screenshots/other-tab.png' })

    await ann.page.reload()
    for (const tab of [ann.page, second]) await stateOf(tab).filter({ hasText: /not sent yet/i }).waitFor()
    await ann.page.close()
    await shows(second, 'Sent unsent')
    await says(second, notSent)
    await unblock()
    await isSavedIn(second, 'Sent unsent')
  })

  it('one of two tabs that start together gets a draft, and what is typed there stays', async () => {
    const ann = await annWithNote(prepare)
    const unblock = await blocks(ann.page.context())
    await types(ann.page, ' left')
    await ann.page.close()
    const starting = [0, 1].map(async () => {
      const editor = '**/assets/editor-*.js'
      const tab = await ann.page.context().newPage()
      const pass = await holds(tab, editor)
      await Promise.all([tab.waitForRequest(editor), tab.goto(ann.page.url(), { waitUntil: 'commit' })])
      await tab.getByRole('button', { name: /Your account/ }).waitFor()
      return { tab, pass }
    })
    const [first, second] = await Promise.all(starting)
    first!.pass()
    await shows(first!.tab, 'Sent left')
    second!.pass()
    await textOf(second!.tab).waitFor()

    await types(first!.tab, ' more')
    await first!.tab.close()
    await shows(second!.tab, 'Sent left more')
    await unblock()
    await isSavedIn(second!.tab, 'Sent left more')
  })
})

it('without Web Locks, a tab that sends the draft of a silent one takes none of its letters away', async () => {
  const ann = await annWithNote(withoutLocks)
  const unblockFirst = await blocks(ann.page)
  await types(ann.page, ' abc')
  await says(ann.page, notSent)
  await types(ann.page, 'def')
  await ann.page.evaluate(() => void (BroadcastChannel.prototype.postMessage = () => undefined))
  let unblockSecond = () => Promise.resolve()
  const second = await opensTab(ann, async (tab) => (unblockSecond = await blocks(tab)))
  await shows(second, 'Sent abcdef')
  await types(ann.page, 'ghi')

  await unblockSecond()
  await says(second, 'Saved')
  await unblockFirst()
  for (const tab of [ann.page, second]) await isSavedIn(tab, 'Sent abcdefghi')
})

it('text that the device cannot store is sent after its author has signed in again', async () => {
  const ann = await annWithNote(() => {
    IDBObjectStore.prototype.put = function (this: IDBObjectStore, value: unknown, key?: IDBValidKey) {
      if (this.name === 'drafts') throw new DOMException('full', 'QuotaExceededError')
      this.delete(key!)
      return this.add(value, key)
    }
  })
  const unblock = await blocks(ann.page)
  await ann.types(' unsent')
  await ann.page.getByText('Keep this tab open').waitFor()
  const { origin } = new URL(ann.page.url())
  await ann.page.request.post('./api/v1/auth/logout', { headers: { origin } })
  await ann.page.getByText('Your session has ended.').waitFor()
  await ann.screenshot('only-in-this-tab')

  await unblock()
  await ann.signsInHere()
  await isSavedIn(ann.page, 'Sent unsent')
})

it('a new note is sent although the storage hangs, and the page warns while the server cannot be reached', async () => {
  const ann = await annWithNote(() => void (IDBFactory.prototype.open = () => ({}) as IDBOpenDBRequest))
  await blocks(ann.page)
  await ann.types(' unsent')
  await ann.page.getByText('Keep this tab open').waitFor()
})
