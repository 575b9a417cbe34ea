import { join } from 'node:path'
import type { Features, Input } from './input'
import { type Screen, type Sight, text, typedSearch } from './screen'
import { timed } from './time'

type In = Input & { screen: Screen }

const button = ({ page }: Screen, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()

/** Goes to an address without loading the app again, as a link in it does. */
async function goesTo(screen: Screen, path: string, ...sight: Sight): Promise<number> {
  const go = (to: string) =>
    screen.page.evaluate((address) => {
      dispatchEvent(new Event('pointerup'))
      history.pushState({}, '', address)
      dispatchEvent(new PopStateEvent('popstate', { state: {} }))
    }, to)
  return screen.after(() => go(path), ...sight)
}

const page =
  (path: (input: In, round: number) => string, ...sight: Sight) =>
  async (input: In, round: number) => {
    await input.screen.opens('./settings', 'main')
    return goesTo(input.screen, path(input, round), ...sight)
  }

/** Opens the note first. */
const inNote =
  (action: (screen: Screen) => Promise<number>) =>
  async ({ screen, note }: In) => {
    await screen.opens(`./n/${note}`, text)
    return action(screen)
  }

const exported = (format: 'Word' | 'HTML') =>
  inNote(({ person }) => timed(() => Promise.all([person.page.waitForEvent('download'), person.exports(format)])))

export const app: Features<In> = {
  'open a link': ({ screen, note }) => screen.opens(`./n/${note}`, text),
  'go to a note': page(({ note }) => `/n/${note}`, text),
  'list children': page(({ top }) => `/n/${top}`, '[data-test=note-scroll] li a'),
  'open Home': page(() => '/', '[data-test=home] li'),
  'list notes': page(() => '/recent', '[data-list-item]'),
  'list tasks': page(() => '/tasks?person=anybody', '[data-test=task]'),
  'open a table': page(({ table }) => `/n/${table}`, '.nw-view tbody a'),
  'open a board': page(({ board }) => `/n/${board}`, '[data-column] a'),
  'page of hits': page(({ queries }, round) => `/search?q=${queries[round]}`, 'main mark'),
  search: ({ screen, queries }, round) => typedSearch(screen, queries[round]!),
  'type a key': inNote(async (screen) => {
    await screen.person.cursorAfter('Begin')
    const wait = await screen.after(() => screen.page.keyboard.press('x'), text, 'Beginx')
    await screen.page.keyboard.press('Backspace')
    await screen.person.sees('Saved')
    return wait
  }),
  'switch to Read': inNote(async (screen) => {
    const wait = await screen.after(() => button(screen, 'Read').click(), '[data-test=note-scroll] .prose p')
    await button(screen, 'Write').click()
    return wait
  }),
  'list comments': inNote(async (screen) => {
    const wait = await screen.after(() => button(screen, /^Comments/).click(), '[data-test=thread]')
    await button(screen, /^Comments/).click()
    return wait
  }),
  'compare versions': inNote(async (screen) => {
    await screen.page.locator('[data-details]').click()
    await screen.page.getByRole('tab', { name: 'History' }).click()
    const version = screen.page.locator('[data-version] button').first()
    const wait = await screen.after(() => version.click(), '[data-test=version] .prose')
    await screen.page.locator('[data-details]').click()
    return wait
  }),
  'open Share': inNote((screen) => screen.after(() => button(screen, 'Share').click(), '[role=dialog] select')),
  'export as Word': exported('Word'),
  'export as HTML': exported('HTML'),
}

/** This adds many notes, so it comes last, and runs once. */
export const appOnce: Features<In> = {
  async import({ screen, folder }) {
    await screen.page.goto('./move')
    return timed(async () => {
      await screen.page.locator('input[webkitdirectory]').setInputFiles(join(folder, 'handbook'))
      await button(screen, 'Import').click({ timeout: 300_000 })
      await screen.page.locator('[data-test=made]').waitFor({ timeout: 300_000 })
    })
  },
}
