// Random strings show as they were entered, whichever way they come in and go out.
import { copyFile, mkdir, readFile } from 'node:fs/promises'
import * as fc from 'fast-check'
import JSZip from 'jszip'
import { JSDOM } from 'jsdom'
import type { Locator } from 'playwright-core'
import { expect, it } from 'vitest'
import { address, line } from '../src/testing/strings'
import { api } from './api'
import { eventually, newAccount, type Person, screenshots, sharedBrowser, stack } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

const seed = Number(process.env.SEED ?? 1)
const lines = await fc.sample(line, { numRuns: 16, seed })
const addresses = ['https://example.org/my_spec', ...(await fc.sample(address, { numRuns: 7, seed }))]
/** Each has the signs of four random lines. */
const strings = [0, 4, 8, 12].map((first) => lines.slice(first, first + 4).join(' '))

const tokenOf = async ({ email, password }: { email: string; password: string }) =>
  (await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })).accessToken

/** Between letters, a typed sign completes no shortcut. */
const withoutShortcuts = (text: string) => `x${[...text].join('x')}x`

const ways = {
  typing: ({ page }: Person, text: string) => page.keyboard.type(text),
  async pasting({ page }: Person, text: string) {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
    await page.keyboard.press('ControlOrMeta+Shift+v')
  },
}

async function exported(person: Person, format: 'Word' | 'HTML'): Promise<string> {
  const [file] = await Promise.all([person.page.waitForEvent('download'), person.exports(format)])
  return file.path()
}

const parsed = (text: string, contentType = 'text/html') => new JSDOM(text, { contentType }).window.document
const textsOf = (parts: Iterable<Element>) => [...parts].map(({ textContent }) => textContent.trim())

/** The paragraphs and cells that each way out shows of the open note. */
async function waysOut(person: Person, site: string) {
  const { page } = person
  await page.getByRole('button', { name: 'Read', exact: true }).click()
  const read = page.locator('[data-test=note-scroll] article.prose')
  const zip = await JSZip.loadAsync(await readFile(await exported(person, 'Word')))
  const word = parsed(await zip.file('word/document.xml')!.async('string'), 'text/xml')
  const html = parsed(await readFile(await exported(person, 'HTML'), 'utf8'))
  const visitor = await at(newAccount('Visitor'), { javaScriptEnabled: false })
  await visitor.page.goto(site)
  const blocks = 'h1, p, th, td, li'
  const trimmed = async (all: Locator) => (await all.allTextContents()).map((text) => text.trim())
  return {
    Read: [await person.title.inputValue(), ...(await trimmed(read.locator('p, th, td, .file .name')))],
    site: await trimmed(visitor.page.locator('main').locator(blocks)),
    HTML: textsOf(html.querySelectorAll(blocks)),
    Word: textsOf(word.getElementsByTagName('w:p')),
  }
}

async function publish(person: Person): Promise<string> {
  const [token, owner] = [await tokenOf(person.account), await tokenOf(stack().owner)]
  const { id } = await api<{ id: string }>(token, 'GET', 'me')
  await api(owner, 'PATCH', `users/${id}`, { admin: true })
  const note = new URL(person.page.url()).pathname.split('/').at(-1)!
  await api(await tokenOf(person.account), 'POST', `notes/${note}/links`, { role: 'viewer', site: note })
  return `./s/${note}/`
}

const cases = strings.map((text, index) => {
  const way = index % 2 ? ('typing' as const) : ('pasting' as const)
  return { way, text: way === 'typing' ? withoutShortcuts([...text].slice(0, 60).join('')) : text }
})

it.each(cases)('shows what came by $way: $text', async ({ way, text }) => {
  const [ann, ben] = await Promise.all([signedUp('Ann'), signedUp('Ben')])
  const { page } = ann
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const [title, body, cell, property, comment] = ['T', 'B', 'C', 'P', 'M'].map((first) => `${first} ${text}`)
  const name = `F ${text.replace(/[/\\]/g, '_')}.bin`
  await ann.writes('New', '| Head | Other |\n| - | - |\n| a | b |\n\nEnd')
  await ann.title.clear()
  await ways[way](ann, title!)
  await ann.body.getByText('a', { exact: true }).dblclick()
  await ways[way](ann, cell!)
  await ann.body.getByText('End', { exact: true }).click()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await ways[way](ann, body!)
  await page.keyboard.press('Enter')
  await page.locator('input[type=file]').setInputFiles({ name, mimeType: '', buffer: Buffer.from('a') })
  await page.getByRole('button', { name: 'Add a property' }).click()
  await page.getByLabel('Name of the property').pressSequentially('Value\n')
  await page.getByRole('textbox', { name: 'Value' }).click()
  await ways[way](ann, property!)
  await page.keyboard.press('Enter')
  await ann.sees('Saved')

  await ann.shares(ben.account, 'can comment')
  await ann.closesDialog()
  await page.getByRole('button', { name: 'Comments', exact: true }).click()
  await page.getByRole('button', { name: 'Comment on the note' }).click()
  await page.getByRole('textbox', { name: 'Write a comment' }).pressSequentially('@be')
  await page.getByRole('option', { name: ben.account.name }).click()
  await ways[way](ann, comment!)
  await page.keyboard.press('ControlOrMeta+Enter')
  expect(await page.locator('.comment-body').textContent()).toBe(`@${ben.account.name} ${comment}\n`.trim())
  await ben.page.getByRole('link', { name: 'Inbox' }).click()
  const news = await ben.page.locator('[data-test=notification]').filter({ hasText: 'mentioned you' }).textContent()
  expect(news).toContain(title)
  expect(news).toContain(comment!.slice(0, 100))

  for (const [where, shown] of Object.entries(await waysOut(ann, await publish(ann)))) {
    expect(shown, where).toEqual(expect.arrayContaining([title, body, cell, expect.stringContaining(name)]))
    if (where === 'HTML' || where === 'Word') expect(shown, where).toContain(`Value: ${property}`)
  }
  await page.getByText(property!, { exact: true }).waitFor()
})

async function imports({ page }: Person, name: string, content: string): Promise<void> {
  await page.getByRole('button', { name: /^Your account/ }).click()
  await page.getByRole('menuitem', { name: 'Import and export' }).click()
  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles({ name, mimeType: '', buffer: Buffer.from(content) })
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await page.getByRole('button', { name: 'Show the notes' }).click()
  await page
    .locator('[data-list-item]')
    .filter({ hasText: name.split('.')[0] })
    .click()
  await page.waitForURL(/\/n\//)
}

const inQuotes = (cell: string) => `"${cell.replaceAll('"', '""')}"`

it.each([
  ['Cells.csv', (all: string[]) => ['Text,Number', ...all.map((text) => `${inQuotes(text)},1`)].join('\n')],
  ['Lines.txt', (all: string[]) => all.join('\n\n')],
])('shows what came by an import of %s', async (name, write) => {
  const ann = await signedUp('Ann')
  // A plain text that clearly is Markdown is read as that.
  const all = [...lines, ...addresses].filter((text) => name.endsWith('csv') || !/\]\(|^(?:\W|\d\. )/.test(text))
  await imports(ann, name, write(all))
  for (const [where, shown] of Object.entries(await waysOut(ann, await publish(ann)))) {
    expect(shown, where).toEqual(expect.arrayContaining(all))
  }
})

it('links the addresses of imported properties whole, also in Word', async () => {
  const ann = await signedUp('Ann')
  const values = [...addresses, ...strings]
  const properties = values.map((value, index) => `p${index}: ${JSON.stringify(value)}\n`).join('')
  await imports(ann, 'Specs.md', `---\n${properties}---\nText`)
  await eventually(async () => expect(await ann.title.inputValue()).toBe('Specs'))
  const file = await exported(ann, 'Word')
  await mkdir(screenshots, { recursive: true })
  await copyFile(file, `${screenshots}/strings.docx`) // to open in a word processor
  const zip = await JSZip.loadAsync(await readFile(file))
  const part = async (name: string) => parsed(await zip.file(name)!.async('string'), 'text/xml')
  const text = await part('word/document.xml')
  const paragraphs = textsOf(text.getElementsByTagName('w:p'))
  expect(paragraphs).toEqual(expect.arrayContaining(values.map((value, index) => `p${index}: ${value}`)))
  const relations = await part('word/_rels/document.xml.rels')
  const targets = [...text.getElementsByTagName('w:hyperlink')].map((link) => {
    const target = relations.querySelector(`[Id="${link.getAttribute('r:id')}"]`)!.getAttribute('Target')!
    return decodeURI([target, link.getAttribute('w:anchor') ?? []].flat().join('#'))
  })
  expect(targets.slice(0, addresses.length)).toEqual(addresses.map((one) => decodeURI(one)))
})
