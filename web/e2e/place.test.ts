// The app keeps the scroll position, the cursor, undo and the focus.
import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { eventually, type Person, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

/** The API for notes, as from another device of the person. */
async function notesOf({ account: { email, password } }: Person) {
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const call = (method: string, path: string, body?: object) =>
    api<{ id: string; version: number; body: string; items: unknown[] }>(accessToken, method, `notes${path}`, body)
  return {
    create: async (title: string, body: string) => (await call('POST', '', { title, body })).id,
    count: async (word: string) => (await call('GET', `?q=${word}&limit=50`)).items.length,
    async prepend(id: string, text: string) {
      const { version, body } = await call('GET', `/${id}`)
      const change = [[0, ...text.split('\n')], body.length]
      await call('POST', `/${id}/changes`, { version, change, key: crypto.randomUUID() })
    },
  }
}

const switchTo = ({ page }: Person, name: 'Read' | 'Write') => page.getByRole('button', { name, exact: true }).click()
const hasFocus = (element: Locator) => element.and(element.page().locator(':focus')).waitFor()
const heightOf = async (element: Locator) => (await element.boundingBox())!.y

/** Checks an element's height in the window, give or take two lines. */
const isAt = (element: Locator, height: number) =>
  eventually(async () => expect(Math.abs((await heightOf(element)) - height)).toBeLessThan(55))

it('keeps a paragraph on the screen across Back, Read and Write, other notes and panels', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const notes = await notesOf(ann)
  const other = await notes.create('Other', 'Elsewhere')
  const paragraphs = Array.from({ length: 120 }, (_, n) => `Paragraph ${n}. ${'Some **more** words. '.repeat(n % 13)}`)
  paragraphs[90] = `Paragraph 90. See [there](/n/${other}) and [above](#start).`
  const long = await notes.create('Long', ['## Start', ...paragraphs].join('\n\n'))
  const read = page.locator('article p', { hasText: 'Paragraph 90.' })
  const written = page.locator('.cm-line', { hasText: 'Paragraph 90.' })

  await page.goto(`./n/${long}#L21`)
  await switchTo(ann, 'Read')
  await read.evaluate((paragraph) => paragraph.previousElementSibling!.scrollIntoView())
  const height = await heightOf(read)
  await read.getByRole('link').first().click()
  await page.locator('article', { hasText: 'Elsewhere' }).waitFor()
  await page.goBack()
  await isAt(read, height)

  await read.getByRole('link', { name: 'above' }).click()
  await eventually(async () => expect(await heightOf(read)).toBeGreaterThan(2_000))
  await page.goBack()
  await isAt(read, height)

  await switchTo(ann, 'Write')
  await hasFocus(ann.body)
  await ann.types('x')
  await ann.sees('Saved')
  await isAt(written, height)

  await ann.opens('Other')
  await notes.prepend(long, 'News\n\n'.repeat(20))
  await ann.opens('Long')
  await eventually(async () => expect(await ann.text()).toMatch(/^News/))
  await isAt(written, height)

  const details = page.getByRole('button', { name: 'Outline and history' })
  await written.evaluate((line) => line.scrollIntoView())
  const top = await heightOf(written)
  await details.click()
  await page.getByRole('tab', { name: 'Outline' }).waitFor()
  await isAt(written, top)
  await switchTo(ann, 'Read')
  await isAt(read, top)
  await details.click()
  await isAt(read, top)
})

it('returns to the search result that was opened', async () => {
  const ann = await signedUp('Ann')
  const notes = await notesOf(ann)
  for (let n = 0; n < 20; n++) await notes.create(`Bird ${n}`, 'A heron')
  await eventually(async () => expect(await notes.count('heron')).toBe(20))
  await ann.page.goto('./search?q=heron')
  const last = ann.page.getByRole('main').getByRole('link', { name: /Bird/ }).nth(19)
  await last.focus()
  const height = await heightOf(last)
  await ann.page.keyboard.press('Enter')
  await ann.body.waitFor()
  await ann.page.goBack()
  await hasFocus(last)
  await isAt(last, height)
})

it('keeps undo and the cursor after a look elsewhere', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const notes = await notesOf(ann)
  const hasText = (text: string) => eventually(async () => expect(await ann.text()).toBe(text))
  await notes.create('Other', 'Elsewhere')
  await ann.writes('Door', 'Code 4711')
  const id = page.url().split('/').at(-1)!
  await page.keyboard.press('ControlOrMeta+Shift+ArrowLeft')
  await page.keyboard.press('Backspace')
  await switchTo(ann, 'Read')
  await switchTo(ann, 'Write')
  await hasFocus(ann.body)
  await ann.types('none')
  await hasText('Code none')
  await ann.sees('Saved')

  await ann.opens('Other')
  await notes.prepend(id, 'News\n')
  await ann.opens('Door')
  await hasText('News\nCode none')
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+z')
  await hasText('News\nCode 4711')
  await ann.sees('Saved')
})

it('writes, shares, comments, restores and trashes by keyboard, and never loses the focus', async () => {
  const ben = await signedUp('Ben')
  const ann = await signedUp('Ann')
  const { page } = ann
  const { keyboard } = page
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true })
  async function choose(target: Locator, key = 'Tab') {
    await target.waitFor()
    for (let presses = 0; !(await target.evaluate((one) => one === document.activeElement)); presses++) {
      expect(presses, `${key} reaches ${target}`).toBeLessThan(25)
      await keyboard.press(key)
    }
    await keyboard.press('Enter')
  }

  await keyboard.press('n')
  await hasFocus(ann.title)
  await keyboard.type('Plan\n')
  await hasFocus(ann.body)
  await ann.types('First')
  await ann.sees('Saved')
  await keyboard.press('Escape')
  await choose(button('Share'), 'Shift+Tab')
  await hasFocus(page.getByRole('combobox', { name: 'Name, e-mail or group' }))
  await ann.types(ben.account.email)
  await page.getByRole('option', { name: ben.account.name }).waitFor()
  await keyboard.type('\n\n')
  await page.locator('[data-test=share]', { hasText: ben.account.name }).waitFor()
  await ann.closesDialog()
  await hasFocus(button('Share'))
  await (await notesOf(ben)).prepend(page.url().split('/').at(-1)!, 'Second\n')
  await ann.body.getByText('Second').waitFor()

  await keyboard.press('e')
  await hasFocus(ann.body)
  await keyboard.press('ControlOrMeta+k')
  await hasFocus(page.getByRole('dialog').getByRole('combobox'))
  await ann.closesDialog()
  await hasFocus(ann.body)
  await keyboard.press('Shift+Home')
  await keyboard.press('Alt+Enter')
  const panel = page.locator('.right-rail')
  await hasFocus(panel.getByRole('textbox'))
  await ann.types('Why?')
  await keyboard.press('ControlOrMeta+Enter')
  await panel.locator(':focus', { hasText: /First.*Why\?/s }).waitFor()
  await keyboard.press('Escape')
  await hasFocus(page.locator('[data-comments]'))

  await choose(button('Outline and history'))
  await choose(page.getByRole('tab', { name: 'Outline' }))
  await choose(page.getByRole('tab', { name: 'History' }), 'ArrowRight')
  const version = panel.getByRole('button', { name: ann.account.name }).last()
  await choose(version)
  await hasFocus(button('All versions'))
  await choose(button('Restore this version'))
  await hasFocus(version)
  await keyboard.press('Escape')

  await choose(button('More about this note'))
  await choose(page.getByRole('menuitem', { name: 'Move to trash' }), 'End')
  await hasFocus(page.getByRole('main'))
  await choose(button('Undo'))
  await ann.body.waitFor()
  await hasFocus(page.getByRole('main'))
})
