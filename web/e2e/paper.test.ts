import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { picture } from './picture'
import { eventually, type Person, stack, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

const everything = `
## What is new?

See [below](#what-is-new) and the footnote[^1]. It costs $a^2$.

\`\`\`go
func main() {}
\`\`\`

\`\`\`mermaid
flowchart LR
  idea[An idea] --> note[A note]
\`\`\`

<script>document.title = 'run'</script><img src=x onerror="document.title = 'run'">
[x](javascript:document.title='run') ![far](https://example.org/far.png)

[^1]: The end`

/** A note with a picture that has left the screen. */
async function written(): Promise<Person> {
  const ann = await signedUp('Ann')
  await ann.writes('All </title><script>document.title = 1</script>', `${everything}\n\n${'Some words.\n\n'.repeat(80)}`)
  await ann.page.locator('.cm-content').press('Control+Home')
  await ann.page.locator('input[type=file]').setInputFiles([await picture(ann, 'curve.png')])
  await ann.page.locator('.picture img').waitFor()
  await ann.page.locator('.cm-content').press('Control+End')
  await eventually(async () => expect(await ann.page.locator('.picture img').count()).toBe(0))
  await ann.sees('Saved')
  return ann
}

/** What a page shows that was drawn: pictures with their widths, and how many formulas and coloured words. */
const drawnOn = (page: Page, within: string) =>
  page.locator(within).evaluate((text) => ({
    pictures: [...text.querySelectorAll('img')].map((image) => `${image.alt.slice(0, 9)} ${image.naturalWidth > 0}`),
    formulas: text.querySelectorAll('math').length,
    isColoured: text.querySelectorAll('.tok-keyword').length > 0,
    buttons: text.querySelectorAll('button').length,
  }))
const all = { pictures: ['curve.png true', 'Diagram:  true'], formulas: 1, isColoured: true, buttons: 0 }

it('a note becomes one file that needs nothing else and runs nothing', async () => {
  const ann = await written()
  const saved = ann.page.waitForEvent('download')
  await ann.exports('HTML')
  const file = await saved
  expect(file.suggestedFilename()).toBe('All --title--script-document.title = 1--script-.html')
  const path = await file.path()
  const start =
    /^<!doctype html><html lang="en-US"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy"/
  expect(await readFile(path, 'utf8')).toMatch(start)

  const page = await ann.page.context().newPage()
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await page.route('**', async (route) => route.fulfill({ body: await readFile(path), contentType: 'text/html' }))
  await page.goto('http://elsewhere.test/note.html')
  expect(await drawnOn(page, 'article')).toEqual(all)
  expect(await page.title()).toBe('All </title><script>document.title = 1</script>')
  expect(asked.filter((url) => !url.startsWith('data:'))).toEqual(['http://elsewhere.test/note.html'])
  expect(await page.locator('script, [onerror], a[href^="javascript:"]').count()).toBe(0)
  await page.getByRole('link', { name: 'below' }).click()
  expect(await page.locator(':target').innerText()).toBe('What is new?')
  await page.getByRole('link', { name: '1', exact: true }).click()
  expect(await page.locator(':target').innerText()).toContain('The end')
  for (const [colorScheme, colour] of [['light', 'rgb(255, 255, 255)'], ['dark', 'rgb(24, 25, 29)']] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await page.locator('body').evaluate((body) => getComputedStyle(body).backgroundColor)).toBe(colour)
    await page.screenshot({ path: `screenshots/note-as-html-${colorScheme}.png` })
  }
})

it('a note is printed complete, by the menu and by the keyboard', async () => {
  const ann = await written()
  const { page } = ann
  await page.evaluate(() => (window.print = () => void (document.documentElement.dataset.printed = 'yes'))) // a printer's dialog stops the test
  for (const print of [() => ann.exports('Print'), () => page.keyboard.press('Control+p')]) {
    await print()
    await page.locator('html[data-printed]').waitFor({ state: 'attached' })
    expect(await drawnOn(page, '.on-paper')).toEqual(all)
    await page.evaluate(() => {
      delete document.documentElement.dataset.printed
      dispatchEvent(new Event('afterprint'))
    })
    expect(await page.locator('.on-paper').count()).toBe(0)
  }
})

/** Opens a handbook whose notes link to each other, and to a note outside. One branch is archived. */
async function handbook(): Promise<{ ann: Person; outside: string }> {
  const ann = await signedUp('Ann')
  const { email, password } = ann.account
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const [top, travel, trains, meals, outside] = Array.from({ length: 5 }, () => crypto.randomUUID())
  const items = [
    { id: outside, title: 'Canteen' },
    { id: top, title: 'Handbook', body: `Welcome. Start with [the prices](/n/${trains}#prices), or visit the [Canteen](/n/${outside}).` },
    { id: travel, parentId: top, title: 'Travel', body: `## Prices\n\n> [!tip] Ask first\n> Flights need a signature.[^1]\n\n[^1]: Of the office.` },
    { id: trains, parentId: travel, title: 'Trains', body: `${'Book early.\n\n'.repeat(30)}## Prices\n\n| To | Euros |\n| --- | --: |\n| Bern | 80 |\n\nSecond class.[^1] Then [Meals](/n/${meals}#gone).\n\n[^1]: With a seat.` },
    { id: meals, parentId: top, title: 'Meals', body: 'It costs $a^2$. ![far](https://example.org/far.png)\n\n```go\nfunc main() {}\n```' },
  ]
  await api(accessToken, 'POST', 'import', { items })
  await api(accessToken, 'PUT', `notes/${travel}/archive`)
  await ann.page.goto(`${stack().url}/n/${top}`)
  await ann.page.getByText('Welcome.').first().waitFor()
  return { ann, outside: outside! }
}

const contents = ['1 Travel', '1.1 Trains', '2 Meals']

it('a tree becomes one file with a table of contents, and links that stay in it', async () => {
  const { ann, outside } = await handbook()
  const saved = ann.page.waitForEvent('download')
  await ann.exports('HTML', { below: true })
  const file = await saved
  expect(file.suggestedFilename()).toBe('Handbook.html')

  const page = await ann.page.context().newPage()
  await page.route('**', async (route) => route.fulfill({ body: await readFile(await file.path()), contentType: 'text/html' }))
  await page.goto('http://elsewhere.test/handbook.html')
  await page.screenshot({ path: 'screenshots/tree-as-html.png', fullPage: true })
  expect(await page.getByRole('navigation', { name: 'Contents' }).getByRole('link').allInnerTexts()).toEqual(contents)
  expect(await page.locator('h1').allInnerTexts()).toEqual(['Handbook', ...contents])
  expect(await drawnOn(page, 'body')).toEqual({ ...all, pictures: [] })
  expect(await page.getByRole('link', { name: 'Canteen' }).getAttribute('href')).toBe(`${stack().url}/n/${outside}`)

  const trains = page.locator('section', { hasText: 'Book early.' })
  const follows = async (link: Locator) => {
    await link.click()
    return page.locator(':target').evaluate((target) => `${target.closest('section')!.querySelector('h1')!.textContent}: ${target.matches('section') ? '' : target.textContent.trim()}`)
  }
  expect(await follows(page.getByRole('link', { name: '1.1 Trains' }))).toBe('1.1 Trains: ')
  expect(await follows(page.getByRole('link', { name: 'the prices' }))).toBe('1.1 Trains: Prices')
  expect(await follows(trains.getByRole('link', { name: '1', exact: true }))).toBe('1.1 Trains: With a seat. ↩')
  expect(await follows(trains.getByRole('link', { name: 'Meals' }))).toBe('2 Meals: ')
})

it('a tree is printed as one PDF whose links lead to its pages', async () => {
  const { ann, outside } = await handbook()
  const { page } = ann
  await page.evaluate(() => (window.print = () => void (document.documentElement.dataset.printed = 'yes')))
  await ann.exports('Print', { below: true })
  await page.locator('html[data-printed]').waitFor({ state: 'attached' })
  expect(await page.locator('.on-paper h1').allTextContents()).toEqual(['Handbook', ...contents])

  const pdf = (await page.pdf({ path: 'screenshots/tree.pdf' })).toString('latin1')
  const found = (pattern: RegExp) => [...new Set([...pdf.matchAll(pattern)].map(([, one]) => decodeURIComponent(one!.replace(/#(\w\w)/g, '%$1'))))]
  expect(found(/\/Dest \/(\S+?)(?:>>|\s)/g)).toEqual(expect.arrayContaining(['note-1', 'note-1.1', 'note-2', 'note-1.1:prices', 'note-1.1:fn-1']))
  expect(found(/\/URI \((.*?)\)/g)).toEqual([`${stack().url}/n/${outside}`, 'https://example.org/far.png'])
})

const row = (cells: string[]) => `| ${cells.join(' | ')} |`
const table = (head: string[], ...rows: string[][]) => [head, head.map(() => '---'), ...rows].map(row).join('\n')
const series = (length: number, item: (n: number) => string) => Array.from({ length }, (_, at) => item(at + 1))
const figures = (columns: number) =>
  table(['Item', ...series(columns, (n) => `Week${n}`)], ['Rent', ...series(columns, () => '12,500.00')])
const sum = (terms: number) => series(terms, (n) => `a_{${n}} x^{${n}}`).join(' + ')
const hash = '0123456789abcdef'.repeat(12)
const wide = [
  table(['Item', 'Amount', 'Remark'], ['Rent', '12,500.00', 'It is due on the first day. '.repeat(9)]),
  table(['Item', 'Amount', 'Link'], ['Rent', '12,500.00', `https://example.org/${hash}`]),
  figures(10),
  figures(30),
  `[!note] A box\n\n${figures(9)}`.replace(/^/gm, '> '),
  `$$${sum(13)}$$`,
  `$$${sum(17)}$$`,
  `$$${sum(40)}$$`,
  `$$y = \\left(${sum(24)}\\right)$$`,
  `1. In a line: $${sum(30)}$\n   - [x] \`${hash}\``,
  `$$\\frac{${sum(20)}}{2}$$`,
  `$$\\begin{pmatrix}${series(24, (n) => `a_{${n}}`).join(' & ')}\\end{pmatrix}$$`,
  `## ${hash}`,
  `\`\`\`sh\necho ${hash}\n\`\`\``,
  `\`\`\`mermaid\nflowchart LR\n${series(12, (n) => `Step${n}`).join(' --> ')}\n\`\`\``,
  `<details><summary>Folded</summary>\n\n${hash}\n\n</details>`,
  '---',
  table(['Day', 'Remark'], ...series(40, String).map((day) => [day, 'Closed'])),
  everything,
].join('\n\n')

/** Requires that nothing reaches beyond the text of an A4 page, and that no word of a table is torn or missing. */
async function expectFitsOnPaper(page: Page, within: string, name: string): Promise<void> {
  await page.setViewportSize({ width: 642, height: 970 })
  await page.emulateMedia({ media: 'print' })
  const printed = await page.locator(within).evaluate((text) => {
    const linesOf = (cell: Element) => {
      const range = new Range()
      range.selectNodeContents(cell)
      return range.getClientRects().length
    }
    const edge = text.getBoundingClientRect().right + 1
    const cut = [...text.querySelectorAll('*')].filter((one) => one.getBoundingClientRect().right > edge)
    const cells = [...text.querySelectorAll('th, td')].filter((cell) => cell.checkVisibility())
    const torn = cells.filter((cell) => /^[\w,.]+$/.test(cell.textContent) && linesOf(cell) > 1)
    return {
      cut: cut.map(({ localName }) => localName),
      torn: torn.map(({ textContent }) => textContent),
      figures: cells.filter(({ textContent }) => textContent === '12,500.00').length,
    }
  })
  await page.pdf({ path: `screenshots/${name}.pdf`, format: 'A4' })
  expect.soft(printed, name).toEqual({ cut: [], torn: [], figures: 51 })
}

it('wide blocks fit on paper, from the app, a saved file and a public link', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { email, password } = ann.account
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const { id } = await api<{ id: string }>(accessToken, 'POST', 'notes', { title: 'Wide', body: wide })
  await page.goto(`${stack().url}/n/${id}`)
  const saved = page.waitForEvent('download')
  await ann.exports('HTML')
  const body = await readFile(await (await saved).path())
  await page.evaluate(() => (window.print = () => undefined))
  await ann.exports('Print')
  await expectFitsOnPaper(page, '.on-paper article', 'wide')

  const file = await page.context().newPage()
  await file.route('**', (route) => route.fulfill({ body, contentType: 'text/html' }))
  await file.goto('http://elsewhere.test/wide.html')
  expect(await file.getByRole('table').count()).toBe(6)
  await expectFitsOnPaper(file, 'article', 'wide-file')

  const { url } = await api<{ url: string }>(accessToken, 'POST', `notes/${id}/links`, { role: 'viewer' })
  const linked = await page.context().newPage()
  await linked.goto(url)
  await linked.locator('math').first().waitFor()
  await eventually(async () => {
    await linked.evaluate(() => dispatchEvent(new Event('beforeprint')))
    expect(await linked.locator('.paper-part').count()).toBeGreaterThan(0)
  })
  await expectFitsOnPaper(linked, 'article', 'wide-link')
})
