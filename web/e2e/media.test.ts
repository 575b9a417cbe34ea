// The viewer, the search in files, drawings and embeds.
import { readFile } from 'node:fs/promises'
import { expect, it } from 'vitest'
import { boxOf, press } from './editing'
import { eventually, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })
const phone = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true }
const button = ({ page }: Person, name: string) => page.getByRole('button', { name, exact: true })

it('a word in a PDF is found, and opens its page, which fits a phone and zooms', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Trips', 'See ')
  await ann.page.locator('input[type=file]').setInputFiles([
    { name: 'policy.pdf', mimeType: '', buffer: await readFile('../services/noteworks/demo/files/travel-policy.pdf') },
    { name: 'broken.pdf', mimeType: '', buffer: Buffer.from('%PDF-1.4 and no more') },
  ])
  await eventually(async () => expect(await ann.text()).toContain('broken.pdf'))
  await ann.sees('Saved')

  const reader = await at(ann.account, phone)
  const { page } = reader
  await reader.signsIn()
  await eventually(async () => {
    await page.goto(new URL('/search?q=reimbursement', page.url()).href)
    await page.getByText('policy.pdf, page 2').waitFor({ timeout: 3_000 })
  }, 100_000)
  await reader.screenshot('media-hit')
  await page.getByText('policy.pdf, page 2').click()
  const second = page.locator('[data-page="2"]')
  await second.locator('.viewer-found', { hasText: 'Reimbursement' }).waitFor()
  expect((await boxOf(second)).width).toBe(390)
  await reader.expectAccessibleInLightAndDark('media-pdf')

  const touch = await page.context().newCDPSession(page)
  const fingers = (apart: number) => [-apart, apart].map((x, id) => ({ x: 195 + x, y: 400, id }))
  await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(40) })
  await touch.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(80) })
  await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await eventually(async () => expect((await boxOf(second)).width).toBe(780))
  await press(reader, '0', '+')
  expect((await boxOf(second)).width).toBe(585)
  await reader.closesDialog()
  await page.waitForURL((address) => !address.search)
  await page.getByText('not searchable: damaged or protected').waitFor()
  await reader.screenshot('media-files')
})

it('a wide diagram fits its column, and the viewer enlarges it', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Steps', '')
  const steps = Array.from({ length: 16 }, (_, n) => `step${n}`).join(' --> ')
  await ann.insertsMarkdown(`\`\`\`mermaid\nflowchart LR\n${steps}\n\`\`\`\n\nBelow`)
  const diagram = page.locator('.diagram > img')
  expect((await boxOf(diagram)).width).toBeLessThanOrEqual((await boxOf(page.locator('.cm-content'))).width)
  await diagram.hover()
  await button(ann, 'Enlarge the diagram').click()
  const large = page.getByRole('dialog').getByRole('img')
  const fitted = await boxOf(large)
  await large.dblclick()
  const zoomed = await boxOf(large)
  expect(zoomed.width / fitted.width).toBeCloseTo(2.25)
  await page.mouse.down()
  await page.mouse.move(fitted.width / 2 - 100, fitted.y + fitted.height / 2)
  await page.mouse.up()
  expect((await boxOf(large)).x).toBeCloseTo(zoomed.x - 100, -1)
  await ann.screenshot('media-diagram')

  const note = page.url()
  await page.goBack()
  await large.waitFor({ state: 'detached' })
  expect(page.url()).toBe(note)
})

async function draws({ page }: Person, words: string, x: number) {
  await page.locator('.excalidraw canvas.interactive').dblclick({ position: { x, y: 500 } })
  await page.locator('textarea.excalidraw-wysiwyg').fill(words)
  await page.keyboard.press('Escape')
}

const picturesOf = ({ page }: Person) =>
  page
    .locator('.picture img')
    .evaluateAll((all) => all.map((one) => atob(one.getAttribute('src')?.split(',')[1] ?? '')))
const wordsIn = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, words]) => words).join(' ')
const sees = (person: Person, ...words: string[]) =>
  eventually(async () => expect((await picturesOf(person)).map(wordsIn)).toEqual(words))

it('a drawing survives a reload, and goes below one that a colleague has saved meanwhile', async () => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  for (const person of [ann, ben]) person.mayComplain(/404.*\/files\//) // a slow upload follows its link
  const title = `Sketch ${Date.now()}`
  await ann.writes(title, 'The plan:')
  await ann.shares(ben.account, 'can edit')
  await ann.closesDialog()
  await ben.opens(title)
  await ann.cursorAfter('plan:')
  await press(ann, 'Enter')
  await ann.types('/draw')
  await ann.page.getByRole('option', { name: 'Drawing' }).click()
  await draws(ann, 'Build', 500)
  await ann.screenshot('media-drawing')
  await ann.page.locator('.App-toolbar__extra-tools-trigger').click()
  await ann.screenshot('media-drawing-tools')
  expect(await ann.page.locator('.excalidraw').innerText()).not.toMatch(/embed|library|mermaid/i)
  const second = await ann.page.context().newPage()
  await second.goto(ann.page.url())
  await second.getByText('The plan:').last().click() // the drawing, which the first tab has open, would cover it
  await second.close()
  await ann.page.reload()
  await ann.page.locator('.excalidraw canvas.interactive').waitFor()
  await button(ann, 'Save').click()
  for (const person of [ann, ben]) await sees(person, 'Build')
  expect((await picturesOf(ben))[0]).toContain('src: url(data:font/woff2;base64,')

  await ann.page.locator('.picture img').dblclick()
  await draws(ann, 'Test', 300)
  await ben.page.locator('.picture img').click()
  await ben.screenshot('media-drawing-card')
  await button(ben, 'Edit drawing').click()
  await draws(ben, 'Ship', 1000)
  await button(ben, 'Save').click()
  for (const person of [ann, ben]) await sees(person, 'Build Ship')
  await button(ann, 'Save').click()
  for (const person of [ann, ben]) await sees(person, 'Build Ship', 'Build Test')

  await ann.page.locator('.picture img').first().dblclick()
  await draws(ann, 'Oops', 300)
  await button(ann, 'Cancel').click()
  await button(ann, 'Discard').click()
  await ann.page.locator('.excalidraw').waitFor({ state: 'detached' })
  await sees(ann, 'Build Ship', 'Build Test')
})

it('the first drawing of an empty note survives a reload, and is saved without a network', async () => {
  const ann = await signedUp('Ann')
  await ann.page
    .getByRole('button', { name: /^New note/ })
    .first()
    .click()
  await ann.page.locator('.cm-content').click()
  await ann.types('/draw')
  await ann.page.getByRole('option', { name: 'Drawing' }).click()
  await draws(ann, 'Build', 500)
  await ann.page.locator('#app').getByText('Saved', { exact: true }).waitFor({ state: 'attached' })
  await ann.page.reload()
  await ann.page.locator('.excalidraw canvas.interactive').waitFor()
  await ann.page.waitForFunction(() =>
    [...document.fonts].some((font) => font.family.includes('Excalifont') && font.status === 'loaded'),
  )
  ann.mayComplain(/ERR_INTERNET_DISCONNECTED|workers for subsetting|WebSocket/)
  await ann.page.context().setOffline(true)
  await button(ann, 'Save').click()
  await sees(ann, 'Build')
  expect((await picturesOf(ann))[0]).toContain('src: url(data:font/woff2;base64,')
})

it('an address becomes an embed by a click, and a reader loads it by another', async () => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  const asked: string[] = []
  await ben.page.route('https://www.loom.com/**', (route) => {
    asked.push(route.request().url())
    return route.fulfill({ contentType: 'text/html', body: '<p>The film</p>' })
  })
  const title = `Demo ${Date.now()}`
  const address = 'https://www.loom.com/share/0a1b?t=5'
  await ann.writes(title, '')
  await ann.insertsMarkdown(address)
  await ann.screenshot('media-embed-offer')
  await button(ann, 'Show as embed').click()
  expect(await ann.text()).toBe(`[${address}](${address} "embed")`)
  await ann.expectAccessibleInLightAndDark('media-embed')
  await ann.shares(ben.account, 'can view')
  await ben.opens(title)
  const load = button(ben, 'Show the content from www.loom.com')
  await load.waitFor()
  expect(asked).toEqual([])
  await load.click()
  await ben.page.frameLocator('iframe').getByText('The film').waitFor()
  expect(asked).toEqual(['https://www.loom.com/embed/0a1b?t=5'])
  await ann.closesDialog()
  await button(ann, 'Show as link').click()
  expect(await ann.text()).toBe(address)

  await press(ann, 'ControlOrMeta+a', 'Delete')
  await ann.insertsMarkdown(`[${address} by Ann](${address} "embed")`)
  await button(ann, 'Show as link').click()
  expect(await ann.text()).toBe(`[${address} by Ann](${address})`)
})

it('an embed keeps what its page has not saved while the writer scrolls, types and changes the mode', async () => {
  const ann = await signedUp('Ann')
  await ann.page.route('https://www.loom.com/**', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<title>Film</title><input aria-label="Remark">' }),
  )
  await ann.writes('Long', '')
  await ann.insertsMarkdown(`[Film](https://www.loom.com/share/0a1b "embed")${'\n\nA line.'.repeat(600)}`)
  await press(ann, 'ControlOrMeta+Home')
  const load = button(ann, 'Show the content from www.loom.com')
  await load.click()
  const remark = ann.page.frameLocator('iframe').getByLabel('Remark')
  await remark.fill('Not saved')
  await ann.screenshot('media-embed-dock')
  await ann.body.focus()
  await press(ann, 'ControlOrMeta+End')
  await ann.page.keyboard.type(' More.')
  await load.waitFor({ state: 'detached' })
  await press(ann, 'ControlOrMeta+f', 'Escape')
  await ann.screenshot('media-embed-dock-end')
  await ann.page.getByRole('button', { name: 'Read', exact: true }).click()
  await load.click()
  await ann.screenshot('media-embed-dock-read')
  await ann.page.getByRole('button', { name: 'Write', exact: true }).click()
  expect(await remark.inputValue()).toBe('Not saved')
  await button(ann, 'Close').click()
  await ann.page.locator('iframe').waitFor({ state: 'detached' })
})
