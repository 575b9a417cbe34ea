// Measures the time and memory of an import. Run it by `make bench-import`, with NOTES=1000 for fewer
// notes, and FILES=2000 to give so many of them a file of 1 MB. Playwright listens to all requests, so the
// browser may hold files here that it otherwise frees.
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { createWriteStream } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { promisify } from 'node:util'
import { TextReader, Uint8ArrayReader, ZipWriter } from '@zip.js/zip.js'
import type { Page } from 'playwright-core'
import { it, onTestFinished } from 'vitest'
import { command, saved, tokenOf, webClip } from './command'
import { sharedBrowser } from './world'

const { signedUp } = sharedBrowser()

const notes = Number(process.env.NOTES || 10_000)
const files = Number(process.env.FILES || 0)
const words = 'Some words with a **bold** one, `code` and a [link](https://example.org), then more of them.\n\n'

async function writeArchive(path: string): Promise<void> {
  const zip = new ZipWriter(Writable.toWeb(createWriteStream(path)))
  for (let note = 0; note < notes; note++) {
    const file = note < files ? `![[${note}.bin]]` : ''
    await zip.add(`Notes/Part ${note % 20}/Note ${note}.md`, new TextReader(`# Note ${note}\n\nAfter [[Note ${(note * 7) % notes}]].\n\n${words.repeat(1 + (note % 40))}${file}`))
    if (file) await zip.add(`Notes/Files/${note}.bin`, new Uint8ArrayReader(new Uint8Array(randomBytes(1e6))), { level: 0 })
  }
  await zip.close()
}

/** Returns a function that measures the page's heap and all processes of its browser, in MB. */
async function memoryOf(page: Page): Promise<() => Promise<[heap: number, processes: number]>> {
  const [tab, browser] = [await page.context().newCDPSession(page), await page.context().browser()!.newBrowserCDPSession()]
  return async () => {
    const [{ usedSize }, { processInfo }] = await Promise.all([tab.send('Runtime.getHeapUsage'), browser.send('SystemInfo.getProcessInfo')])
    const { stdout } = await promisify(execFile)('ps', ['-o', 'rss=', '-p', processInfo.map(({ id }) => id).join()])
    return [Math.round(usedSize / 1e6), Math.round(stdout.split('\n').reduce((sum, kiB) => sum + Number(kiB) * 1024, 0) / 1e6)]
  }
}

async function secondsOf(work: () => Promise<unknown>): Promise<string> {
  const start = performance.now()
  await work()
  return `${((performance.now() - start) / 1000).toFixed(1)} s`
}

it.each([200, 1_400])('measures the preview of a web clip of %i kB', { timeout: 900_000 }, async (kilobytes) => {
  const ann = await signedUp('Ann')
  const [token, file] = [await tokenOf(ann), await saved('Clip.enex', webClip(kilobytes))]
  await ann.page.goto('./move')
  const input = ann.page.locator('input[type=file]').first()
  await input.waitFor({ state: 'attached' })
  const browser = await secondsOf(() => input.setInputFiles(file).then(() => ann.page.locator('[data-test=fresh]').waitFor({ timeout: 600_000 })))
  const node = await secondsOf(() => command(token, '--preview', file))
  const builtIn = await secondsOf(() => command(token, '--preview', '--node', '', file))
  console.log(`A web clip of ${kilobytes} kB: ${browser} in the browser, ${node} by the command, ${builtIn} by the command without Node.js`)
})

it('measures an import', { timeout: 900_000 }, async () => {
  const dir = await mkdtemp(join(tmpdir(), 'noteworks-bench-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  await writeArchive(join(dir, 'notes.zip'))
  const { page } = await signedUp('Ann')
  await page.goto('./move')
  const measure = await memoryOf(page)
  const samples = [await measure()]
  const sampling = setInterval(() => void measure().then((sample) => samples.push(sample)), 1_000)
  onTestFinished(() => clearInterval(sampling))

  const start = performance.now()
  await page.locator('input[type=file]').first().setInputFiles(join(dir, 'notes.zip'))
  const begin = page.getByRole('button', { name: 'Import', exact: true })
  await begin.waitFor({ timeout: 600_000 })
  const seen = performance.now()
  await begin.click()
  await page.locator('[data-test=made]').filter({ hasText: String(notes) }).waitFor({ timeout: 600_000 })
  const end = performance.now()
  clearInterval(sampling)
  await measure() // one that is under way ends before the browser

  const seconds = (from: number, to: number) => `${((to - from) / 1000).toFixed(1)} s`
  const quarters = [0, 1, 2, 3].map((at) => samples.slice(Math.floor((at * samples.length) / 4), Math.ceil(((at + 1) * samples.length) / 4)))
  const course = (of: 0 | 1) => `${samples[0]![of]} before, then at most ${quarters.map((some) => Math.max(...some.map((sample) => sample[of]))).join(', ')}`
  console.log(`${notes} notes, ${files} MB of files: looked through in ${seconds(start, seen)}, imported in ${seconds(seen, end)}`)
  console.log(`MB in each quarter of that time. The page's heap: ${course(0)}. The browser's processes: ${course(1)}.`)
  console.log(`Named in the report: ${await page.getByRole('main').getByRole('listitem').count()}`)
})
