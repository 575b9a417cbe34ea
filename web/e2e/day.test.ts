import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import type { Note } from '@/api/gen/note'
import { api } from './api'
import { tokenOf } from './command'
import { type Hands, spendsADay } from './day'
import { keys } from './webDriver'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const keyNames = new Map<string, string>([
  [keys.enter, 'Enter'],
  [keys.escape, 'Escape'],
  [keys.end, 'End'],
  [keys.home, 'Home'],
  [keys.left, 'ArrowLeft'],
])
const modifiers = new Map<string, string>([
  [keys.shift, 'Shift'],
  [keys.control, 'Control'],
])

/**
 * Keeps the pace of a finger. On Android, CodeMirror ignores an Enter within 50 ms of a change, and handles it in the
 * next frame.
 */
async function tapsEnter(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((paused) => requestAnimationFrame(() => setTimeout(paused, 150))))
  await page.keyboard.press('Enter')
  await page.evaluate(() => new Promise(requestAnimationFrame))
}

function handsOf(person: Person, width: number, hasTouch: boolean): Hands {
  const { page } = person
  const visible = (path: string) => page.locator(`xpath=${path}`).filter({ visible: true }).first()
  const click = (path: string) => (hasTouch ? visible(path).tap() : visible(path).click())
  return {
    open: (url) => page.goto(url),
    reload: () => page.reload(),
    find: (path) => visible(path).waitFor(),
    click,
    async type(text) {
      let held = ''
      for (const key of text) {
        if (key === keys.release) held = ''
        else if (modifiers.has(key)) held += `${modifiers.get(key)}+`
        else if (key === keys.enter && hasTouch) await tapsEnter(page)
        else await page.keyboard.press(held + (keyNames.get(key) ?? key))
      }
    },
    async choosesFile(button, file) {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(button)])
      await chooser.setFiles(file)
    },
    reads: (expression) => page.evaluate(expression),
    screenshot: (name) => person.screenshot(`day-${width}-${name}`),
  }
}

it.each([
  { width: 390, hasTouch: true },
  { width: 1100, hasTouch: false },
  { width: 1400, hasTouch: false },
])('a day of work at $width px loses no key and no tap', async ({ width, hasTouch }) => {
  const ben = await signedUp('Ben')
  const ann = await at(newAccount('Ann'), { viewport: { width, height: 844 }, hasTouch, isMobile: hasTouch })
  await spendsADay(handsOf(ann, width, hasTouch), ben, `Budget${width}`)
})

it('a comment on an unsent text opens at once, leaves the note alone, and finds its words later', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Order', 'Please get a laptop')
  let send = () => {}
  const sent = new Promise<void>((resolve) => (send = resolve))
  await page.route('**/changes', (route) => sent.then(() => route.continue()))
  await page.keyboard.type('s')
  for (let i = 0; i < 'laptops'.length; i++) await page.keyboard.press('Shift+ArrowLeft')
  await page.locator('[data-test=comment-on-selection]').click()
  await page.getByText('Your text has not been sent yet.').waitFor()
  await page.keyboard.insertText('どれ') // as an input method does, without a key
  send()
  await page.getByText('Your text has not been sent yet.').waitFor({ state: 'hidden' })
  await page.keyboard.press('Escape')
  await ann.body.press('Control+Home')
  await page.keyboard.type('Ben: ')
  await ann.sees('Saved')

  await page.reload()
  await ann.body.locator('.nw-comment', { hasText: 'laptops' }).click()
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  await page.locator('[data-test=thread]').filter({ hasText: 'laptops' }).filter({ hasText: 'どれ' }).waitFor()
  expect(await ann.text()).toBe('Ben: Please get a laptops')
})

it('on a phone, a comment from the inbox shows its words above the sheet, and the arrow leads back', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  await ann.signsUpByAPI()
  const ben = await signedUp('Ben')
  const [annsToken, bensToken] = [await tokenOf(ann), await tokenOf(ben)]
  const body = `${'A paragraph.\n\n'.repeat(40)}laptop`
  const { id } = await api<Note>(annsToken, 'POST', 'notes', { title: 'Order', body })
  const { id: bensId } = await api<{ id: string }>(bensToken, 'GET', 'me')
  await api(annsToken, 'PUT', `notes/${id}/shares/${bensId}`, { role: 'commenter' })
  const anchor = { version: 1, from: body.indexOf('laptop'), to: body.length }
  await api(bensToken, 'POST', `notes/${id}/threads`, { body: 'Which model?', anchor })

  const { page } = ann
  await page.goto('./inbox')
  await page.getByText('Which model?').tap()
  const [words, sheet] = [ann.body.locator('.nw-comment'), page.locator('.right-rail')]
  await eventually(async () => expect((await words.boundingBox())!.y).toBeLessThan((await sheet.boundingBox())!.y))
  await page.getByRole('button', { name: 'Back' }).tap()
  await page.waitForURL(/inbox$/)
})
