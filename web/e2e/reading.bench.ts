// Measures what searching and opening notes cost the server. Run it by `make bench-reading FOLDER=…`, with a folder
// of Markdown files. BEFORE names another checkout after `make ready`, which is measured in turns.
// DOCS=1 writes the table into the manual.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { cpuOf } from './cpu'
import { plainSearch } from './plainSearch'
import { startStack } from './stack'
import { summary } from './times'
import { eventually, sharedBrowser } from './world'

const { at } = sharedBrowser()
const rounds = 8
const manual = join(import.meta.dirname, '../../docs/reference/performance.md')
const table = ['| a member | requests | server CPU (ms) | waits |', '| --- | ---: | ---: | --- |']

/** It takes seconds, in which the CPU at rest varies by more than the search costs. */
const typedSearch = 'types a search'

const labelFor = (build: string, label: string) => (process.env.BEFORE ? `${label} (${build})` : label)

interface Note {
  id: string
  title: string
  body: string
}

function notesIn(folder: string): Note[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'))
  return paths.sort().map((path) => {
    const body = readFileSync(join(folder, path), 'utf8')
    return { id: crypto.randomUUID(), title: /^# (.{1,100})/m.exec(body)?.[1]?.trim() || basename(path, '.md'), body }
  })
}

/** Two to five words in a row of each note. */
const queriesFor = (notes: Note[]) =>
  notes.flatMap(({ body }, n) => new RegExp(` [a-z]{4,}(?: [a-z]+){${1 + (n % 4)}}`).exec(body)?.[0].trim() ?? [])

/** Starts a build with the notes below one parent, and signs its owner in. */
async function start(name: string, notes: Note[], checkout?: string) {
  const { stack, data, pid, stop } = await startStack({}, { checkout })
  onTestFinished(stop)
  const person = await at({ name, ...stack.owner }, { baseURL: stack.url })
  await person.signsIn()
  const headers = { 'content-type': 'application/json', authorization: '' }
  async function api<T>(path: string, body?: object): Promise<T> {
    const request = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) }
    const response = await fetch(`${stack.url}/api/v1/${path}`, request)
    if (!response.ok) throw new Error(await response.text())
    return (await response.json()) as T
  }
  headers.authorization = `Bearer ${(await api<{ accessToken: string }>('auth/login', stack.owner)).accessToken}`
  const { id: parentId } = await api<Note>('notes', { title: 'Handbook' })
  for (const note of notes) await api('notes', { ...note, parentId })
  await api('notes', { title: 'Indexedlast' })
  const search = (words: string) => api<{ items: Note[] }>(`notes?match=best&limit=8&q=${words}`)
  await eventually(async () => expect((await search('Indexedlast')).items).toHaveLength(1), 600_000)
  const build = { name, person, data, pid, search, requests: 0, atRest: 0 }
  person.page.on('request', (request) => (build.requests += Number(request.url().includes('/api/'))))
  return build
}

type Build = Awaited<ReturnType<typeof start>>

/** Waits until the page has made no request for a second. */
async function quiet(build: Build): Promise<void> {
  for (let seen = -1; seen < build.requests; await sleep(1_000)) seen = build.requests
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const began = performance.now()
  await action()
  return performance.now() - began
}

/** Sets the share of a core that the server uses while nobody does anything. */
async function measureRest(build: Build): Promise<void> {
  const cpu = cpuOf(build.pid)
  const time = await timed(() => sleep(10_000))
  build.atRest = (cpuOf(build.pid) - cpu) / time
}

/** The action returns how long the person waits. What the server needs at rest is taken off the CPU. */
async function measure(label: string, builds: Build[], action: (build: Build, round: number) => Promise<number>) {
  const results = builds.map((build) => ({ build, requests: 0, cpu: 0, waits: [] as number[] }))
  for (let round = 0; round < rounds; round++) {
    for (const result of results) {
      const { build } = result
      const [requests, cpu, began] = [build.requests, cpuOf(build.pid), performance.now()]
      result.waits.push(await action(build, round))
      await quiet(build)
      result.requests += (build.requests - requests) / rounds
      result.cpu += (cpuOf(build.pid) - cpu - build.atRest * (performance.now() - began)) / rounds
    }
  }
  for (const { build, requests, cpu, waits } of results) {
    const cost = label === typedSearch ? '–' : cpu.toFixed()
    table.push(`| ${labelFor(build.name, label)} | ${requests.toFixed()} | ${cost} | ${summary(waits)} |`)
  }
}

/** Measures single searches in turns, and PostgreSQL's own beside them. */
async function measureSearches(builds: Build[], queries: string[]): Promise<string> {
  const searches = [...builds.map(({ search }) => search), await plainSearch(builds[0]!.data)]
  const results = searches.map((search) => ({ search, waits: [] as number[] }))
  for (const words of queries) {
    for (const { search, waits } of results) waits.push(await timed(() => search(words)))
  }
  const ours = builds.map(({ name }, n) => `${labelFor(name, 'One search request')}: ${summary(results[n]!.waits)}.`)
  return [...ours, `PostgreSQL's plain full-text query: ${summary(results.at(-1)!.waits)}.`].join('\n')
}

/** Types 5 letters a second. Returns the time from the last one to its results. */
async function types({ person: { page } }: Build, words: string): Promise<number> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Search and commands' }).waitFor()
  const results = page.waitForResponse((response) => new URL(response.url()).searchParams.get('q') === words)
  for (const letter of words.slice(0, -1)) await Promise.all([page.keyboard.type(letter), sleep(200)])
  const wait = await timed(() => Promise.all([page.keyboard.type(words.at(-1)!), results]))
  await page.keyboard.press('Escape')
  return wait
}

it('measures searching and opening', { timeout: 1_800_000 }, async () => {
  const { FOLDER, BEFORE, DOCS } = process.env
  const notes = FOLDER ? notesIn(FOLDER) : []
  const queries = queriesFor(notes).slice(0, 100)
  expect(queries.length, 'the Markdown files with sentences in FOLDER').toBeGreaterThanOrEqual(rounds)
  const builds = [await start('now', notes), ...(BEFORE ? [await start('before', notes, BEFORE)] : [])]

  const searches = await measureSearches(builds, queries)
  await Promise.all(builds.map(measureRest))
  await measure(typedSearch, builds, (build, round) => types(build, queries[round]!))
  await measure('opens a link to a note', builds, ({ person }, round) =>
    timed(() => person.page.goto(`./n/${notes[round]!.id}`).then(() => person.body.waitFor())),
  )
  await measure('goes to the next note', builds, ({ person }, round) =>
    timed(async () => {
      const { id, title } = notes[round]!
      await person.page.locator(`a[href$="/n/${id}"]`).first().click()
      await eventually(async () => expect(await person.title.inputValue()).toBe(title))
    }),
  )
  const report = `With ${notes.length} notes:\n\n${table.join('\n')}\n\n${searches}\n`
  console.log(report)
  if (DOCS) writeFileSync(manual, readFileSync(manual, 'utf8').replace(/(?<=<!-- reading -->\n)[^<]*/, report))
})
