import type { Locator, Route } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import type { Link } from '@/api/gen/user'
import { api } from './api'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const text = `We ship on **Thursday at 9:00**, before the newsletter.

## What has to be true

- [x] Pricing page reads well on a phone
- [ ] Support macros are *translated*

> If the error rate moves at all, we go back first and talk second.

| Person | Covers | Until |
|:--|:--|--:|
| Mia | Billing | 14:00 |

\`\`\`sh
nw flags set quiet-release --percent 0
\`\`\`

See [the retro](https://example.org/retro). ![A chart](https://example.org/chart.png)`

const screens = [
  { name: 'wide', width: 1440, height: 900, scale: 1, axe: true },
  { name: 'tablet', width: 768, height: 1024, scale: 1, axe: false },
  { name: 'phone', width: 390, height: 844, scale: 2, axe: true },
  // 1440 by 900 at 200 %.
  { name: 'zoomed', width: 720, height: 450, scale: 2, axe: false },
]

describe.each(['light', 'dark'] as const)('in %s', (scheme) => {
  it.each(screens)('on a $name screen every page fits and can be used by everyone', async ({ name, width, height, scale, axe }) => {
    const wide = width >= 1100
    const person = await at(newAccount('Ann'), {
      colorScheme: scheme,
      viewport: { width, height },
      deviceScaleFactor: scale,
      reducedMotion: 'reduce',
    })
    const { page } = person
    const look = async (what: string) => {
      await person.screenshot(`${name}-${scheme}-${what}`)
      if (axe) await person.expectAccessible(`${what}, ${name}, ${scheme}`, scheme)
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
      expect(overflow, `${what} is wider than the screen`).toBeLessThanOrEqual(0)
    }

    await page.goto('/sign-in')
    await page.getByLabel('E-mail').waitFor()
    await look('01-sign-in')
    await page.getByRole('link', { name: 'Create an account' }).click()
    await page.getByLabel('Your name').waitFor()
    await look('02-sign-up')
    await person.signsUp()
    await page.getByText('No notes yet.').waitFor()
    await look('03-empty')

    await person.writes('Launch plan: the quiet release', text)
    await page.locator('.cm-line', { hasText: 'Thursday' }).waitFor()
    expect(await page.locator('.nw-picture button').isVisible(), 'a foreign picture waits for a click').toBe(true)
    await look('04-note')
    await page.getByRole('button', { name: 'Read', exact: true }).click()
    await page.getByRole('article').getByText('Thursday').waitFor()
    await look('05-reading')

    if (width < 768) {
      await page.getByRole('button', { name: 'More about this note' }).click()
      await page.getByRole('menuitem', { name: 'Outline and history' }).click()
    } else {
      await page.getByRole('button', { name: 'Outline and history' }).click()
    }
    for (const tab of ['Outline', 'History']) {
      await page.getByRole('tab', { name: tab }).click()
      await page.getByRole('tabpanel').getByRole('listitem').first().waitFor()
      await look(`06-${tab.toLowerCase()}`)
    }
    await page.getByRole('tab', { name: 'Comments' }).click()
    await page.getByRole('button', { name: 'Comment on the note' }).click()
    await page.getByRole('textbox', { name: 'Write a comment' }).fill('Who tells the **support** team?')
    await look('06-comments')
    await page.getByRole('button', { name: 'Close this panel' }).click()
    await page.getByRole('button', { name: 'Share', exact: true }).first().click()
    await page.getByRole('dialog').getByRole('combobox', { name: 'Name, e-mail or group' }).fill(stack().owner.email)
    await page.locator('li[role=option]').first().waitFor()
    await look('07-share')
    await person.closesDialog()
    await page.keyboard.press('ControlOrMeta+k')
    await page.getByRole('combobox', { name: 'Search and commands' }).fill('quiet')
    await page.locator('[role=option] mark').first().waitFor()
    await look('08-search')
    await person.closesDialog()
    await page.evaluate(() => (document.activeElement as HTMLElement).blur())
    await page.keyboard.press('Shift+?')
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor()
    await look('09-shortcuts')
    const dialog = (await page.getByRole('dialog').boundingBox())!
    expect(dialog.y + dialog.height, 'the end of a long dialog').toBeLessThan(height)
    await person.closesDialog()

    await page.goto('/recent')
    await person.row('Launch plan').waitFor()
    await look('10-list')
    if (!wide) {
      await page.getByRole('button', { name: 'Open the menu' }).click()
      await page.getByRole('link', { name: 'Recent' }).waitFor()
      await look('11-drawer')
      await page.keyboard.press('Escape')
    }
    await page.goto('/settings')
    await page.getByLabel('Name', { exact: true }).waitFor()
    await look('12-settings')
    await page.goto('/inbox')
    await page.getByText('Nothing yet.').waitFor()
    await look('12-inbox')
    await page.goto('/move')
    await page.getByRole('button', { name: 'Choose files' }).waitFor()
    await look('12-moving')
    await page.goto('/nowhere/at/all')
    await page.getByText('Page not found').waitFor()
    await look('13-missing')
  })
})

describe('on a phone', () => {
  it('a list is found where it was left, the menu closes, and no finger hits two things', async () => {
    const person = await signedUp('Ann')
    const { page } = person
    for (const title of ['One', 'Two', 'Three', 'Four']) await person.writes(title, 'words')
    await page.getByRole('button', { name: 'Add a tag' }).click()
    await page.getByRole('combobox', { name: 'Add a tag' }).fill('q')
    await page.keyboard.press('Enter')
    await page.setViewportSize({ width: 390, height: 300 })
    const tag = (await page.getByRole('link', { name: 'q', exact: true }).boundingBox())!
    const remove = (await page.getByRole('button', { name: 'Remove tag q' }).boundingBox())!
    expect(Math.min(tag.width, tag.height, remove.width, remove.height)).toBeGreaterThanOrEqual(44)
    expect(tag.x + tag.width).toBeLessThanOrEqual(remove.x)

    const back = page.getByRole('button', { name: 'Back' })
    await person.sees('Saved')
    await page.goto('/recent')
    const placeOf = async (title: string) => (await person.row(title).boundingBox())?.y
    await person.row('One').scrollIntoViewIfNeeded()
    const place = await placeOf('One')
    expect(place).toBeLessThan(300)
    await person.row('One').click()
    await back.click()
    await eventually(async () => expect(await placeOf('One')).toBe(place))

    await page.getByRole('button', { name: 'Open the menu' }).click()
    await page.getByRole('dialog').getByRole('link', { name: 'Recent' }).click()
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })
})

it('a panel that could not be fetched ahead comes when it is opened, and looks as it should', async () => {
  const person = await at(newAccount('Ann'))
  const { page } = person
  person.mayComplain(/ERR_FAILED/)
  await page.route(/RightRail/, (route) => route.abort())
  const failed = page.waitForEvent('requestfailed', (request) => /RightRail/.test(request.url()))
  await person.signsUp()
  await person.writes('Plan', '# First')
  await failed
  await page.unrouteAll()
  await page.getByRole('button', { name: 'Outline and history' }).click()
  await page.getByRole('tab', { name: 'Outline' }).waitFor()
  expect(await page.locator('.right-rail').evaluate((rail) => getComputedStyle(rail).width)).toBe('368px')
})

it('shows the tails and the stacked accents of a title', async () => {
  const person = await signedUp('Ann')
  const title = 'jolly Ệ Ễ Ẳ gypsy'
  await person.writes(title, 'text')
  const room = await person.title.evaluate((field, text) => {
    const style = getComputedStyle(field)
    const context = document.createElement('canvas').getContext('2d')!
    context.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
    const ink = context.measureText(text)
    const baseline = (field.clientHeight + ink.fontBoundingBoxAscent - ink.fontBoundingBoxDescent) / 2
    return [baseline - ink.actualBoundingBoxAscent, field.clientHeight - baseline - ink.actualBoundingBoxDescent]
  }, title)
  await person.screenshot('title')
  expect(Math.min(...room)).toBeGreaterThan(1)
})

it('a callout has the same padding in Write and in Read', async () => {
  const person = await signedUp('Ann')
  await person.writes('Plan', '> [!tip] First\n> Second\n> Third')
  const paddingOf = (parts: Locator) =>
    parts.evaluateAll((all) => {
      const styles = all.map((part) => getComputedStyle(part))
      return [styles[0]!.paddingTop, styles[0]!.paddingInline, styles.at(-1)!.paddingBottom]
    })
  const written = await paddingOf(person.page.locator('.nw-callout'))
  await person.page.getByRole('button', { name: 'Read', exact: true }).click()
  await person.page.locator('.callout').waitFor()
  expect(written).toEqual(await paddingOf(person.page.locator('.callout')))
})

it('a table in a callout stays in its box in Write', async () => {
  const person = await signedUp('Ann')
  await person.writes('Plan', '> [!tip]\n> First\n>\n> | a | b |\n> | - | - |\n> | 1 | 2 |\n>\n> Last')
  const boxOf = (part: Locator) =>
    part.evaluate((one) => {
      const { backgroundColor, borderLeft, paddingLeft, width } = getComputedStyle(one)
      return { backgroundColor, borderLeft, paddingLeft, width }
    })
  await person.screenshot('callout-table')
  expect(await boxOf(person.body.getByRole('table'))).toEqual(await boxOf(person.body.locator('.nw-callout-first')))
})

it('a late typeface moves nothing in the app, a public link or a site, and draws signs as typed', async () => {
  const person = await at({ name: 'Owner', ...stack().owner })
  const { page } = person
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', stack().owner)
  const body = `${'Everybody has thirty days a year, and books them two weeks ahead. '.repeat(8)}\n\n${text}`
  const { id } = await api<{ id: string }>(accessToken, 'POST', 'notes', { title: 'Typeface', body })
  const link = await api<{ url: string }>(accessToken, 'POST', `notes/${id}/links`, { role: 'viewer' })
  const { site } = await api<Link>(accessToken, 'POST', `notes/${id}/links`, { role: 'viewer', site: 'typeface' })
  await person.signsIn()
  const lastLine = page.getByRole('main').getByText('the retro')

  for (const address of [`./n/${id}`, link.url, site!.url]) {
    await page.goto('about:blank')
    const held = new Promise<Route>((resolve) => void page.route(/inter-latin-wght-normal/, resolve, { times: 1 }))
    await page.goto(address, { waitUntil: 'commit' })
    await page.getByRole('button', { name: /example.org/ }).waitFor()
    const before = (await lastLine.boundingBox())!
    await (await held).continue()
    expect(await page.evaluate(async () => (await document.fonts.load('1em "Inter Variable"', 'a')).length)).toBe(1)
    const after = (await lastLine.boundingBox())!
    expect.soft(after.y, address).toBe(before.y)
    expect.soft(Math.abs(after.x + after.width - before.x - before.width), address).toBeLessThan(3)
    expect(await lastLine.evaluate((line) => getComputedStyle(line).fontVariantLigatures)).toBe('no-contextual')
  }
})

describe('by keyboard alone', () => {
  it('opens and closes the panel beside a note, which leaves the header free', async () => {
    const person = await at(newAccount('Ann'), { viewport: { width: 900, height: 700 } })
    const { page } = person
    await person.signsUp()
    await person.writes('Plan', '# First')
    const details = page.getByRole('button', { name: 'Outline and history' })
    await details.press('Enter')
    await page.getByRole('tab', { name: 'Outline' }).and(page.locator(':focus')).waitFor()
    await page.getByRole('button', { name: 'Share', exact: true }).click({ trial: true })
    await page.keyboard.press('Tab')
    await page.keyboard.press('Tab')
    expect(await page.evaluate(() => getComputedStyle(document.activeElement!).outlineStyle)).toBe('solid')
    await page.keyboard.press('Escape')
    await details.and(page.locator(':focus')).waitFor()
  })

  it('tabs through a note without changing it, and indents only while writing', async () => {
    const person = await signedUp('Ann')
    const { page, body } = person
    const focus = page.locator(':focus')
    await person.writes('Plan', '- one\n- two')
    await page.getByRole('button', { name: 'Add a property' }).focus()
    for (const key of ['Tab', 'Shift+Tab']) {
      await page.keyboard.press(key)
      await body.and(focus).waitFor()
      await page.keyboard.press(key)
      expect(await body.and(focus).count()).toBe(0)
    }
    for (const key of ['Tab', 'ControlOrMeta+a', 'Escape', 'Tab']) await page.keyboard.press(key)
    expect(await person.text()).toBe('- one\n- two')
    for (const key of ['Shift+Tab', 'ControlOrMeta+End', 'Tab']) await page.keyboard.press(key)
    expect(await person.text()).toBe('- one\n  - two')
    await person.sees('Saved')
  })

  // Up to 500 pixels the whole sidebar scrolls, and above that only its tree.
  it.each([360, 510])('begins at the skip link, also if a sidebar of %i pixels has scrolled', async (height) => {
    const writer = await signedUp('Ann')
    for (const title of ['One', 'Two', 'Three', 'Four', 'Plan']) await writer.writes(title, 'text')
    const person = await at(writer.account, { viewport: { width: 1440, height } })
    const { page } = person
    await page.goto(writer.page.url())
    await person.signsInHere()
    const row = page.getByRole('treeitem', { name: 'Plan' })
    const scrolled = () => row.evaluate((item) => item.closest('.scroll')!.scrollTop)
    await eventually(async () => expect(await scrolled()).toBeGreaterThan(0))
    await page.keyboard.press('Tab')
    expect(await page.locator(':focus').textContent()).toBe('Skip to the note')
  })

  it('returns from a dialog to the menu that opened it', async () => {
    const person = await signedUp('Ann')
    const { page } = person
    await person.writes('Plan', 'text')
    const menu = page.getByRole('button', { name: 'More about this note' })
    for (const time of ['while its code loads', 'when it is loaded']) {
      await menu.press('Enter')
      await page.getByRole('menuitem', { name: 'Move to…' }).press('Enter')
      await page.getByRole('dialog').locator(':focus').waitFor()
      await person.closesDialog()
      await eventually(async () => expect(await menu.and(page.locator(':focus')).count(), time).toBe(1))
    }
  })

  it('signs up, writes, shares, searches and signs out', async () => {
    const colleague = await signedUp('Cleo')
    const person = await at(newAccount('Dora'))
    const { page, account } = person
    const press = (...keys: string[]) => keys.reduce((before, key) => before.then(() => page.keyboard.press(key)), Promise.resolve())
    const type = (words: string) => page.keyboard.type(words)
    const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent?.trim() ?? '')
    /**
     * Presses Tab until the element with that name has the focus, and checks that the focus is
     * visible.
     */
    const tabTo = async (name: RegExp) => {
      for (let i = 0; i < 60; i++) {
        await press('Tab')
        if (!name.test(await focused())) continue
        const outline = await page.evaluate(() => getComputedStyle(document.activeElement!).outlineStyle)
        expect(outline, `the focus on ${name} can be seen`).not.toBe('none')
        return
      }
      throw new Error(`no ${name} by Tab`)
    }

    await page.goto('/sign-up')
    await page.getByLabel('E-mail').waitFor()
    await eventually(async () => expect(await page.evaluate(() => document.activeElement?.id)).toBe('email'))
    await type(account.email)
    await press('Tab')
    await type(account.name)
    await press('Tab')
    await type(account.password)
    await press('Enter')
    await person.isIn()

    await press('n')
    await eventually(async () => expect(await focused()).toBe('Title'))
    await type('Written by keys')
    await press('Enter')
    await eventually(async () => expect(await focused()).toBe('Text of the note'))
    await type('- [ ] milk')
    await press('Enter')
    await type('bread')
    await press('ControlOrMeta+Enter')
    await eventually(async () => expect(await person.text()).toBe('- [ ] milk\n- [x] bread'))
    await person.sees('Saved')
    await press('Escape', 'Tab')
    expect(await focused()).not.toBe('Text of the note')

    await tabTo(/^Share$/)
    await press('Enter')
    await eventually(async () => expect(await focused()).toBe('Name, e-mail or group'))
    await type(colleague.account.name)
    await page.getByRole('option', { name: colleague.account.name }).waitFor()
    await press('Enter', 'Enter')
    await page.locator('[data-test=share]').filter({ hasText: colleague.account.name }).waitFor()
    await press('Escape')

    const search = async (words: string) => {
      await press('ControlOrMeta+k')
      await eventually(async () => expect(await focused()).toBe('Search and commands'))
      await type(words)
    }
    await search('milk')
    await page.locator('[role=option] mark').first().waitFor()
    await press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await search('sign out')
    await page.getByRole('option', { name: 'Sign out' }).waitFor()
    await press('Enter')
    await page.getByText('You are signed out.').waitFor()
  })
})

describe('first load', () => {
  it('brings no editor and stays small', async () => {
    const person = await at(newAccount('Ann'))
    const loaded: string[] = []
    person.page.on('response', (response) => void loaded.push(new URL(response.url()).pathname))
    await person.signsUp()
    await person.page.getByText('No notes yet.').waitFor()
    expect(loaded.filter((path) => /markdown|codemirror|editor/i.test(path))).toEqual([])
    await person.writes('Plan', 'text')
    expect(loaded.filter((path) => path.includes('/assets/')).length).toBeLessThan(35)
  })
})
