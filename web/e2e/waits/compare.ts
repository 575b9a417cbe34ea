// What people meet most often, in this build and in another one, in turns.
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { eventually, newAccount, type sharedBrowser } from '../world'
import { type Page, spread } from './handbook'
import { cpuOf, memoryOf } from './process'
import { Screen, text, typedSearch } from './screen'
import { inTurns, timed } from './time'
import { startWorkspace, type Workspace } from './workspace'

type At = ReturnType<typeof sharedBrowser>['at']
type Build = Workspace & { screen: Screen }

const [keys, typedSearches] = [60, 7]
const restSeconds = 60

async function start(at: At, pages: Page[], checkout?: string): Promise<Build> {
  const workspace = await startWorkspace(pages, { checkout })
  const screen = await Screen.of(await at({ name: 'Owner', ...workspace.owner }, { baseURL: workspace.url }))
  await screen.person.signsIn()
  await screen.page.evaluate(() => navigator.serviceWorker.ready)
  return { ...workspace, screen }
}

/** The owner opens a note, with a colleague who watches. Returns how to type in it. */
async function together(at: At, { api, url, pid, screen }: Build): Promise<() => Promise<number>> {
  const colleague = await at(newAccount('Ben'), { baseURL: url, serviceWorkers: 'block' })
  await colleague.signsUp()
  const { id } = await api('POST', 'notes', { title: 'Together', body: 'Some words' })
  await api('PUT', `notes/${id}/groups/everybody`, { role: 'editor' })
  const people = [screen.person, colleague]
  for (const { page } of people) await page.goto(`./n/${id}`)
  for (const { page } of people) await page.getByRole('img', { name: /^Here now/ }).waitFor()
  await screen.person.cursorAfter('words')
  return async () => {
    const cpu = cpuOf(pid)
    await screen.page.keyboard.type(' and so forth'.repeat(keys).slice(0, keys), { delay: 200 })
    await eventually(async () => expect(await colleague.text()).toBe(await screen.person.text()))
    return (cpuOf(pid) - cpu) / keys
  }
}

/** Returns what was measured, with a value for each checkout. */
export async function compare(at: At, pages: Page[], checkouts: (string | undefined)[]) {
  const builds: Build[] = []
  for (const checkout of checkouts) builds.push(await start(at, pages, checkout))
  const rows: Record<string, number[]> = {}
  const queries = spread(builds[0]!.queries, 100)
  const linked = spread(pages, 15)
  const opens = ({ screen }: Build, round: number) => screen.opens(`./n/${linked[round]!.id}`, text)

  await inTurns(builds, 3, ({ screen, top }) => screen.opens(`./n/${top}`, 'main')) // it fills the browser's caches
  rows['a link to a note, until its text is painted (ms)'] = await inTurns(builds, linked.length, opens)
  rows['the same link again (ms)'] = await inTurns(builds, linked.length, opens)
  const searches = ({ search }: Build, round: number) => timed(() => search(queries[round]!))
  rows['a search request (ms)'] = await inTurns(builds, queries.length, searches)
  const types = ({ screen }: Build, round: number) => typedSearch(screen, queries[round]!)
  const cpu = builds.map(({ pid }) => cpuOf(pid))
  rows['a typed search, from the last key to the hits (ms)'] = await inTurns(builds, typedSearches, types)
  rows['CPU meanwhile, for each (ms)'] = builds.map(({ pid }, n) => (cpuOf(pid) - cpu[n]!) / typedSearches)

  const typists = []
  for (const build of builds) typists.push(await together(at, build))
  rows['CPU for a key, with two browsers in a note (ms)'] = await inTurns(typists, 3, (type) => type())

  for (const page of builds[0]!.screen.page
    .context()
    .browser()!
    .contexts()
    .flatMap((one) => one.pages())) {
    await page.goto('about:blank')
  }
  await sleep(restSeconds * 1_000)
  const before = builds.map(({ pid }) => cpuOf(pid))
  await sleep(restSeconds * 1_000)
  rows['CPU at rest (ms a second)'] = builds.map(({ pid }, n) => (cpuOf(pid) - before[n]!) / restSeconds)
  rows['memory at rest (MB)'] = builds.map(({ pid }) => memoryOf(pid))
  return rows
}
