// What people do with text: formats, links, comments that move, versions, the clipboard, and sound.
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { ask } from './command'
import { eventually, newAccount, type Person, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const mode = (page: Page, name: 'Read' | 'Write') => page.getByRole('button', { name, exact: true }).click()
const idOf = ({ page }: Person) => /\/n\/([0-9a-f-]{36})/.exec(page.url())![1]!
const hasText = (person: Person, text: string | RegExp) => eventually(async () => expect(await person.text()).toMatch(text))
async function press({ page }: Person, ...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key)
}
async function selects(person: Person, words: string) {
  await person.cursorAfter(words)
  await press(person, ...Array<string>(words.length).fill('Shift+ArrowLeft'))
}

/** Opens a new public link of the open note in another browser. */
async function visitorOf(person: Person): Promise<Person> {
  const { page } = person
  await page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await page.getByRole('button', { name: 'Create public link' }).click()
  await page.getByRole('button', { name: 'Create link' }).click()
  const address = await page.locator('[data-test=hand-over]').inputValue()
  const visitor = await at(newAccount('Visitor'))
  await visitor.page.goto(address)
  return visitor
}

it('formats hold while somebody types, also with an input method, and are copied for other programs', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Formats', '- ')
  await press(ann, 'ControlOrMeta+b')
  await page.keyboard.type('warm soup ')
  await press(ann, 'ControlOrMeta+b')
  await page.keyboard.type('now\n')
  await press(ann, 'ControlOrMeta+i')
  const input = await page.context().newCDPSession(page)
  for (const text of ['c', 'ch', 'cha']) await input.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
  await input.send('Input.insertText', { text: '茶' })
  await hasText(ann, /^- \*\*warm soup\*\* now\n- \*茶\*$/)

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await press(ann, 'ControlOrMeta+a', 'ControlOrMeta+x')
  expect(await page.evaluate(async () => (await (await navigator.clipboard.read())[0]!.getType('text/html')).text())).toMatch(/<li[^>]*><strong>warm soup<\/strong> now/)
  await press(ann, 'ControlOrMeta+v')
  await hasText(ann, /^- \*\*warm soup\*\* now\n- \*茶\*$/)

  const [text, button] = [await page.locator('.cm-line').last().boundingBox(), await page.getByRole('button', { name: 'Add pictures or files' }).first().boundingBox()]
  expect(button!.y - text!.y).toBeLessThan(80)
  await ann.screenshot('text-short')
})

it('a comment follows its words, and a version names all who wrote it', async () => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  const { page } = ann
  await ann.writes('Trip', 'We leave on Monday.\n\n| What | Price |\n| --- | --- |\n| tea | 40 |\n| rice | 7 |\n\nThe end.')
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens('Trip')
  for (const words of ['Monday', 'tea']) {
    await selects(ann, words)
    await press(ann, 'Alt+Enter')
    await page.getByRole('textbox', { name: 'Write a comment' }).fill('Sure?')
    await page.getByRole('button', { name: 'Comment', exact: true }).click()
    await ben.page.locator('.nw-comment', { hasText: words }).waitFor()
  }
  const marks = (...words: string[]) => Promise.all([ann, ben].map((one) => eventually(async () => expect(await one.page.locator('.nw-comment').allTextContents()).toEqual(words))))

  await selects(ann, 'Monday')
  await page.keyboard.type('next Friday')
  await marks('next Friday', 'tea')
  await ann.cursorAfter('tea')
  await press(ann, 'Alt+ArrowDown')
  await selects(ann, 'We leave on ')
  await press(ann, 'Home', 'Shift+End', 'ControlOrMeta+x')
  await marks('tea')
  await press(ann, 'ControlOrMeta+End', 'Enter', 'ControlOrMeta+v')
  await marks('tea', 'next Friday')
  await ben.cursorAfter('40')
  await ben.types('0')
  await Promise.all([ann.sees('Saved'), ben.sees('Saved')])
  await ben.page.reload()
  await marks('tea', 'next Friday')

  await page.getByRole('tab', { name: 'History' }).click()
  await page.getByRole('button', { name: `${ann.account.name} and ${ben.account.name}` }).click()
  const version = page.getByRole('article', { name: /^Version/ })
  await version.locator('ins, .added', { hasText: 'next Friday' }).waitFor()
  await ann.expectAccessibleInLightAndDark('text-history')
  await page.getByLabel('Compare with').selectOption({ label: 'No other version' })
  await eventually(async () => expect([await version.count(), await version.locator('ins, del, .added, .deleted').count()]).toEqual([1, 0]))
})

it('links and mentions are one piece with today’s name', async () => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  const { page } = ann
  await ben.writes('Plan', 'Soon.')
  await ben.shares(ann.account, 'can view')
  await ben.closesDialog()
  const plan = `/n/${idOf(ben)}`
  await ann.writes('Links', `See [Plan](${plan}), [my words](${plan}), [Lost](/n/0190a5b4-0000-7000-8000-0000000000ff) and `)
  const mention = async () => {
    await page.keyboard.type(`@${ben.account.name.split(' ')[1]}`)
    await page.getByRole('option', { name: ben.account.name }).click()
    await hasText(ann, /\/people\/.*\) $/)
  }
  await mention()
  await press(ann, 'Backspace')
  expect(await page.getByRole('group', { name: 'Link' }).count()).toBe(0)
  await press(ann, 'Backspace')
  await hasText(ann, / and $/)
  await mention()

  await ben.title.fill('Roadmap')
  await ben.sees('Saved')
  await ben.page.goto('./settings')
  await ben.page.locator('#profile-name').fill('Benjamin')
  await press(ben, 'Enter')
  const shown = (text: string) => eventually(async () => expect((await page.locator('[data-test=note-scroll] :is(.cm-content, article)').innerText()).trim()).toBe(text))
  await shown('See Roadmap, my words, Lost and @Benjamin')
  expect(await page.locator('[data-dead]').allTextContents()).toEqual(['Lost'])

  await ann.cursorAfter('See ')
  await press(ann, 'ArrowRight')
  await ann.expectAccessibleInLightAndDark('text-links')
  await page.getByRole('textbox', { name: 'Words of the link' }).fill('this')
  await press(ann, 'Enter')
  await mode(page, 'Read')
  await shown('See this, my words, Lost and @Benjamin')
  await ann.sees('Saved')

  const visitor = await visitorOf(ann)
  await visitor.page.getByText('See this, my words, Lost and').waitFor()
  expect(await visitor.page.locator('article :is(a, .mention)').count()).toBe(0)
})

const drawing = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 100" onload="console.error(1)"><rect width="400" height="100" fill="#7aa"/></svg>'

it('callouts, folds, highlights and drawings show in all views, and tables stay in their place', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Looks', 'x')
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(drawing) })
  await hasText(ann, /#400x100/)
  const file = /\/files\/[^)]*/.exec(await ann.text())![0]
  await press(ann, 'ControlOrMeta+a')
  await ann.insertsMarkdown(
    [
      '> [!tip] Bring *boots*\n> It costs 15$-25$, ==not more==. Run `make up`.', '> [!faq]- Why?\n> Because.', '<details>\n<summary>More</summary>\n\nHidden words\n</details>',
      `<img src="${file}" width="200" alt="Plan">`, `- Above\n  | one | two |\n  | --- | --- |\n  | first | second |`, `|${' Unbreakableheading |'.repeat(9)}\n|${' - |'.repeat(9)}\n|${' x |'.repeat(9)}`, 'End',
    ].join('\n\n'),
  )
  await ann.sees('Saved')
  await page.locator('[data-test=sending]').waitFor({ state: 'detached' })
  const showsDrawing = (on: Page) =>
    eventually(async () => expect(await on.getByRole('img', { name: 'Plan' }).evaluate((image: HTMLImageElement) => [image.src.slice(0, 18), image.width, image.naturalWidth > 0])).toEqual(['data:image/svg+xml', 200, true]))
  await page.reload()
  await showsDrawing(page)
  expect(await page.locator('.nw-inline-code').getAttribute('spellcheck')).toBe('false')

  await page.getByRole('cell', { name: 'x' }).first().click()
  await ann.types('y')
  await hasText(ann, '| xy | x |')
  await ann.cursorAfter('fir')
  await press(ann, 'End')
  await ann.types('!')
  await hasText(ann, '| first! | second |')
  const box = async (selector: string) => (await page.locator(selector).last().boundingBox())!
  const [above, bar, editor, wide] = [await box('.cm-line:has-text("Above")'), await box('[role=toolbar]'), await box('.editor'), await box('.nw-table')]
  expect(bar.y).toBeGreaterThanOrEqual(above.y + above.height - 1)
  expect(bar.x).toBeGreaterThan(editor.x + 16)
  const pane = await box('[data-test=note-scroll]')
  expect(wide.x).toBeGreaterThan(pane.x)
  expect(wide.x + wide.width).toBeLessThan(pane.x + pane.width)
  await ann.expectAccessibleInLightAndDark('text-write')
  await page.setViewportSize({ width: 390, height: 844 })
  await ann.screenshot('text-write-narrow')
  await page.setViewportSize({ width: 1440, height: 900 })

  await mode(page, 'Read')
  await showsDrawing(page)
  await ann.expectAccessibleInLightAndDark('text-read')
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
  expect(await page.locator('.on-paper details[open]').count()).toBe(2)
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))

  const visitor = await visitorOf(ann)
  await showsDrawing(visitor.page)
  expect(await visitor.page.getByText('Hidden words').isVisible()).toBe(false)
  await visitor.page.getByText('More', { exact: true }).click()
  await visitor.page.getByText('Hidden words').waitFor()
  await visitor.screenshot('text-public')
})

it('24 MB of sound start at once and seek, on a line of 1 MB a second', async () => {
  const ann = await signedUp('Ann')
  const seconds = 3_000
  const sound = Buffer.concat([Buffer.from('RIFF\0\0\0\0WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data\0\0\0\0', 'latin1'), Buffer.alloc(8_000 * seconds, 128)])
  sound.writeUInt32LE(sound.length - 8, 4)
  sound.writeUInt32LE(sound.length - 44, 40)
  await ann.writes('Talk', 'Listen: ')
  await ann.page.locator('input[type=file]').setInputFiles({ name: 'talk.wav', mimeType: 'audio/wav', buffer: sound })
  await hasText(ann, 'talk.wav')
  await ann.page.locator('[data-test=sending]').waitFor({ state: 'detached', timeout: 60_000 })
  await ann.sees('Saved')
  const visitor = await visitorOf(ann)
  await ann.page.reload()
  await mode(ann.page, 'Read')

  for (const { page } of [ann, visitor]) {
    const line = await page.context().newCDPSession(page)
    await line.send('Network.enable')
    await line.send('Network.emulateNetworkConditions', { offline: false, latency: 50, downloadThroughput: 1e6, uploadThroughput: 1e6 })
    let received = 0
    line.on('Network.dataReceived', ({ dataLength }) => (received += dataLength))
    const begin = Date.now()
    await page.getByRole('article').getByText('talk.wav').click()
    const plays = (after: number) => page.waitForFunction((time) => (document.querySelector('audio')?.currentTime ?? 0) > time, after)
    await plays(0)
    console.log(`sound after ${Date.now() - begin} ms`)
    await page.locator('audio').evaluate((player: HTMLAudioElement, time) => (player.currentTime = time), seconds - 100)
    await plays(seconds - 99.9)
    expect(received).toBeLessThan(sound.length / 2)
  }
})

it('the address from Copy link is a link to the note: pasted, typed, and for a visitor', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Guide', 'Read ')
  const guide = page.url()
  const { accessToken } = await ask<{ accessToken: string }>('/api/v1/auth/login', '', { email: ann.account.email, password: ann.account.password })
  const { id } = await ask<{ id: string }>('/api/v1/notes', accessToken, { title: 'Setup', parentId: idOf(ann) })
  const address = `${stack().url}/n/${id}`

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((text) => navigator.clipboard.writeText(text), address)
  await press(ann, 'ControlOrMeta+v')
  await hasText(ann, `Read [Setup](/n/${id})`)
  await page.keyboard.insertText(` or ${address} first.`)
  await ann.sees('Saved')
  await eventually(async () => expect(await ann.body.innerText()).toBe('Read Setup or Setup first.'))

  await mode(page, 'Read')
  await page.locator('.prose').getByRole('link', { name: 'Setup', exact: true }).nth(1).click()
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Setup'))
  expect(page.context().pages()).toHaveLength(1)

  await page.goto(guide)
  await page.getByRole('button', { name: 'Share', exact: true }).first().click()
  await page.getByRole('button', { name: 'Create public link' }).click()
  await page.getByLabel('Also show the notes below').check()
  await page.getByRole('button', { name: 'Create link' }).click()
  const visitor = await at(newAccount('Visitor'))
  await visitor.page.goto(await page.locator('[data-test=hand-over]').inputValue())
  await visitor.page.getByRole('article').getByRole('link', { name: 'Setup', exact: true }).nth(1).click()
  await visitor.page.getByRole('heading', { name: 'Setup' }).waitFor()
})

it('a note whose only picture is a tag downloads as a zip file', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  ann.mayComplain(/404.*\/files\//)
  await ann.writes('Map', '<img src="/files/0190a5b4-0000-7000-8000-000000000001" width="100">')
  const [download] = await Promise.all([page.waitForEvent('download'), ann.exports('Markdown')])
  expect(download.suggestedFilename()).toBe('Map.zip')
})

it('a link that is struck through shows the line', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Rooms', 'The [~~attic~~](https://example.org) is booked.')
  const words = ann.page.locator('.cm-content').getByText('attic', { exact: true })
  expect(await words.evaluate((link) => getComputedStyle(link).textDecorationLine)).toBe('underline line-through')
})
