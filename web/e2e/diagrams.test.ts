import { expect, it } from 'vitest'
import { eventually, newAccount, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const flow = '```mermaid\nflowchart LR\n  idea[An idea] -- becomes --> note[A note]\n```'

it('is drawn in writing, reading and printing, and its words are told', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const diagrams = page.getByRole('img', { name: /^Diagram: .*An idea.*A note/ })
  await ann.writes('Drawn', `First\n\n${flow}\n\nThe end`)
  await diagrams.waitFor()
  const { width, height } = (await diagrams.boundingBox())!
  expect(height).toBeLessThan(width)
  expect(await diagrams.evaluate((image: HTMLImageElement) => image.complete && image.naturalWidth > 0)).toBe(true)
  await ann.expectAccessibleInLightAndDark('diagram')

  // The cursor in it shows its source.
  await diagrams.click()
  await page.locator('.cm-line', { hasText: 'becomes' }).waitFor()
  expect(await diagrams.count()).toBe(0)
  await page.locator('.cm-content').getByText('The end').click()
  await diagrams.waitFor()
  expect(await ann.text()).toBe(`First\n\n${flow}\n\nThe end`)

  await page.getByRole('button', { name: 'Read', exact: true }).click()
  await page.getByRole('article').getByRole('img', { name: /^Diagram: / }).waitFor()
  await ann.expectAccessibleInLightAndDark('diagram-reading')
})

it('is printed also if it was never on the screen', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Long', `${'Some words.\n\n'.repeat(60)}${flow}`)
  await page.reload()
  await ann.body.waitFor()
  await eventually(async () => {
    const isThere = await page.evaluate(() => {
      dispatchEvent(new Event('beforeprint'))
      const image = document.querySelector<HTMLImageElement>('.on-paper .diagram > img')
      return image?.complete && image.naturalWidth > 0
    })
    expect(isThere).toBe(true)
  })
  await page.evaluate(() => dispatchEvent(new Event('afterprint')))
  await page.pdf({ path: 'screenshots/diagram.pdf', preferCSSPageSize: true })
})

it('is drawn on the page for a public link, where a wide one fits a phone', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Shared', `\`\`\`mermaid\nflowchart LR\n${Array.from({ length: 9 }, (_, index) => `n${index}[Step ${index}] --> n${index + 1}`).join('\n')}\n\`\`\``)
  await ann.page.getByRole('button', { name: 'Share', exact: true }).first().click()
  const dialog = ann.page.getByRole('dialog')
  await dialog.getByRole('button', { name: 'Create public link' }).click()
  await dialog.getByRole('button', { name: 'Create link' }).click()
  const address = await dialog.locator('[data-test=hand-over]').inputValue()

  const reader = await at(newAccount('Reader'), { viewport: { width: 390, height: 740 } })
  await reader.page.goto(address)
  await reader.page.getByRole('img', { name: /^Diagram: .*Step 8/ }).waitFor()
  await reader.expectAccessibleInLightAndDark('diagram-link')
  expect(await reader.page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
})

it('says what is wrong with a diagram, and shows its source', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  await ann.writes('Wrong', '```mermaid\nflowchart LR\n  a --> ]\n```\n\n```mermaid\nhello\n```\n\nThe end')
  await page.getByText(/because of line 2: Unexpected/).waitFor()
  await page.getByText('The first line must say').waitFor()
  await page.locator('.cm-content').getByText('a --> ]').waitFor()
  await ann.expectAccessibleInLightAndDark('diagram-wrong')
})

it('does not draw one that nobody could read', async () => {
  const ann = await signedUp('Ann')
  const arrows = Array.from({ length: 2_000 }, (_, index) => `n${(index * 7) % 97}-->n${(index * 13) % 89}`).join(';')
  await ann.writes('Large', `\`\`\`mermaid\nflowchart TD\n${arrows}\n\`\`\`\n\nThe end`)
  await ann.page.getByText('too large to be drawn').waitFor()
})
