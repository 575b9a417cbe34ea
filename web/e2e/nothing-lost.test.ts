import type { Route } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { ask, tokenOf } from './command'
import { readingOf } from './reading'
import { eventually, type Person, sharedBrowser } from './world'

const { signedUp } = sharedBrowser()

const byTyping = (person: Person, title: string, body: string) => person.writes(title, body)

/** The history keeps this text for certain. Whether it keeps a typed one depends on when the app creates the note. */
async function byAPI(person: Person, title: string, body: string) {
  await ask('/api/v1/notes', await tokenOf(person), { title, body })
  await person.opens(title)
}

async function sharedNote(body: string, create = byTyping) {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  await create(ann, 'Together', body)
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens('Together')
  await ben.body.waitFor()
  return { ann, ben }
}

/**
 * Both type at the same time, and see each other's letters after every few keys. Otherwise a busy machine would fall
 * seconds behind, and the edits would be late.
 */
async function typeTogether(ann: Person, anns: string, ben: Person, bens: string): Promise<void> {
  const keys = 4
  for (let at = 0; at < Math.max(anns.length, bens.length); at += keys) {
    await Promise.all([
      ann.page.keyboard.type(anns.slice(at, at + keys), { delay: 30 }),
      ben.page.keyboard.type(bens.slice(at, at + keys), { delay: 35 }),
    ])
    await eventually(async () => expect(await ann.text()).toBe(await ben.text()))
  }
}

const changes = '**/api/v1/notes/*/changes*'

/** A person has no network. Chromium forgets that while it leaves a page, so the page sends nothing. */
async function leaves(person: Person) {
  await offline(person, true)
  await person.page.evaluate(() => void (window.fetch = () => Promise.reject(new TypeError('no network'))))
}

/** The person who left comes back when the server has dropped the edits since then. */
async function returnsTooLate(person: Person) {
  const { page } = person
  const address = page.url()
  page.once('dialog', (dialog) => void dialog.accept())
  await page.goto('about:blank')
  person.mayComplain(/status of 410/)
  await page.route(changes, (route) =>
    route.fulfill({ status: 410, contentType: 'application/problem+json', body: JSON.stringify({ status: 410, code: 'changes-gone' }) }),
  )
  await offline(person, false)
  await eventually(async () => void (await page.goto(address))) // the service worker learns of the network a moment later
  await page.locator('[data-test=save-state]').filter({ hasText: 'Saved' }).waitFor()
  await page.unrouteAll()
}

const offline = async (person: Person, yes: boolean) => {
  person.mayComplain(/ERR_INTERNET_DISCONNECTED|ERR_NETWORK|ERR_FAILED|WebSocket connection/) // ERR_FAILED: the service worker could not fetch it
  await person.page.context().setOffline(yes)
}

/** The drafts on a person's device, as JSON. */
const draftsOf = ({ page }: Person) =>
  page.evaluate(
    () =>
      new Promise<string>((resolve, reject) => {
        const opening = indexedDB.open('noteworks')
        opening.onerror = () => reject(opening.error!)
        opening.onsuccess = () => {
          const all = opening.result.transaction('drafts').objectStore('drafts').getAll()
          all.onsuccess = () => resolve(JSON.stringify(all.result))
        }
      }),
  )

describe('no text is lost', () => {
  it('when two people edit different sentences while one is offline: both edits count, nobody is asked', async () => {
    const { ann, ben } = await sharedNote('Step one. Step two.\nStep three.')
    await offline(ben, true)
    await ben.page.locator('[data-test=network-banner]').waitFor()
    await ben.cursorAfter('three')
    await ben.types(', by Ben')
    await ben.sees('On this device, not sent yet')
    await ann.cursorAfter('one')
    await ann.types(', by Ann')
    await ann.sees('Saved')
    await offline(ben, false)
    await ben.sees('Saved')
    const both = 'Step one, by Ann. Step two.\nStep three, by Ben.'
    await eventually(async () => expect(await ben.text()).toBe(both))
    await eventually(async () => expect(await ann.text()).toBe(both))
    expect(await ben.page.locator('[data-test=conflict]').count()).toBe(0)
  })

  it('when the first note is begun without a network: the editor is there already', async () => {
    const ann = await signedUp('Ann')
    await ann.page.waitForFunction(() => {
      const loaded = performance.getEntriesByType('resource').map(({ name }) => name)
      return ['editor', 'codemirror', 'markdown', 'media'].every((chunk) => loaded.join().includes(`/${chunk}-`))
    })
    await offline(ann, true)
    await ann.page.keyboard.press('n')
    await ann.body.click()
    await ann.types('On the train')
    await ann.sees('On this device, not sent yet')
    await offline(ann, false)
    await ann.sees('Saved')
  })

  it('when both change a figure while one is offline for a minute: the late one is a suggestion, and one click accepts it', { timeout: 180_000 }, async () => {
    const { ann, ben } = await sharedNote('Price: 100 EUR\n\nValid in May\n\nAsk Ann')
    await ann.page.clock.install()
    await ann.page.reload() // so that all timers of the page use that clock
    await ann.page.getByRole('img', { name: /^Here now/ }).waitFor()
    const retypes = async (person: Person, words: string, by: string) => {
      await person.cursorAfter(words)
      for (let left = words.length; left > 0; left--) await person.page.keyboard.press('Backspace')
      await person.types(by)
    }
    await offline(ann, true)
    await retypes(ann, '100', '150')
    await ann.sees('On this device, not sent yet')
    await retypes(ben, '100', '120')
    await retypes(ben, 'May', 'June')
    await ben.sees('Saved')
    await ann.cursorAfter('Ask Ann')
    const more = ' on any day of the week'
    for (const letter of more) {
      await ann.page.keyboard.type(letter)
      await ann.page.clock.runFor(Math.ceil(60_000 / more.length))
    }
    await offline(ann, false)

    const merged = `Price: 120 EUR\n\nValid in June\n\nAsk Ann${more}`
    const notice = ann.page.locator('[data-test=conflict]')
    await notice.getByText(`1 of your changes conflicts with ${ben.account.name}’s.`).waitFor()
    for (const person of [ann, ben]) await eventually(async () => expect(await person.text()).toBe(merged))
    await notice.getByRole('button', { name: 'Show' }).click()
    await ann.page.locator('[data-test=thread][aria-current]').waitFor()
    await ann.expectAccessibleInLightAndDark('conflict')
    await notice.getByRole('button', { name: 'Use mine' }).click()
    for (const person of [ann, ben]) await eventually(async () => expect(await person.text()).toBe(merged.replace('120', '150')))
    await notice.waitFor({ state: 'detached' })
  })

  it('when a draft comes after the server has dropped the edits since then: it is merged all the same', async () => {
    const { ann, ben } = await sharedNote('Step one.\nStep two.\nStep three.', byAPI)
    await leaves(ben)
    await ben.cursorAfter('two')
    await ben.types(' as Ben has it')
    await ben.sees('On this device, not sent yet')
    await ann.cursorAfter('one')
    await ann.types(' as Ann has it')
    await ann.sees('Saved')
    await returnsTooLate(ben)
    const both = 'Step one as Ann has it.\nStep two as Ben has it.\nStep three.'
    for (const person of [ann, ben]) await eventually(async () => expect(await person.text()).toBe(both))
  })

  it('when both write into one sentence at once: every letter stays, in order, and each sees the other', async () => {
    const { ann, ben } = await sharedNote('Before THE SENTENCE after.')
    await Promise.all([ann, ben].map(({ page }) => page.getByRole('img', { name: /^Here now/ }).waitFor()))
    const letters = 'the quick brown fox jumps over a lazy dog '.repeat(3)
    const digits = '3141592653589793238462643383279502884197'.repeat(3)
    await ann.cursorAfter('THE')
    await ben.cursorAfter('SENT')
    await Promise.all([
      typeTogether(ann, letters, ben, digits),
      ann.page.locator('.nw-cursor-name', { hasText: ben.account.name }).waitFor(),
      ben.page.locator('.nw-cursor-name', { hasText: ann.account.name }).waitFor(),
    ])
    await Promise.all([ann.sees('Saved'), ben.sees('Saved')])
    const want = `Before THE${letters} SENT${digits}ENCE after.`
    await eventually(async () => expect(await ann.text()).toBe(want))
    await eventually(async () => expect(await ben.text()).toBe(want))
    // A screen reader hears who, not what.
    expect(await ann.page.locator('.sr-only[aria-live=polite]').allTextContents()).toContain(`${ben.account.name} changed this note`)

    // Both at the same place, where their letters mix.
    for (const person of [ann, ben]) await person.cursorAfter('ENCE')
    await typeTogether(ann, 'abcdefgh'.repeat(8), ben, '12345678'.repeat(8))
    await Promise.all([ann.sees('Saved'), ben.sees('Saved')])
    await eventually(async () => expect(await ann.text()).toBe(await ben.text()))
    const mixed = (await ann.text()).split('ENCE')[1]!
    expect(mixed.replace(/\d/g, '')).toBe(`${'abcdefgh'.repeat(8)} after.`)
    expect(mixed.replace(/\D/g, '')).toBe('12345678'.repeat(8))

    // A page that opens the note now sees what the server has.
    const reader = await ann.page.context().newPage()
    await reader.goto(ann.page.url())
    const stored = await reader.locator('.cm-line').evaluate((line) => {
      line.querySelectorAll('.nw-cursor').forEach((cursor) => cursor.remove())
      return line.textContent
    })
    expect(stored).toBe(await ann.text())
  }, 240_000)

  it('when one reads: the text and the cursors of the others move', async () => {
    const { ann, ben } = await sharedNote('one\ntwo\nthree')
    await Promise.all([ann, ben].map(({ page }) => page.getByRole('img', { name: /^Here now/ }).waitFor()))
    for (const line of ['two', 'three']) {
      await ben.cursorAfter(line)
      await ann.page.locator('.cm-line', { hasText: line }).locator('.nw-cursor').waitFor()
    }
    await ann.expectAccessibleInLightAndDark('others-cursor')
    await ann.page.getByRole('button', { name: 'Read', exact: true }).click()
    await ben.types(' and four')
    await ann.page.getByRole('article').getByText('three and four').waitFor()
    await ann.page.getByRole('button', { name: 'Write', exact: true }).click()
    await ben.types('!')
    await ann.page.locator('.nw-cursor').waitFor()
    await ben.page.close()
    await ann.page.locator('.nw-cursor').waitFor({ state: 'detached' })
  })

  it('when the answer to a save is late: the stale edit is merged', async () => {
    const { ann, ben } = await sharedNote('Step one.\nStep two.')
    let late: (() => void) | undefined
    const held = new Promise<void>((go) => (late = go))
    const hold = async (route: Route) => {
      await held
      await route.continue()
    }
    await ben.page.route(changes, hold)
    await ben.cursorAfter('two')
    await ben.types(' by Ben')
    await ben.sees('Saving…')
    await ann.cursorAfter('one')
    await ann.types(' by Ann')
    await ann.sees('Saved')
    late!()
    await eventually(async () => expect(await ben.text()).toBe('Step one by Ann.\nStep two by Ben.'))
    await eventually(async () => expect(await ann.text()).toBe('Step one by Ann.\nStep two by Ben.'))
    await ben.page.unroute(changes, hold)
  })

  it('when the page goes away while offline: the draft waits on the device and is sent next time', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Kept', 'Sent words.')
    await offline(ann, true)
    await ann.cursorAfter('Sent words.')
    await ann.types(' Unsent words.')
    await ann.sees('On this device, not sent yet')
    await eventually(async () => expect(await draftsOf(ann)).toContain('Unsent words.')) // the last letters are written a moment later
    ann.page.on('dialog', (dialog) => void dialog.accept())
    const second = await ann.page.context().newPage()
    await ann.page.close({ runBeforeUnload: false })
    await ann.page.context().setOffline(false)
    // The service worker learns of the network a moment later.
    await eventually(async () => void (await second.goto('/recent')))
    await second.locator('[data-list-item]').filter({ hasText: 'Kept' }).click()
    await eventually(async () => expect(await second.locator('.cm-content').innerText()).toContain('Sent words. Unsent words.'))
    await second.locator('[data-test=save-state]').filter({ hasText: 'Saved' }).waitFor()
    await second.getByText('not sent yet').waitFor({ state: 'detached' })
  })

  it('when the page is loaded again without a network: it opens with what one has read, and goes on by itself', async () => {
    const ann = await signedUp('Ann')
    await ann.page.evaluate(() => navigator.serviceWorker.ready)
    await ann.writes('Timetable', 'Trains.')
    await ann.writes('Tunnel', 'Before.')
    await eventually(async () => expect(await readingOf(ann)).toMatch(/Trains[^]*Before|Before[^]*Trains/))
    await offline(ann, true)
    await ann.cursorAfter('Before.')
    await ann.types(' Inside.')
    await ann.sees('On this device, not sent yet')
    ann.page.once('dialog', (dialog) => void dialog.accept())
    await ann.page.reload()
    await ann.page.getByText('You are offline.').waitFor()
    await eventually(async () => expect(await ann.text()).toBe('Before. Inside.'))
    await ann.page.getByRole('treeitem', { name: 'Timetable' }).waitFor()
    await ann.row('Timetable').click()
    await eventually(async () => expect(await ann.text()).toBe('Trains.'))
    await offline(ann, false)
    await ann.row('Tunnel').click()
    await ann.sees('Saved')
    expect(await ann.text()).toBe('Before. Inside.')

    ann.mayComplain(/status of 401 .*live\/poll/) // without a network, the app may have begun to poll, which ends with the session
    await ann.page.getByRole('button', { name: /Your account/ }).click()
    await ann.page.getByRole('menuitem', { name: 'Sign out' }).click()
    await ann.page.getByText('You are signed out.').waitFor()
    await eventually(async () => expect(await readingOf(ann)).toBe('[]'))
  })

  it('when a note is written offline: it is created once the network is back', async () => {
    const ann = await signedUp('Ann')
    await ann.page.getByText('No notes yet.').waitFor()
    await ann.page.getByRole('button', { name: 'New note' }).first().click()
    await ann.body.waitFor()
    await offline(ann, true)
    await ann.title.fill('From the train')
    await ann.body.click()
    await ann.types('Written in a tunnel.')
    await ann.sees('On this device, not sent yet')
    await offline(ann, false)
    await ann.sees('Saved')
    await ann.row('From the train').waitFor()
    await ann.page.waitForURL(/\/n\/[0-9a-f]{8}-/)
  })

  it('when one may only read meanwhile: it says who decided that, and the text stays', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    await ann.writes('Minutes', 'Agreed.')
    await ann.shares(ben.account, 'can edit')
    await ben.opens('Minutes')
    await offline(ben, true)
    await ben.cursorAfter('Agreed.')
    await ben.types(' Or not.')
    await ben.sees('On this device, not sent yet')
    await ann.page.getByLabel(`Permission of ${ben.account.name}`).selectOption({ label: 'can view' })
    await eventually(async () => expect(await ann.page.getByLabel(`Permission of ${ben.account.name}`).inputValue()).toBe('viewer'))
    ben.mayComplain(/status of 403/)
    await offline(ben, false)
    await ben.page.getByText(`${ann.account.name} no longer lets you change this note.`).waitFor()
    await ben.expectAccessibleInLightAndDark('read-only-now')
    await ben.page.getByRole('button', { name: 'Keep as a new note' }).click()
    await eventually(async () => expect(await ben.text()).toBe('Agreed. Or not.'))
  })

  it('when the server refuses it: the text stays, with a way out', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Refused', 'Words.')
    ann.mayComplain(/status of 422/)
    await ann.page.route(changes, (route) =>
      route.fulfill({
        status: 422,
        contentType: 'application/problem+json',
        body: JSON.stringify({ type: 'about:blank', title: 'no', status: 422, code: 'refused', detail: 'Not like this.', traceId: 'abc123' }),
      }),
    )
    await ann.cursorAfter('Words.')
    await ann.types(' More.')
    await ann.sees('Not accepted: copy it')
    await ann.page.getByText('Not like this.').waitFor()
    await ann.page.getByText('Trace id for your administrator: abc123').waitFor()
    await ann.expectAccessibleInLightAndDark('refused')
    await ann.page.getByRole('button', { name: 'Keep as a new note' }).click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe('Refused (my version)'))
    await eventually(async () => expect(await ann.text()).toBe('Words. More.'))
  })
})
