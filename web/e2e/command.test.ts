// `noteworks import` runs the web app's importer without a browser, so both have to do the same.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import type { Note, NoteList } from '@/api/gen/note'
import type { Session } from '@/api/gen/user'
import { nameOf } from '../src/features/import/found'
import * as programs from '../src/features/import/testdata/programs'
import { zipOf } from '../src/features/import/testdata/zip'
import { type Person, stack, twoBrowsers } from './world'

const { signedUp } = twoBrowsers({ worker: false })
const root = resolve(import.meta.dirname, '../..')

/** A file of each kind, with links between them. */
async function everyFormat(): Promise<Uint8Array> {
  const picture = await readFile(join(root, 'web/public/icon-192.png'))
  const hash = createHash('md5').update(picture).digest('hex')
  const pasted = (name: string) => readFile(join(root, 'web/src/features/paste/testdata', name))
  const exports = await Promise.all(Object.entries(programs).map(async ([name, files]) => [`${name}.zip`, await zipOf(files)] as const))
  return zipOf({
    ...Object.fromEntries(exports),
    'Vault/Work/Plan.md': '---\ntags: [launch]\ncreated: 2019-05-01\n---\nSee [[Über]], ![](../img/a%20b.png), ![[a b.png|300]] and [it](../large.bin)\n',
    'Vault/Über.md': 'Back to [it](Work/Plan.md#part).',
    'Vault/Long.md': 'A long text. '.repeat(100_000),
    'Vault/img/a b.png': picture,
    'Vault/large.bin': Buffer.alloc(2_500_000, 'noteworks'),
    'Vault/inner.zip': await zipOf({ 'Inner/One.md': 'See [[Plan]].', 'Inner/Two.md': 'two' }),
    'Vault/old.txt': Buffer.from('Grüße', 'latin1'),
    'Vault/wide.txt': Buffer.from('\ufeffGrüße', 'utf16le'),
    'Vault/broken.docx': 'no document',
    'Vault/Tasks.csv': 'Name,State\n"a, ""b""",x|y\n',
    'Vault/Word.html': await pasted('word.html'),
    'Vault/Excel.html': await pasted('excel.html'),
    'Keep/Shop.json': JSON.stringify({ title: 'Shop', listContent: [{ text: 'milk * 2', isChecked: true }], labels: [{ name: 'Home' }], userEditedTimestampUsec: 1556704800000000 }),
    'Trip.enex': `<en-export><note><title>Trip</title><content><![CDATA[<en-note><div><en-todo checked="true"/>Zelt für zwei</div><en-media type="image/png" hash="${hash}"/></en-note>]]></content><created>20190501T100000Z</created><resource><data encoding="base64">${picture.toString('base64')}</data><mime>image/png</mime></resource></note></en-export>`,
  })
}

async function ask<T>(path: string, token = '', body?: object): Promise<T> {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
  const answer = await fetch(stack().url + path, { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) })
  expect(answer.ok, `${path}: ${answer.status}`).toBe(true)
  return (await answer.json()) as T
}

/** An API token of a new person. */
async function tokenOf({ account: { email, password } }: Person): Promise<string> {
  const { accessToken } = await ask<Session>('/api/v1/auth/login', '', { email, password })
  return (await ask<{ token: string }>('/api/v1/me/tokens', accessToken, { name: 'import', scope: 'write', expiresInDays: 1 })).token
}

/** All notes. Ids, which differ from person to person, are numbered. */
async function notesOf(token: string): Promise<string[]> {
  const { items } = await ask<NoteList>('/api/v1/notes?limit=100', token)
  const notes = await Promise.all(items.map(({ id }) => ask<Note>(`/api/v1/notes/${id}`, token)))
  const ids = new Map<string, number>()
  const numbered = (text: string) => text.replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, (id) => `id ${ids.set(id, ids.get(id) ?? ids.size).get(id)}`)
  notes.sort((a, b) => a.title.localeCompare(b.title))
  return notes.map(({ id, title, body, tags, createdAt }) => numbered(JSON.stringify({ id, title, body, tags, createdAt })))
}

it('the command imports the same notes as the browser', async () => {
  const [ann, ben] = [await signedUp(0, 'Ann'), await signedUp(1, 'Ben')]
  const [annsToken, bensToken] = [await tokenOf(ann), await tokenOf(ben)]
  const dir = await mkdtemp(join(tmpdir(), 'noteworks-import-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  const [file, tokenFile] = [join(dir, 'all.zip'), join(dir, 'token')]
  await writeFile(file, await everyFormat())
  const command = async (token: string) => {
    await writeFile(tokenFile, token)
    const args = ['import', '--url', stack().url, '--token-file', tokenFile, '-o', 'json', file]
    const { stdout, code } = await promisify(execFile)(join(root, 'bin/noteworks'), args, { cwd: root }).catch((err: { stdout: string; code: number }) => err) as { stdout: string; code?: number }
    expect(code).toBe(1) // one file is broken
    return JSON.parse(stdout) as { known: number; imported: number; problems: { path: string; why: string }[] }
  }

  ann.mayComplain(/inline/) // styles in the web pages
  await ann.page.goto('./move')
  await ann.page.locator('input[type=file]').first().setInputFiles(file)
  await ann.page.getByRole('button', { name: 'Import', exact: true }).click()
  await ann.page.locator('[data-test=made]').filter({ hasText: '34' }).waitFor()
  expect(await command(annsToken)).toMatchObject({ known: 34, imported: 0 })

  const { imported, problems } = await command(bensToken)
  expect(imported).toBe(34)
  expect(problems.map(({ path, why }) => `${nameOf(path)}: ${why}`).toSorted()).toEqual([
    'Costs.txt: partly',
    'Kitchen.docx: partly',
    'Long.md: asFile',
    'Old.txt: trashed',
    'broken.docx: unreadable',
    'config.edn: notLinked',
    'old.md: hidden',
  ])
  expect(await notesOf(bensToken)).toEqual(await notesOf(annsToken))
})
