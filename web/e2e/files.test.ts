import { readFile } from 'node:fs/promises'
import { crc32 } from 'node:zlib'
import type { Page } from 'playwright-core'
import { describe, expect, it } from 'vitest'
import { holds } from './holds'
import { type Chosen, film, hand, picture } from './picture'
import { eventually, newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser()

const adds = ({ page }: Person, ...files: Chosen[]) => page.locator('input[type=file]').setInputFiles(files)

/** The pictures on the page that have loaded, with the sizes at which they show. */
const picturesOn = (page: Page) =>
  page.locator('.picture img').evaluateAll((all) => (all as HTMLImageElement[]).filter((one) => one.naturalWidth > 0).map((one) => `${one.alt} ${one.naturalWidth}x${one.naturalHeight}`))

describe('files in a note', () => {
  it('show on the other screen, in their place', async () => {
    const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
    const title = `Figures ${Date.now()}`
    await ann.writes(title, 'The curve goes up.')
    await ann.shares(ben.account, 'can view')
    await ann.closesDialog()
    await ben.opens(title)

    await ann.cursorAfter('up.')
    await adds(ann, await picture(ann, 'curve [1].png'))
    for (const person of [ann, ben]) await eventually(async () => expect(await picturesOn(person.page)).toEqual(['curve [1].png 640x240']))
    expect(await ann.text()).toMatch(/^The curve goes up\.\n\n!\[curve \\\[1\\]\.png]\(\/files\/[0-9a-f-]{36}#640x240\)\n$/)
    await ann.expectAccessibleInLightAndDark('files-writing')
    await ben.expectAccessibleInLightAndDark('files-reading')

    await ann.page.getByRole('button', { name: 'Enlarge' }).click()
    expect((await ann.page.getByRole('dialog').getByRole('img').boundingBox())!.width).toBeGreaterThan(1200)
    await ann.screenshot('files-preview')
    await ann.closesDialog()

    // Others are named, and saved by a click.
    const report = { name: 'report.csv', mimeType: 'text/csv', buffer: Buffer.from('a,b\n1,2\n') }
    await adds(ann, report)
    const saved = ben.page.waitForEvent('download')
    await ben.page.getByRole('button', { name: 'report.csv' }).click()
    const file = await saved
    expect(file.suggestedFilename()).toBe('report.csv')

    const whole = ben.page.waitForEvent('download')
    await ben.exports('Markdown')
    expect((await whole).suggestedFilename()).toBe(`${title}.zip`)

    // Sound opens in place.
    const sound = { name: 'call.wav', mimeType: 'audio/wav', buffer: Buffer.concat([Buffer.from('RIFF\x2c\0\0\0WAVEfmt \x10\0\0\0\x01\0\x01\0\x40\x1f\0\0\x40\x1f\0\0\x01\0\x08\0data\x08\0\0\0', 'latin1'), Buffer.alloc(8, 128)]) }
    await adds(ann, sound)
    await ben.page.getByRole('button', { name: 'call.wav' }).click()
    await eventually(async () => expect(await ben.page.locator('audio').evaluate((player) => (player as HTMLAudioElement).duration)).toBeGreaterThan(0))
  })

  it('arrive anywhere on the note, whatever else the clipboard has, and keep their names', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Budget', 'First')
    const file = (name: string, mimeType = 'text/csv') => ({ name, mimeType, buffer: Buffer.from('a,b') })
    const has = (text: string) => eventually(async () => expect(await ann.text()).toContain(text))
    await hand(ann.body, 'paste', file('image.png', 'image/png'), { 'text/plain': 'Memo', 'text/html': '<p>Memo</p>' })
    await has('Memo')
    await hand(ann.body, 'paste', file('Plän.csv'), { 'text/plain': '/home/ann/Plän.csv' })
    await has('[Plän.csv]')
    await page.keyboard.press('ControlOrMeta+a')
    await hand(page.getByRole('textbox', { name: 'Title' }), 'paste', file('title.csv'))
    await has('[title.csv]')
    await has('Memo')
    await page.getByRole('button', { name: 'Read', exact: true }).click()
    await hand(page.locator('[data-test=note-scroll]'), 'drop', file('margin.csv'))
    await has('[margin.csv]')
    await page.getByRole('button', { name: /^Comments/ }).click()
    await page.getByRole('button', { name: 'Comment on the note' }).click()
    const comment = page.getByRole('textbox', { name: 'Write a comment' })
    await hand(comment, 'drop', file('comment.csv'))
    await page.getByText('A file cannot be added here.').first().waitFor()
    expect(await comment.textContent()).not.toContain('a,b')
    await page.getByRole('button', { name: 'Close this panel' }).click()
    expect(await ann.text()).not.toMatch(/image\.png|home|comment/)

    await ann.cursorAfter('Plän.cs')
    await page.keyboard.type(' of May ')
    await eventually(async () => expect(await waiting(page)).toBe(0))
    await ann.sees('Saved')
    await page.reload()
    await page.getByRole('button', { name: 'Read', exact: true }).click()
    const saved = page.waitForEvent('download')
    await page.getByRole('article').getByRole('button', { name: 'of May' }).click()
    expect((await saved).suggestedFilename()).toBe('Plän.csv')
  })

  it('are pasted and dropped, and open in place on a phone', async () => {
    const ann = await at(newAccount('Ann'), {
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      isMobile: true,
      serviceWorkers: 'block', // it would answer instead of the routes below
    })
    const { page } = ann
    await ann.signsUp()
    await ann.writes('Visit', 'First\n\nLast')
    const saves = async (click: () => Promise<void>) => {
      const [file] = await Promise.all([page.waitForEvent('download'), click()])
      return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'latin1') }
    }
    expect(await saves(() => ann.exports('Markdown'))).toEqual({ name: 'Visit.md', text: '# Visit\n\nFirst\n\nLast' })

    expect(await page.getByText('camera data').count()).toBe(0)
    await hand(page.locator('.cm-line', { hasText: 'First' }), 'drop', withPlace(await picture(ann, 'dropped.png')))
    await eventually(async () => expect(await ann.text()).toMatch(/^First\n\n!\[dropped\.png].*\n+Last$/))
    await ann.cursorAfter('Last')
    const pdf = { name: 'plan.pdf', mimeType: 'application/pdf', buffer: await page.pdf() }
    const sending = await holds(page, '**/files?*')
    for (const file of [withPlace(await picture(ann, 'pasted.png')), await film(ann, 'walk.webm'), pdf]) {
      await hand(ann.body, 'paste', file)
      await eventually(async () => expect(await ann.text()).toContain(file.name))
      await ann.types('\n')
    }
    await page.getByText('plan.pdf Sending: 0 %').evaluate((line) => line.scrollIntoView({ block: 'center' }))
    expect(await page.evaluate(() => document.documentElement.scrollHeight), 'only the note scrolls').toBe(844)
    await ann.expectAccessibleInLightAndDark('files-phone-writing')
    sending()
    await page.locator('[data-test=stripped]').filter({ hasText: 'pasted.png' }).getByRole('button', { name: 'Keep place and camera data' }).click()
    await page.getByText('Readers can now see where').first().waitFor()
    await eventually(async () => expect(await waiting(page)).toBe(0))
    await ann.sees('Saved')

    // The text is in its place before the pictures have arrived.
    const arrive = await holds(page, '**/api/v1/files/*')
    await page.reload()
    await page.getByRole('button', { name: 'Read', exact: true }).click()
    const walk = page.getByRole('article').getByRole('button', { name: 'walk.webm' })
    const place = await walk.boundingBox()
    expect(await picturesOn(page)).toEqual([])
    arrive()
    await eventually(async () => expect(await picturesOn(page)).toEqual(['dropped.png 640x240', 'pasted.png 640x240']))
    expect(await walk.boundingBox()).toEqual(place)

    const save = () => saves(() => page.getByRole('dialog').getByRole('button', { name: 'Save the picture' }).click())
    await page.getByRole('button', { name: 'Enlarge “dropped.png”' }).click()
    expect((await save()).text).not.toContain('Lisbon')
    await ann.expectAccessibleInLightAndDark('files-phone-preview')
    await ann.closesDialog()
    await page.getByRole('img', { name: 'pasted.png' }).click()
    expect((await save()).text).toContain('Lisbon')
    await ann.closesDialog()

    await walk.click()
    await eventually(async () => expect(await page.locator('video').evaluate((player) => (player as HTMLVideoElement).videoWidth)).toBe(300))
    await page.getByRole('button', { name: 'plan.pdf' }).click()
    await page.getByRole('dialog', { name: 'plan.pdf' }).getByRole('button', { name: 'Save the file' }).waitFor()
    await ann.closesDialog()
    await page.locator('video').evaluate((player) => player.scrollIntoView())
    await ann.screenshot('files-phone-reading')
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  })

  it('in a new note arrive, although its author leaves before it has reached the server', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await ann.writes('Before', 'text')
    let reached = () => {}
    const held = new Promise<void>((go) => (reached = go))
    await page.route('**/api/v1/notes', async (route) => {
      if (route.request().method() === 'POST') await held
      await route.continue()
    })
    await page.getByRole('button', { name: 'New note' }).first().click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe(''))
    await ann.title.fill('Begun')
    await adds(ann, await picture(ann, 'new.png'))
    await eventually(async () => expect(await picturesOn(page)).toEqual(['new.png 640x240']))
    await ann.opens('Before')
    const sent = page.waitForResponse((one) => one.request().method() === 'POST' && one.url().includes('/files?') && one.ok())
    reached()
    await sent
  })

  it('that the disk has no room for say so in view, also after a reload, and can be sent later', async () => {
    const ann = await at(newAccount('Ann'), { serviceWorkers: 'block' }) // it would respond instead of the route
    const { page } = ann
    await ann.signsUp()
    await ann.writes('Budget', 'Figures.')
    ann.mayComplain(/status of 403/)
    const refusal = { status: 403, code: 'disk-limit-reached', title: 'Forbidden', detail: 'Too full.' }
    await page.route('**/api/v1/**/files**', (route) =>
      route.fulfill({ status: 403, contentType: 'application/problem+json', json: refusal }),
    )
    const notice = page.getByText('“report.csv” is only on this device. The server’s disk is too full').first()
    await adds(ann, { name: 'report.csv', mimeType: 'text/csv', buffer: Buffer.from('a,b\n1,2\n') })
    await notice.waitFor()
    await eventually(async () => expect(await ann.text()).toContain('report.csv'))

    await page.reload()
    await notice.waitFor()
    await ann.screenshot('files-refused')
    await page.unrouteAll()
    const retry = page.getByRole('button', { name: 'Try again' })
    await Promise.all([page.waitForResponse((one) => one.url().includes('/files') && one.ok()), retry.click()])
    await retry.waitFor({ state: 'detached' })
  })

  it('that were added offline are sent when the network is back, also after the page was closed', async () => {
    const ann = await signedUp('Ann')
    ann.mayComplain(/ERR_INTERNET_DISCONNECTED|WebSocket/)
    const title = `Travel ${Date.now()}`
    await ann.writes(title, 'Look:')
    const offline = (on: boolean) => ann.page.context().setOffline(on)
    const photo = await picture(ann, 'sea.png')
    await ann.page.waitForFunction(async () => (await navigator.serviceWorker.getRegistration())?.active)
    await offline(true)
    await adds(ann, photo)
    await eventually(async () => expect(await picturesOn(ann.page)).toEqual(['sea.png 640x240']))
    await ann.page.locator('[data-test=sending]').waitFor()
    await ann.page.close()
    await offline(false)

    const page = await ann.page.context().newPage()
    await page.goto('/recent')
    await page.locator('[data-list-item]').filter({ hasText: title }).click()
    await eventually(async () => expect(await waiting(page)).toBe(0), 40_000)
    const answer = page.waitForResponse((one) => one.url().includes('/api/v1/files/') && one.ok())
    await page.reload() // nothing of the picture is left on the device
    await answer
    await eventually(async () => expect(await picturesOn(page)).toEqual(['sea.png 640x240']))
  })
})

/** The picture with a block of camera data behind its header. */
function withPlace({ buffer, ...file }: Chosen): Chosen {
  const header = 33
  const block = Buffer.from('\0\0\0\x20eXIfMM\0*\0\0\0\x08\0\x01\x01\x0f\0\x02\0\0\0\x06\0\0\0\x1a\0\0\0\0Lisbon\0\0\0\0', 'latin1')
  block.writeUInt32BE(crc32(block.subarray(4, -4)), block.length - 4)
  return { ...file, buffer: Buffer.concat([buffer.subarray(0, header), block, buffer.subarray(header)]) }
}

/** How many files are on the device and not sent. */
const waiting = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<number>((found, failed) => {
        const open = indexedDB.open('noteworks-files')
        open.onerror = () => failed(open.error!)
        open.onsuccess = () => {
          const count = open.result.transaction('files').objectStore('files').count()
          count.onsuccess = () => found(count.result)
        }
      }),
  )
