import { readFile } from 'node:fs/promises'
import { BlobReader, BlobWriter, TextReader, ZipReader, ZipWriter } from '@zip.js/zip.js'
import { describe, expect, it } from 'vitest'
import type { Note, NoteList } from '@/api/gen/note'
import type { Session } from '@/api/gen/user'
import { pixel } from '../src/features/import/testdata/pixel'
import { zipOf } from '../src/features/import/testdata/zip'
import { ask, tokenOf } from './command'
import { holds } from './holds'
import { hand } from './picture'
import { eventually, newAccount, type Person, stack, sharedBrowser } from './world'

const { at, signedUp } = sharedBrowser({ worker: false })

async function vault(): Promise<Buffer> {
  const zip = new ZipWriter(new BlobWriter())
  await zip.add('Vault/Work/Plan.md', new TextReader('---\ntags: [launch]\ncreated: 2019-05-01\n---\nSee [[Budget]] and ![](../img/dot.png)\n\n- [x] done\n'))
  await zip.add('Vault/Budget.md', new TextReader('Back to [it](Work/Plan.md).'))
  await zip.add('Vault/img/dot.png', new BlobReader(new Blob([pixel])))
  await zip.add('Vault/img/unused.png', new BlobReader(new Blob([pixel])))
  await zip.add('Vault/.obsidian/app.json', new TextReader('{}'))
  return Buffer.from(await (await zip.close()).arrayBuffer())
}

async function chooses({ page }: Person, name: string, buffer: Buffer) {
  await page.locator('input[type=file]').first().setInputFiles({ name, mimeType: 'application/zip', buffer })
  await page.getByRole('button', { name: 'Choose other files' }).waitFor()
}

describe('a team moves', () => {
  it('in with a folder of Markdown, and out again', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await page.getByRole('button', { name: /^Your account/ }).click()
    await page.getByRole('menuitem', { name: 'Import and export' }).click()
    await ann.expectAccessibleInLightAndDark('moving-choose')
    await chooses(ann, 'vault.zip', await vault())
    expect(await page.locator('[data-test=fresh]').innerText()).toBe('2')
    await page.getByRole('checkbox', { name: 'Make tags of folders' }).check()
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.locator('[data-test=made]').filter({ hasText: '2' }).waitFor()
    await page.getByText('Vault/img/unused.png').waitFor()
    await ann.expectAccessibleInLightAndDark('moving-done')

    await page.getByRole('button', { name: 'Show the notes' }).click()
    expect(await page.getByRole('navigation').innerText()).toMatch(/launch[^]*Work/)
    await ann.opens('Plan')
    await eventually(async () => expect(await page.locator('.picture img').evaluate((dot) => (dot as HTMLImageElement).naturalWidth)).toBe(1))
    await page.getByRole('button', { name: 'Read', exact: true }).click()
    await page.getByRole('article').getByRole('link', { name: 'Budget' }).click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe('Budget'))
    await page.getByRole('article').getByRole('link', { name: 'it', exact: true }).waitFor()

    await page.getByRole('article').getByRole('link', { name: 'it', exact: true }).click()
    await eventually(async () => expect(await ann.title.inputValue()).toBe('Plan'))
    await page.getByRole('button', { name: /^Comments/ }).click()
    await page.getByRole('button', { name: 'Comment on the note' }).click()
    await page.getByRole('textbox', { name: 'Write a comment' }).fill('Is that **sure**?')
    await page.getByRole('button', { name: 'Comment', exact: true }).click()
    await page.locator('[data-test=thread]').getByText('sure', { exact: true }).waitFor()

    await page.goto('/move')
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Download all notes' }).click()
    const archive = await readFile(await (await saved).path())

    // Both the vault and the archive are here already.
    for (const [name, file] of [['vault (1).zip', await vault()], ['notes.zip', archive]] as const) {
      await chooses(ann, name, file)
      expect(await page.locator('[data-test=fresh]').innerText()).toBe('0')
      await page.getByRole('button', { name: 'Choose other files' }).click()
    }

    // Elsewhere, they are new; and they go as they came.
    const ben = await signedUp('Ben')
    await ben.page.goto('/move')
    await chooses(ben, 'notes.zip', archive)
    await ben.page.getByRole('button', { name: 'Import', exact: true }).click()
    await ben.page.locator('[data-test=made]').filter({ hasText: '2' }).waitFor()
    const reader = await ben.page.context().newPage()
    await reader.goto('/recent')
    await reader.locator('[data-list-item]').filter({ hasText: 'Plan' }).first().click()
    await reader.getByRole('button', { name: 'Comments: one open thread' }).click()
    await reader.locator('[data-test=thread]').filter({ hasText: ann.account.name }).getByText('sure', { exact: true }).waitFor()
    await reader.close()
    await ben.page.getByRole('button', { name: 'Undo the import' }).click()
    await ben.page.getByText('The imported notes are in the trash.').waitFor()
    await ben.page.goto('/recent')
    await ben.page.getByText('No notes yet.').waitFor()
  })

  it('in below a note, and after undoing that, to the top', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    const token = await tokenOf(ann)
    const { id } = await ask<Note>('/api/v1/notes', token, { title: 'Handbook' })
    const children = async (parent: string) => (await ask<NoteList>(`/api/v1/notes?parent=${parent}`, token)).items
    const titles = async (parent: string) => (await children(parent)).map(({ title }) => title)
    const imports = async () => {
      await page.getByRole('button', { name: 'Import', exact: true }).click()
      await page.locator('[data-test=made]').filter({ hasText: '2' }).waitFor()
    }
    await page.goto('/move')
    await chooses(ann, 'vault.zip', await vault())
    await page.getByRole('main').getByRole('treeitem', { name: 'Handbook' }).click()
    await ann.expectAccessibleInLightAndDark('moving-preview')
    await imports()
    expect(await titles(id)).toEqual(['Budget', 'Work'])
    await page.getByRole('button', { name: 'Undo the import' }).click()
    await page.getByText('The imported notes are in the trash.').waitFor()
    expect(await titles(id)).toEqual([])

    await page.getByRole('button', { name: 'Choose other files' }).click()
    await chooses(ann, 'vault.zip', await vault())
    await page.getByRole('group', { name: 'Where should the notes go?' }).getByRole('button').first().click()
    await imports()
    expect((await titles('none')).toSorted()).toEqual(['Budget', 'Handbook', 'Work'])
    expect(await titles((await children('none')).find(({ title }) => title === 'Work')!.id)).toEqual(['Plan'])
    expect(await page.getByRole('main').getByRole('listitem').count()).toBe(1) // the picture that nothing shows
  })

  it('in with a spreadsheet, whose rows become notes', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await page.goto('/move')
    await chooses(ann, 'Jobs.csv', Buffer.from('Name;Status\r\nRoof;Open\r\nWall;Ordered\r\n'))
    await page.getByRole('checkbox', { name: 'Make a note of each row' }).click()
    await page.locator('[data-test=fresh]').filter({ hasText: '3' }).waitFor()
    await page.locator('input:checked:focus').waitFor()
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.locator('[data-test=made]').filter({ hasText: '3' }).waitFor()
    const { items } = await ask<NoteList>('/api/v1/notes?parent=none', await tokenOf(ann))
    await page.goto(`/n/${items[0]!.id}`)
    await page.getByRole('row').filter({ hasText: 'Wall' }).getByText('Ordered').waitFor()
  })

  it('in below a public note, with a draft and a file in an old encoding', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    const { accessToken: token } = await ask<Session>('/api/v1/auth/login', '', {
      email: ann.account.email,
      password: ann.account.password,
    })
    const { id } = await ask<Note>('/api/v1/notes', token, { title: 'Handbook' })
    await ask(`/api/v1/notes/${id}/links`, token, { role: 'viewer', below: true })
    const files = { 'Plan.md': '---\ndraft: true\n---\nSoon', 'Towns.csv': Buffer.from('\xa3\xf3d\x9f,1', 'latin1') }
    await page.goto('/move')
    await chooses(ann, 'notes.zip', Buffer.from(await zipOf(files)))
    await page.getByText('It was read as windows-1252').waitFor()
    await page.getByRole('combobox', { name: 'Encoding' }).selectOption('windows-1250')
    await page.getByText('Łódź,1').waitFor()
    await page.getByRole('main').getByRole('treeitem', { name: 'Handbook' }).click()
    await ann.expectAccessibleInLightAndDark('moving-public')
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.locator('[data-test=made]').filter({ hasText: '2' }).waitFor()
    const { items } = await ask<NoteList>(`/api/v1/notes?parent=${id}`, token)
    expect(items).toMatchObject([{ title: 'Plan' }, { title: 'Towns', excerpt: expect.stringContaining('Łódź') }])

    await page.goto(`/n/${items[0]!.id}`)
    await page.locator('[data-test=draft]').waitFor()
    await page.getByRole('button', { name: 'End draft' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'End draft' }).click()
    await page.locator('[data-test=draft]').waitFor({ state: 'detached' })
    await page.locator('[data-test=public]').waitFor()
  })

  it('in again after the workspace was full, and gets the missing picture', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    ann.mayComplain(/403/)
    const full = { status: 403, json: { code: 'storage-limit-reached' } }
    await page.route('**/api/v1/notes/*/files?*', (route) => route.fulfill(full), { times: 1 })
    await page.goto('/move')
    await chooses(ann, 'vault.zip', await vault())
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.getByText('The import has stopped.').waitFor()
    await page.getByRole('button', { name: 'Choose other files' }).click()
    await chooses(ann, 'vault.zip', await vault())
    expect(await page.locator('[data-test=incomplete]').innerText()).toBe('1')
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.getByRole('button', { name: 'Show the notes' }).click()
    await ann.opens('Plan')
    const width = () => page.locator('.picture img').evaluate((dot) => (dot as HTMLImageElement).naturalWidth)
    await eventually(async () => expect(await width()).toBe(1))
  })

  it('nothing, by cancelling while a page is converted', async () => {
    const ann = await signedUp('Ann')
    const { page } = ann
    await page.goto('/move')
    await page.route('**/convertWorker-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body: 'onmessage = () => { for (;;); }' }))
    const started = page.waitForEvent('worker')
    await page.locator('input[type=file]').first().setInputFiles({ name: 'a.html', mimeType: 'text/html', buffer: Buffer.from('<p>a</p>') })
    const ended = (await started).waitForEvent('close')
    await page.getByRole('button', { name: 'Cancel' }).click()
    await page.getByRole('button', { name: 'Choose files' }).waitFor()
    await ended
  })

  it('in by dropping a file, and learns what was left out, on a phone', async () => {
    const ann = await at(newAccount('Ann'), { viewport: { width: 390, height: 844 } })
    const { page } = ann
    await ann.signsUp()
    await page.goto('/move')
    const zip = await zipOf({ 'Plan.md': '![](gone.png)', 'unused.png': pixel, '../up.md': 'outside' })
    await hand(page.locator('[data-test=drop]'), 'drop', { name: 'notes.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) })
    await page.getByText('notes.zip: ../up.md').waitFor()
    await ann.expectAccessibleInLightAndDark('moving-phone-preview')

    const arrive = await holds(page, '**/api/v1/import')
    await page.getByRole('button', { name: 'Import', exact: true }).click()
    await page.getByRole('progressbar').waitFor()
    await ann.expectAccessibleInLightAndDark('moving-phone-progress')
    arrive()
    await page.locator('[data-test=made]').filter({ hasText: '1' }).waitFor()
    await ann.expectAccessibleInLightAndDark('moving-phone-done')

    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save this list' }).click()
    expect((await readFile(await (await saved).path(), 'utf8')).split('\n')).toEqual([
      'notes.zip: ../up.md\tThe path leads out of the zip file, so it was refused.',
      'notes/Plan.md: gone.png\tThe note shows this picture or file, but the export does not contain it.',
      'notes/unused.png\tNo note links to this file, so it was left out.',
      '',
    ])
  })

  it('away with everything, which only the owner can do', async () => {
    const owner = await at({ name: 'owner', ...stack().owner })
    await owner.signsIn()
    const { page } = owner
    await page.goto('/move')
    await page.getByRole('button', { name: 'Download the workspace' }).waitFor()
    await owner.expectAccessibleInLightAndDark('moving-owner')
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Download the workspace' }).click()
    const zip = new ZipReader(new BlobReader(new Blob([await readFile(await (await saved).path())])))
    const names = (await zip.getEntries()).map(({ filename }) => filename)
    expect(names).toEqual(expect.arrayContaining(['data/people.jsonl', 'data/notes.jsonl', 'manifest.json']))

    let begun = () => {}
    const waits = new Promise<void>((resolve) => (begun = resolve))
    await page.route('**/api/v1/archive', () => begun()) // it never answers
    await page.getByRole('button', { name: 'Download the workspace' }).click()
    await waits
    await page.getByRole('button', { name: 'Stop' }).click()
    await page.getByRole('button', { name: 'Download the workspace' }).waitFor()

    const ann = await signedUp('Ann')
    await ann.page.goto('/move')
    await ann.page.getByRole('button', { name: 'Download all notes' }).waitFor()
    expect(await ann.page.getByRole('button', { name: 'Download the workspace' }).count()).toBe(0)
  })
})
