// People with browsers. Any error a browser reports, such as a violation of the content security
// policy, fails the test.
import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { resolve } from 'node:path'
import { AxeBuilder } from '@axe-core/playwright'
import type { EditorView } from '@codemirror/view'
import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, inject } from 'vitest'

export const stack = () => inject('stack')

export const screenshots = resolve(import.meta.dirname, '../screenshots')
let counter = 0

const program = process.env.CHROMIUM || '/usr/bin/chromium'
/** Debian's package without windows takes two thirds of the time, but knows no push messages. */
const shell = `${program}-headless-shell`

function launch(push: boolean): Promise<Browser> {
  return chromium.launch({
    executablePath: !push && existsSync(shell) ? shell : program,
    args: [
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  })
}

export interface Account {
  name: string
  email: string
  password: string
}

export function newAccount(name: string): Account {
  const only = `${Date.now().toString(36)}${counter++}`
  return { name: `${name} ${only}`, email: `${name.toLowerCase()}-${only}@example.org`, password: `quiet ${name} writes ${only}` }
}

/** Only with this user agent does the editor take its input as on Android, by EditContext. */
const android = (version: string) =>
  `Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/${version} Mobile Safari/537.36`

export class Person {
  /** Errors and warnings of this browser. */
  readonly complaints: string[] = []
  private readonly expected = [
    /Service Worker registration blocked by Playwright/,
    /status of 409 .*\/changes$/, // on a busy machine, any edit can be late
  ]

  private constructor(
    readonly page: Page,
    readonly account: Account,
  ) {}

  static async at(browser: Browser, account: Account, options: BrowserContextOptions = {}): Promise<Person> {
    const userAgent = options.isMobile ? android(browser.version()) : undefined
    const viewport = { width: 1440, height: 900 }
    const context = await browser.newContext({ baseURL: stack().url, viewport, userAgent, ...options })
    const page = await context.newPage()
    page.setDefaultTimeout(20_000)
    const person = new Person(page, account)
    await page.exposeBinding('complain', (_, text: string) => void person.complaints.push(text))
    await page.addInitScript(() => {
      addEventListener('securitypolicyviolation', (e) => {
        const { complain } = window as unknown as { complain(text: string): void }
        complain(`policy: ${e.violatedDirective} ${e.blockedURI} ${e.sourceFile}:${e.lineNumber}`)
      })
    })
    page.on('pageerror', (err) => person.complaints.push(`error: ${err.stack ?? err.message}`))
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') person.complaints.push(`${message.type()}: ${message.text()} ${message.location().url}`)
    })
    return person
  }

  /**
   * Allows errors that match, from now on: the browser reports failed requests that the test
   * causes.
   */
  mayComplain(what: RegExp): void {
    this.expected.push(what)
  }

  expectNoComplaints(): void {
    const unexpected = this.complaints.filter((text) => !this.expected.some((pattern) => pattern.test(text)))
    expect(unexpected, `${this.account.name}'s browser`).toEqual([])
  }

  async signsIn(): Promise<void> {
    await this.page.goto('./sign-in')
    await this.signsInHere()
  }

  /** Signs in on the page that is open. */
  async signsInHere(): Promise<void> {
    const { page, account } = this
    await page.getByLabel('E-mail').fill(account.email)
    await page.getByLabel('Password', { exact: true }).fill(account.password)
    await page.getByRole('button', { name: 'Sign in', exact: true }).click()
    await this.isIn()
  }

  /** Signs up without the form, which has its own tests, and opens the app. */
  async signsUpByAPI(): Promise<void> {
    const { page, account } = this
    const { origin } = new URL(stack().url)
    const response = await page.request.post('./api/v1/auth/register', { data: account, headers: { origin } })
    expect(response.status(), await response.text()).toBe(201)
    await page.goto('./?signed-in') // as after an identity provider: the app then uses the cookie
    await this.isIn()
  }

  async signsUp(): Promise<void> {
    await this.page.goto('./sign-up')
    await this.signsUpHere()
  }

  /** Signs up on the page that is open. */
  async signsUpHere(): Promise<void> {
    const { page, account } = this
    await page.getByLabel('E-mail').fill(account.email)
    await page.getByLabel('Your name').fill(account.name)
    await page.getByLabel('Password', { exact: true }).fill(account.password)
    await page.getByRole('button', { name: 'Create account' }).click()
    await this.isIn()
  }

  /** Waits until the person is signed in. From Home, they go on to the list of all notes. */
  async isIn(): Promise<void> {
    const list = this.page.locator('section[aria-label="List of notes"]')
    const link = this.page.locator('[data-test=home]').getByRole('link', { name: 'All notes' })
    await list.or(link).waitFor()
    // The owner of a new workspace is led to its welcome note at this moment.
    await link.evaluateAll((all) => all.forEach((one) => (one as HTMLElement).click()))
    await list.waitFor()
  }

  get title(): Locator {
    return this.page.getByRole('textbox', { name: 'Title', exact: true })
  }

  get body(): Locator {
    return this.page.getByRole('textbox', { name: 'Text of the note' })
  }

  row(title: string): Locator {
    return this.page.locator('[data-list-item]').filter({ hasText: title })
  }

  async writes(title: string, body: string): Promise<void> {
    await this.page.keyboard.press('Escape')
    await this.page.getByRole('button', { name: 'New note' }).first().click()
    await eventually(async () => expect(await this.title.inputValue()).toBe('')) // until then, it is that of the note before
    await this.title.fill(title)
    await this.body.locator('.cm-line').click() // buttons appear in the space below it when the note is saved
    await this.insertsMarkdown(body)
    await this.sees('Saved')
    await this.page.waitForURL(/\/n\/[0-9a-f]{8}-/)
  }

  /** Waits until the note's header shows this save state. */
  async sees(words: 'Saved' | 'Saving…' | 'On this device, not sent yet' | 'Not accepted: copy it'): Promise<void> {
    await this.page.locator('[data-test=save-state]').filter({ hasText: words }).waitFor()
  }

  async opens(title: string): Promise<void> {
    await this.row(title).click()
    await this.title.and(this.page.locator(`textarea`)).waitFor()
    await eventually(async () => expect(await this.title.inputValue()).toBe(title))
  }

  /** The Markdown in the editor, also what is not drawn. */
  async text(): Promise<string> {
    return this.body.evaluate((content) => (content as unknown as { cmTile: { view: EditorView } }).cmTile.view.state.doc.toString())
  }

  /** Puts the cursor after these words in the editor. */
  async cursorAfter(words: string): Promise<void> {
    await eventually(async () => {
      await this.setCursorAfter(words)
      expect(await this.beforeCursor()).toMatch(new RegExp(`${words.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}$`))
    })
  }

  /** The text before the cursor, once the editor has drawn: it may put the cursor back. */
  private beforeCursor(): Promise<string> {
    return this.body.evaluate(async (content) => {
      for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame)
      const { focusNode, focusOffset } = getSelection()!
      const before = document.createRange()
      before.setStart(content, 0)
      before.setEnd(focusNode!, focusOffset)
      const text = before.cloneContents()
      text.querySelectorAll('.nw-cursor').forEach((cursor) => cursor.remove())
      return text.textContent
    })
  }

  private async setCursorAfter(words: string): Promise<void> {
    await this.body.evaluate((content, wanted) => {
      const walker = document.createTreeWalker(content, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const at = node.textContent!.indexOf(wanted)
        if (at < 0) continue
        ;(content as HTMLElement).focus({ preventScroll: true })
        getSelection()!.collapse(node, at + wanted.length)
        return
      }
      throw new Error(`no ${wanted} in the text`)
    }, words)
  }

  /** Puts Markdown at the cursor. Typed signs would be text. */
  async insertsMarkdown(markdown: string): Promise<void> {
    await this.body.evaluate((content, text) => {
      const { view } = (content as unknown as { cmTile: { view: EditorView } }).cmTile
      view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true, filter: false })
    }, markdown)
  }

  async types(text: string): Promise<void> {
    await this.page.keyboard.insertText(text)
  }

  async shares(with_: Account, role: 'can view' | 'can comment' | 'can edit'): Promise<void> {
    const { page } = this
    await page.getByRole('button', { name: 'Share', exact: true }).first().click()
    const dialog = page.getByRole('dialog')
    await dialog.getByRole('combobox', { name: 'Name, e-mail or group' }).fill(with_.email)
    await dialog.getByLabel('Permission', { exact: true }).selectOption({ label: role })
    await dialog.getByRole('option', { name: with_.name }).waitFor()
    await dialog.getByRole('button', { name: 'Share', exact: true }).click()
    await dialog.locator('[data-test=share]').filter({ hasText: with_.name }).waitFor()
  }

  /** Chooses a format for the open note. */
  async exports(format: 'Word' | 'HTML' | 'Markdown' | 'Print', { below = false } = {}): Promise<void> {
    await this.page.getByRole('button', { name: 'More about this note' }).click()
    await this.page.getByRole('menuitem', { name: 'Export or print' }).click()
    const dialog = this.page.getByRole('dialog')
    if (below) await dialog.getByLabel('With the notes below').check()
    await dialog.getByRole('button', { name: new RegExp(`^${format}`) }).click()
  }

  /** Returns a new join link. The page of people must be open. */
  async createsJoinLink(): Promise<string> {
    await this.page.getByRole('button', { name: 'Create join link' }).click()
    await this.page.getByRole('button', { name: 'Create link' }).click()
    const link = await this.page.getByRole('textbox', { name: 'Join link' }).inputValue()
    await this.closesDialog()
    return link
  }

  async closesDialog(): Promise<void> {
    await this.page.keyboard.press('Escape')
    await this.page.getByRole('dialog').waitFor({ state: 'detached' })
  }

  async screenshot(name: string): Promise<void> {
    await mkdir(screenshots, { recursive: true })
    await this.page.screenshot({ path: resolve(screenshots, `${name}.png`) })
  }

  /**
   * Fails on accessibility problems that axe rates serious or critical. In the dark, only colours differ
   * from what was checked in the light.
   */
  async expectAccessible(where: string, scheme: 'light' | 'dark' = 'light'): Promise<void> {
    const axe = new AxeBuilder({ page: this.page as never }).setLegacyMode() // otherwise it opens a page to look into frames of other origins
    if (scheme === 'dark') axe.withRules(['color-contrast', 'link-in-text-block'])
    else axe.withTags(['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa', 'best-practice'])
    const { violations } = await axe.analyze()
    const serious = violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      // The editor's cursor scrolls a wide table.
      .filter(({ id, nodes }) => id !== 'scrollable-region-focusable' || !nodes.every(({ html }) => html.startsWith('<div class="nw-table')))
      .map(({ id, nodes }) => `${id}: ${nodes.map((node) => `${node.html.slice(0, 160)} ${node.failureSummary ?? ''}`).join('\n')}`)
    expect(serious, where).toEqual([])
  }

  async expectAccessibleInLightAndDark(where: string): Promise<void> {
    for (const scheme of ['light', 'dark'] as const) {
      await this.page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' })
      await this.screenshot(`${where}-${scheme}`)
      await this.expectAccessible(`${where}, ${scheme}`, scheme)
    }
  }

  /** Prints what the browser shows, for a test that failed. */
  async tellsWhatIsThere(): Promise<void> {
    const { page, account } = this
    if (page.isClosed()) return
    await this.screenshot(`failed-${account.name}`)
    console.log(`${account.name}'s browser at ${page.url()}:\n${await page.locator('body').innerText()}`)
  }

  async leaves(): Promise<void> {
    await this.page.context().close()
  }
}

/**
 * One Chromium for all tests of a file, with push messages if a test needs them. Each person has a context
 * of their own in it, with separate cookies and storage. A test fails at its end if one of its
 * pages reported an error. Tests that neither go offline nor leave the app can do
 * without the service worker, whose copy of the app takes a third of their processor time.
 */
export function sharedBrowser({ push = false, worker = true } = {}) {
  let browser: Browser
  let people: Person[] = []

  beforeAll(async () => {
    browser = await launch(push)
  })
  afterAll(() => browser.close())
  afterEach(async ({ task }) => {
    const here = people
    people = []
    if (task.result?.state === 'fail') for (const person of here) await person.tellsWhatIsThere()
    try {
      for (const person of here) person.expectNoComplaints()
    } finally {
      await Promise.all(here.map((person) => person.leaves()))
    }
  })

  async function at(account: Account, options?: BrowserContextOptions): Promise<Person> {
    const person = await Person.at(browser, account, { serviceWorkers: worker ? 'allow' : 'block', ...options })
    people.push(person)
    return person
  }

  async function signedUp(name: string): Promise<Person> {
    const person = await at(newAccount(name))
    await person.signsUpByAPI()
    return person
  }

  return { at, signedUp }
}

/** Repeats the check until it passes or the time, in milliseconds, is over. */
export async function eventually(check: () => Promise<void>, within = 20_000): Promise<void> {
  await expect.poll(async () => check().then(() => 'ok', (err: unknown) => String(err)), { timeout: within, interval: 50 }).toBe('ok')
}
