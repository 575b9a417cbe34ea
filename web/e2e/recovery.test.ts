import { execFileSync } from 'node:child_process'
import { realpathSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startStack } from './stack'
import { eventually, type Person, sharedBrowser } from './world'

const { at } = sharedBrowser({ worker: false })
let own: Awaited<ReturnType<typeof startStack>>

beforeAll(async () => void (own = await startStack()))
afterAll(() => own.stop())

async function device(): Promise<Person> {
  const person = await at({ name: 'Ann', ...own.stack.owner }, { baseURL: own.stack.url })
  person.mayComplain(/net::ERR_|WebSocket connection|status of (409|50\d)/)
  await person.signsIn()
  return person
}

const shows = (person: Person, text: string) => eventually(async () => expect(await person.text()).toBe(text))
const notice = (person: Person) => person.page.locator('[data-test=recovery]')

/** Adds text at the end, and returns the version that this makes. */
async function appends(person: Person, text: string): Promise<number> {
  const { page } = person
  await person.body.click()
  await page.keyboard.press('Control+End')
  const saved = page.waitForResponse((response) => response.url().endsWith('/changes'))
  await page.keyboard.insertText(text)
  return ((await (await saved).json()) as { version: number }).version
}

it('an open and a sleeping tab keep the text that a recovered database has lost', { timeout: 300_000 }, async () => {
  const [open, sleeping] = [await device(), await device()]
  await open.writes('Flat', 'Rent: 9')
  await sleeping.opens('Flat')
  const database = realpathSync(join(own.data, 'postgres'))
  const backup = join(own.data, 'earlier')
  await own.restart(() => execFileSync('cp', ['-a', database, backup]))

  const lost = await appends(open, '00')
  await shows(sleeping, 'Rent: 900')
  await sleeping.page.context().setOffline(true)
  await own.restart(() => {
    rmSync(database, { recursive: true })
    execFileSync('cp', ['-a', backup, database])
  })

  await notice(open).getByRole('button', { name: 'Use the server’s text' }).click({ timeout: 60_000 })
  await shows(open, 'Rent: 9')
  expect(await appends(open, '53')).toBe(lost)

  await sleeping.page.context().setOffline(false)
  await notice(sleeping).waitFor()
  await sleeping.cursorAfter('900')
  await sleeping.page.keyboard.insertText(' is agreed')
  await sleeping.sees('Not accepted: copy it')
  await sleeping.screenshot('recovery')
  await sleeping.expectAccessible('after a recovery')

  sleeping.page.once('dialog', (dialog) => void dialog.accept())
  await sleeping.page.reload()
  await notice(sleeping).getByRole('button', { name: 'Keep as a new note' }).click()
  await shows(open, 'Rent: 953')
  await open.page.getByRole('link', { name: /Rent: 900 is agreed/ }).waitFor()
  await sleeping.page.getByRole('link', { name: /Rent: 953/ }).click()
  await appends(sleeping, '!')
  await shows(open, 'Rent: 953!')
})
