// Measures how long people wait. Run it by `make bench-waits FOLDER=…`, with a folder of Markdown files.
// BEFORE names another checkout after `make ready`. ONLY chooses rows, such as "app: search", and DOCS=1 writes the
// tables into the manual.
import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './command'
import { connect } from './mcp'
import { app, appOnce } from './waits/app'
import { assistant } from './waits/assistant'
import { goWaits } from './waits/cluster'
import { compare } from './waits/compare'
import { pagesIn, queriesFor, spread } from './waits/handbook'
import { type Features, type Input, startInput } from './waits/input'
import { rest } from './waits/rest'
import { Screen } from './waits/screen'
import { site } from './waits/site'
import { terminal, terminalOnce } from './waits/terminal'
import { inTurns } from './waits/time'
import { newAccount, sharedBrowser } from './world'

const { at } = sharedBrowser()
const { FOLDER, BEFORE, DOCS, ONLY = '' } = process.env
const timeout = 1_800_000
const isChosen = (name: string) => new RegExp(ONLY).test(name)

function handbook() {
  const pages = FOLDER ? pagesIn(FOLDER) : []
  expect(queriesFor(pages).length, 'the Markdown files with sentences in FOLDER').toBeGreaterThanOrEqual(20)
  return pages
}

const figure = (value: number) => value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 })

/** Prints a table whose first `labels` columns are text. The manual gets its first rows. */
function report(mark: string, title: string, labels: number, [head, ...rows]: string[][]): void {
  const rule = head!.map((_, n) => (n < labels ? '---' : '---:'))
  const textOf = (some: string[][]) =>
    `${title}\n\n${[head!, rule, ...some].map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`
  console.log(textOf(rows))
  if (!DOCS || (ONLY && ONLY !== mark)) return
  const [manual, place] = [join(root, 'docs/reference/performance.md'), new RegExp(`(?<=<!-- ${mark} -->\\n)[^<]*`)]
  writeFileSync(manual, readFileSync(manual, 'utf8').replace(place, textOf(rows.slice(0, 15))))
}

it.runIf(isChosen('compare'))('measures what people meet most often', { timeout }, async () => {
  const pages = spread(handbook(), 370)
  const rows = Object.entries(await compare(at, pages, BEFORE ? [undefined, BEFORE] : [undefined]))
  const cells = (values: number[]) => [...values.map(figure), ...(BEFORE ? [(values[0]! / values[1]!).toFixed(2)] : [])]
  const version = BEFORE ? [readFileSync(join(BEFORE, 'VERSION'), 'utf8').trim(), 'ratio'] : []
  const table = [['', 'now', ...version], ...rows.map(([name, values]) => [name, ...cells(values)])]
  report('compare', `With ${pages.length} notes of \`${basename(FOLDER!)}\`:`, 1, table)
})

async function withClients(input: Input) {
  const baseURL = input.url
  const screen = await Screen.of(await at({ name: 'Owner', ...input.owner }, { baseURL }))
  await screen.person.signsIn()
  await screen.page.evaluate(() => navigator.serviceWorker.ready)
  const visitor = await Screen.of(await at(newAccount('Visitor'), { baseURL }))
  await visitor.page.goto('./s/handbook/')
  return { ...input, screen, visitor, call: await connect(`${baseURL}/mcp`, input.token) }
}

it.runIf(ONLY !== 'compare')('measures each feature through each interface', { timeout }, async () => {
  const pages = handbook()
  const shorter = pages.toSorted((a, b) => a.body.length - b.body.length).slice(0, pages.length / 2)
  const inputs: Awaited<ReturnType<typeof withClients>>[] = []
  for (const some of [spread(shorter, 20), pages]) inputs.push(await withClients(await startInput(some)))
  const rows: { name: string; way: string; waits: number[] }[] = []
  async function measure(way: string, rounds: number, features: Features<(typeof inputs)[number]>) {
    for (const [name, feature] of Object.entries(features)) {
      if (!isChosen(`${way}: ${name}`)) continue
      for (const { settled } of inputs) await settled()
      const waits = await inTurns(inputs, rounds, feature).catch((err: unknown) => {
        expect.soft(String(err), `${way}: ${name}`).toBeUndefined()
        return [NaN, NaN]
      })
      rows.push({ name, way, waits })
      console.log(`${way}: ${name}: ${waits.map(figure).join(' and ')} ms`)
    }
  }
  await measure('site', 3, site) // first, because a tree in the trash loses its site
  await measure('REST', 5, rest)
  await measure('MCP', 5, assistant)
  await measure('terminal', 3, terminal)
  await measure('app', 3, app)
  await measure('terminal', 1, terminalOnce)
  await measure('app', 1, appOnce)
  for (const [way, pkg] of Object.entries({ operator: './operator/server', plugin: './operator/internal/plugin' })) {
    if (!isChosen(way)) continue
    for (const [name, waits] of Object.entries(await goWaits(pkg))) rows.push({ name, way, waits })
  }

  const sizes = inputs.map((one) => `${one.pages.length} notes of up to ${figure(one.body.length / 1_000)} kB`)
  report('waits', `Medians in ms, for ${sizes.join(', and for ')}:`, 2, [
    ['feature', 'interface', 'small', 'large', 'growth'],
    ...rows
      .toSorted((a, b) => b.waits[1]! - a.waits[1]!)
      .map(({ name, way, waits }) => [name, way, ...waits.map(figure), figure(waits[1]! / waits[0]!)]),
  ])
})
