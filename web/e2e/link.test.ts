import { readFile } from 'node:fs/promises'
import { describe, expect, it } from 'vitest'
import { picture } from './picture'
import { eventually, newAccount, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser()

describe('a public link', () => {
  it('shows a note with its picture to a stranger with the password, until it is ended', async () => {
    const ann = await signedUp('Ann')
    const icon = `${stack().url}/icon.svg`
    await ann.writes('Summer party', `## Bring\n\n- [x] Plates\n- [ ] **Salad**\n\n| Who | What |\n| --- | --- |\n| Ben | Bread |\n\n![The tent](${icon})`)
    await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
    const dialog = ann.page.getByRole('dialog')
    await dialog.getByRole('button', { name: 'Create public link' }).click()
    await dialog.getByLabel('Expires').selectOption({ label: 'After 7 days' })
    await dialog.getByLabel('Password (optional)').fill('quiet garden lantern')
    await ann.expectAccessibleInLightAndDark('link-form')
    await dialog.getByRole('button', { name: 'Create link' }).click()
    const address = await dialog.locator('[data-test=hand-over]').inputValue()
    await dialog.locator('[data-test=link]').getByText('not opened yet').waitFor()
    await ann.page.setViewportSize({ width: 360, height: 740 })
    await ann.expectAccessibleInLightAndDark('link-made')

    const reader = await at(newAccount('Reader'), { viewport: { width: 360, height: 740 } })
    reader.mayComplain(/status of (403|404)/) // the answers without a password, and after the end
    const { page } = reader
    await page.goto(address)
    await page.getByRole('heading', { name: 'This note needs a password' }).waitFor()
    expect(await page.getByText('Salad').count()).toBe(0)
    await page.getByLabel('Password').fill('something else')
    await page.keyboard.press('Enter')
    await page.getByRole('alert').getByText('This password is wrong.').waitFor()
    await reader.expectAccessibleInLightAndDark('link-password')
    await page.getByLabel('Password').fill('quiet garden lantern')
    await page.getByRole('button', { name: 'Open the note' }).click()
    await page.getByRole('heading', { name: 'Summer party' }).waitFor()
    await page.getByRole('button', { name: /Show “The tent” from/ }).click()
    const picture = page.getByRole('img', { name: 'The tent' })
    await eventually(async () => expect(await picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0))
    await reader.expectAccessibleInLightAndDark('link-phone')
    await page.setViewportSize({ width: 1280, height: 800 })
    await reader.expectAccessibleInLightAndDark('link')
    expect(page.url()).toBe(address)
    await page.reload() // the password is not asked again
    await page.getByRole('heading', { name: 'Summer party' }).waitFor()

    await dialog.getByRole('button', { name: 'Revoke link' }).click()
    await ann.page.getByRole('dialog', { name: 'Revoke this' }).getByRole('button', { name: 'Revoke link' }).click()
    await ann.page.getByText('The link is revoked.').first().waitFor()
    await page.reload()
    await page.getByRole('heading', { name: 'There is no note at this link' }).waitFor()
    expect(await page.getByText('Salad').count()).toBe(0)
    await reader.screenshot('link-ended')
  })

  it('shows the pictures in a note, and hands out its files', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Figures', 'The curve goes up.\n\n')
    const plan = { name: 'plan.bin', mimeType: 'application/octet-stream', buffer: Buffer.alloc(700_000, 'a plan') }
    await ann.page.locator('input[type=file]').setInputFiles([await picture(ann, 'curve.png'), plan])
    await eventually(async () => expect(await ann.text()).toMatch(/curve\.png[^]*plan\.bin/))
    await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
    const dialog = ann.page.getByRole('dialog')
    await dialog.getByRole('button', { name: 'Create public link' }).click()
    await dialog.getByLabel('Password (optional)').fill('quiet garden lantern')
    await dialog.getByRole('button', { name: 'Create link' }).click()
    const address = await dialog.locator('[data-test=hand-over]').inputValue()

    const reader = await at(newAccount('Reader'), { viewport: { width: 360, height: 740 } })
    reader.mayComplain(/status of 403/) // the answer without a password
    const { page } = reader
    await page.goto(address)
    await page.getByLabel('Password').fill('quiet garden lantern')
    await page.getByRole('button', { name: 'Open the note' }).click()
    const curve = page.getByRole('img', { name: 'curve.png' })
    await eventually(async () => expect(await curve.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(640))
    await reader.expectAccessibleInLightAndDark('link-picture')
    const saved = page.waitForEvent('download')
    await page.getByRole('link', { name: 'plan.bin' }).click()
    expect(plan.buffer.equals(await readFile(await (await saved).path()))).toBe(true)
  })

  it('lets a stranger comment, and the author answer', async () => {
    const ann = await signedUp('Ann')
    await ann.writes('Menu', 'Soup and bread.')
    await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
    const dialog = ann.page.getByRole('dialog')
    await dialog.getByRole('button', { name: 'Create public link' }).click()
    await dialog.getByLabel('Everybody with the link').selectOption({ label: 'can read, and read and write comments' })
    await dialog.getByRole('button', { name: 'Create link' }).click()
    const address = await dialog.locator('[data-test=hand-over]').inputValue()
    await dialog.locator('[data-test=link]').getByText('can comment').waitFor()
    await ann.closesDialog()

    const reader = await at(newAccount('Reader'), { viewport: { width: 360, height: 740 } })
    const { page } = reader
    await page.goto(address)
    await page.getByLabel('Your name').fill('Lena')
    await page.getByLabel('Write a comment').fill('Is the soup 2*3*4 dl?')
    await page.reload() // what is typed stays in the tab
    await page.getByLabel('Your name').fill('Lena')
    await page.getByRole('button', { name: 'Send' }).click()
    await page.getByRole('article').getByText('Is the soup 2*3*4 dl?').waitFor()
    expect(await page.getByLabel('Write a comment').inputValue()).toBe('')

    await ann.page.getByRole('button', { name: 'Comments: one open thread' }).click()
    const thread = ann.page.locator('[data-test=thread]')
    await thread.getByText('Lena').waitFor()
    await thread.getByText('visitor ·').waitFor()
    await thread.getByRole('button', { name: 'Reply' }).click()
    await ann.page.getByRole('textbox', { name: 'Reply' }).fill('It is.')
    await thread.getByText('Visitors can read this').waitFor()
    await thread.locator('form').getByRole('button', { name: 'Reply' }).click()
    await thread.getByRole('listitem').getByText('It is.').waitFor()
    await page.reload()
    await page.getByRole('button', { name: 'Reply' }).click()
    await page.getByLabel('Reply').fill('Lovely!')
    await reader.expectAccessibleInLightAndDark('link-comments')
    await page.getByRole('button', { name: 'Send' }).first().click()
    await thread.getByText('Lovely!').waitFor()
    await ann.expectAccessibleInLightAndDark('guest-comments')
  })
})
