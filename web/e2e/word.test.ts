import { readFile } from 'node:fs/promises'
import JSZip from 'jszip'
import type { Route } from 'playwright-core'
import { expect, it } from 'vitest'
import { api } from './api'
import { newAccount, type Person, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

/** Opens the Word file that an action downloads. */
async function saved({ page }: Person, action: () => Promise<void>) {
  const [file] = await Promise.all([page.waitForEvent('download'), action()])
  const zip = await JSZip.loadAsync(await readFile(await file.path()))
  return { name: file.suggestedFilename(), zip, xml: await zip.file('word/document.xml')!.async('string') }
}

async function drawn({ page }: Person, type: string, width: number, height: number): Promise<Buffer> {
  const address = await page.evaluate(
    ({ type, ...size }) => Object.assign(document.createElement('canvas'), size).toDataURL(type),
    { type, width, height },
  )
  return Buffer.from(address.split(',')[1]!, 'base64')
}

/** The start of a JPEG file whose Exif data says to turn it by 90 degrees. */
const turned = Buffer.from('ffd8ffe100224578696600004d4d002a00000008000101120003000000010006000000000000', 'hex')

it('a tree becomes a Word file with its links, and with pictures and tables that fit the page', async () => {
  const ann = await signedUp('Ann')
  const { page } = ann
  const { email, password } = ann.account
  const { accessToken } = await api<{ accessToken: string }>('', 'POST', 'auth/login', { email, password })
  const [top, annex, gone] = Array.from({ length: 3 }, () => crypto.randomUUID())
  const row = (cell: string) => `${`| ${cell} `.repeat(20)}|\n`
  const table = `${row('Department')}${row('-')}| Sum ${row('Sum')}` // the last cell has no heading
  const terms = `[Prices](/n/${annex}#prices) [Old](/n/${gone})\n\n${table}`
  await api(accessToken, 'POST', 'import', { items: [{ id: top, title: 'Terms', body: terms }] })
  async function upload(data: Buffer): Promise<string> {
    const headers = { Authorization: `Bearer ${accessToken}` }
    const response = await page.request.post(`./api/v1/notes/${top}/files?name=picture`, { data, headers })
    return `/files/${((await response.json()) as { id: string }).id}`
  }
  const wide = await upload(await drawn(ann, 'image/webp', 2000, 1000))
  const tall = await upload(await drawn(ann, 'image/png', 300, 3000))
  const photo = await upload(Buffer.concat([turned, (await drawn(ann, 'image/jpeg', 200, 80)).subarray(2)]))
  const drawing = await upload(Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 20 10"/>'))
  const body = `## Prices\n\n![](${wide}) ![](${tall}) ![](${photo}) <img src="${drawing}" width="200">
<img src="${wide}" width="50%"> ![far](https://far.test/far.png)`
  await api(accessToken, 'POST', 'import', { items: [{ id: annex, parentId: top, title: 'Annex', body }] })
  await page.route('https://far.test/**', (route) => route.abort()) // the browser would complain
  await page.goto(`./n/${top}`)

  const { name, zip, xml } = await saved(ann, () => ann.exports('Word', { below: true }))
  expect(name).toBe('Terms.docx')
  const sizes = [...xml.matchAll(/<wp:extent cx="(\d+)" cy="(\d+)"/g)].map(([, ...sides]) =>
    sides.map((side) => Number(side) / 9525).join('x'),
  )
  expect(sizes).toEqual(['642x321', '78x782', '80x200', '200x100', '321x161'])
  expect(new Set(zip.file(/media/).map((file) => file.name.split('.')[1]))).toEqual(new Set(['png', 'jpg']))
  expect(await zip.file(/jpg$/)[0]!.async('binarystring')).not.toContain('Exif')
  const bookmark = /"Heading2"\/><\/w:pPr><w:bookmarkStart [^>]*?w:name="(\w+)"/.exec(xml)?.[1]
  expect(xml).toContain(`w:anchor="${bookmark}"`)
  expect(xml.replace(/<[^>]*>/g, '')).toContain('Old (')
  const parts = xml.match(/<w:tbl>/g)!.length
  expect(parts).toBeGreaterThan(1)
  expect(xml.match(/>Sum</g)).toHaveLength(20 + parts)

  expect((await saved(ann, () => ann.exports('Word'))).xml).not.toContain('Annex')
})

it('a diagram is the same picture in the light and in the dark', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Flow', '```mermaid\nflowchart LR\n  idea --> note\n```\n\nEnd')
  const pictures = new Set<string>()
  for (const colorScheme of ['light', 'dark'] as const) {
    await ann.page.emulateMedia({ colorScheme })
    const { zip, xml } = await saved(ann, () => ann.exports('Word'))
    expect(xml).not.toContain('flowchart LR')
    pictures.add(await zip.file(/png$/)[0]!.async('base64'))
  }
  expect(pictures.size).toBe(1)
})

it('closing the dialog cancels the export', async () => {
  const ann = await signedUp('Ann')
  await ann.writes('Terms', 'Agreed')
  const names: string[] = []
  ann.page.on('download', (file) => names.push(file.suggestedFilename()))
  const held = new Promise<Route>((hold) => void ann.page.route('**/word-*.js', hold))
  await ann.exports('Word')
  await ann.page.getByRole('dialog').getByText('Preparing…').waitFor()
  await ann.closesDialog()
  await (await held).continue()
  await ann.title.fill('Later')
  await saved(ann, () => ann.exports('Word'))
  expect(names).toEqual(['Later.docx'])
})

it('a phone says that the export needs a network, and exports once it has one', async () => {
  const ann = await at(newAccount('Ann'), { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true })
  const { page } = ann
  await ann.signsUpByAPI()
  await ann.writes('Terms', 'Agreed')
  await page.getByRole('button', { name: 'More about this note' }).tap()
  await page.getByRole('menuitem', { name: 'Export or print' }).tap()
  const word = page.getByRole('dialog').getByRole('button', { name: 'Word' })
  await word.waitFor()

  ann.mayComplain(/ERR_INTERNET_DISCONNECTED/)
  await page.context().setOffline(true)
  await word.tap()
  await page.getByRole('dialog').getByText('Check your connection').waitFor()
  await ann.expectAccessibleInLightAndDark('export')

  await page.context().setOffline(false)
  expect((await saved(ann, () => word.press('Enter'))).xml).toContain('Agreed')
  await page.locator('[aria-label="More about this note"]:focus').waitFor()
})
