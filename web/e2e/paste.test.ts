import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { hasText, press } from './editing'
import { sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const paste = (field: Locator, content: Record<string, string>) =>
  field.evaluate((target, content) => {
    const clipboardData = new DataTransfer()
    for (const [type, text] of Object.entries(content)) clipboardData.setData(type, text)
    target.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, content)

it('the app says what a paste has lost', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Report', 'See: ')
  await paste(ann.body, { 'text/html': '<b>Sales</b><img src="cid:chart">', 'text/plain': 'Sales' })
  await ann.page.getByText('1 picture or embedded item could not be pasted.').first().waitFor()
  expect(await ann.text()).toContain('Sales')
  await paste(ann.title, { 'text/plain': 'a'.repeat(301) })
  await ann.page.getByText('This field takes 300 characters.').first().waitFor()
})

it('text is copied, pasted and dragged by the browser', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await ann.writes('Commands', '`a **b**` and more')
  await press(ann, 'ControlOrMeta+a', 'ControlOrMeta+x')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('a **b** and more')
  await press(ann, 'ControlOrMeta+v', 'Enter', 'ControlOrMeta+Shift+v')
  await hasText(ann, '`a **b**` and more\n\na \\*\\*b\\*\\* and more')

  await press(ann, 'ControlOrMeta+Home', 'Shift+End')
  const line = ann.body.locator('.cm-line').last()
  const targetPosition = { x: (await line.boundingBox())!.width - 5, y: 10 }
  // CodeMirror takes a first step of 10 pixels for a new selection.
  await ann.body.locator('.nw-inline-code').first().dragTo(line, { targetPosition, steps: 100 })
  await hasText(ann, '\n\na \\*\\*b\\*\\* and more`a **b**` and more')
})
