// Counts the requests of a first visit, and measures a reload until one can type. Run it by
// `make bench-load`. BEFORE names the folder of another build of the app, which is measured in turns.
import { it, onTestFinished } from 'vitest'
import { type Stack, startStack } from './stack'
import { summary } from './times'
import { type Person, sharedBrowser, stack } from './world'

const { at } = sharedBrowser()
const rounds = 11

/** The owner signs in and gets the welcome note. The service worker's copy of the app is counted apart. */
async function firstVisit(name: string, { url, owner }: Stack): Promise<Person> {
  const person = await at({ name, ...owner }, { baseURL: url })
  const { page } = person
  let requests = 0
  page.on('request', () => requests++)
  await person.signsIn()
  await person.body.waitFor()
  await page.waitForLoadState('networkidle')
  const untilNote = requests
  const copied = await page.evaluate(async () => {
    await navigator.serviceWorker.ready
    const cache = await caches.open((await caches.keys()).find((key) => key.includes('precache'))!)
    return (await cache.keys()).length
  })
  console.log(`${name}: first visit ${untilNote} requests; ${copied} files copied for offline use`)
  await page.addInitScript(markEditor)
  return person
}

/** Marks the end of the first frame that has the editor. */
function markEditor(): void {
  const check = () => {
    if (document.querySelector('.cm-content')) setTimeout(() => performance.mark('editor'))
    else requestAnimationFrame(check)
  }
  check()
}

async function reload({ page }: Person): Promise<number> {
  await page.reload()
  const time = await page.waitForFunction(() => performance.getEntriesByName('editor')[0]?.startTime)
  await page.waitForLoadState('networkidle')
  return (await time.jsonValue())!
}

it('measures the first visit and a reload', { timeout: 600_000 }, async () => {
  const times = new Map<Person, number[]>([[await firstVisit('now', stack()), []]])
  if (process.env.BEFORE) {
    const before = await startStack({}, { web: process.env.BEFORE })
    onTestFinished(before.stop)
    times.set(await firstVisit('before', before.stack), [])
  }
  for (let round = 0; round < rounds; round++) {
    for (const [person, own] of times) own.push(await reload(person))
  }
  for (const [{ account }, own] of times) console.log(`${account.name}: reload until one can type ${summary(own)}`)
})
