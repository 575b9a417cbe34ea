// Times are taken in the page, because Playwright looks too rarely.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Person } from '../world'

/** An element that the person waits for, and words in it. */
export type Sight = [selector: string, words?: string]

interface Stopwatch {
  /** Milliseconds from the last key, click or navigation to the end of the first frame with the sight. */
  waited: Promise<number>
  watch(sight: Sight): void
}

declare const stopwatch: Stopwatch

function install(): void {
  let began = 0
  for (const type of ['keydown', 'pointerup']) addEventListener(type, ({ timeStamp }) => (began = timeStamp), true)
  const isShown = ([selector, words = '']: Sight) =>
    [...document.querySelectorAll(selector)].some(({ textContent }) => textContent.includes(words))
  async function waitFor(sight: Sight): Promise<number> {
    do await new Promise(requestAnimationFrame)
    while (!isShown(sight))
    await new Promise((done) => setTimeout(done))
    return performance.now() - began
  }
  const own: Stopwatch = { waited: Promise.resolve(0), watch: (sight) => void (own.waited = waitFor(sight)) }
  Object.assign(window, { stopwatch: own })
  if (window.name) own.watch(JSON.parse(window.name) as Sight)
  window.name = ''
}

export class Screen {
  private requests = 0

  private constructor(readonly person: Person) {
    person.page.on('request', () => this.requests++)
  }

  static async of(person: Person): Promise<Screen> {
    person.mayComplain(/status of 404|-src|Content Security Policy/) // a handbook has foreign pictures and styles
    await person.page.addInitScript(install)
    return new Screen(person)
  }

  get page() {
    return this.person.page
  }

  /** Waits until the page has made no request for a while. */
  async quiet(): Promise<void> {
    for (let seen = -1; seen < this.requests; await sleep(400)) seen = this.requests
  }

  /** How long the person waits after the last key or click of the action. */
  async after(action: () => Promise<unknown>, ...sight: Sight): Promise<number> {
    await this.page.evaluate((wanted) => stopwatch.watch(wanted), sight)
    await action()
    return this.waited()
  }

  /** How long the person waits after following a link from outside. */
  async opens(address: string, ...sight: Sight): Promise<number> {
    await this.page.evaluate((wanted) => (window.name = JSON.stringify(wanted)), sight)
    await this.page.goto(address, { waitUntil: 'commit' })
    return this.waited()
  }

  private async waited(): Promise<number> {
    const time = await this.page.evaluate(() => {
      const late = new Promise<number>((_, fail) => setTimeout(() => fail(new Error('not shown')), 20_000))
      return Promise.race([stopwatch.waited, late])
    })
    await this.quiet()
    return time
  }

  /** Types 5 letters a second into the open search. Returns the time from the last one to its hits. */
  async searches(words: string, isAnswer: (url: URL, body: string) => boolean): Promise<number> {
    const { keyboard } = this.page
    const answer = this.page.waitForResponse((r) => isAnswer(new URL(r.url()), r.request().postData() ?? ''))
    for (const letter of words.slice(0, -1)) await Promise.all([keyboard.type(letter), sleep(200)])
    await keyboard.type(words.at(-1)!)
    await (await answer).finished()
    await this.page.evaluate(() => stopwatch.watch(['body']))
    return this.waited()
  }
}

export const text = '[data-test=note-scroll] :is(.cm-line, .prose)'

export async function typedSearch(screen: Screen, words: string): Promise<number> {
  await screen.page.keyboard.press('ControlOrMeta+k')
  await screen.page.getByRole('combobox', { name: 'Search and commands' }).waitFor()
  const wait = await screen.searches(words, (url) => url.searchParams.get('q') === words)
  await screen.person.closesDialog()
  return wait
}
