// `noteworks import` runs the web app's importer without a browser, so both have to do the same.
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import type { Note, NoteList } from '@/api/gen/note'
import { nameOf } from '../src/features/import/read/paths'
import * as programs from '../src/features/import/testdata/programs'
import { tarOf } from '../src/features/import/testdata/tar'
import { zipOf } from '../src/features/import/testdata/zip'
import { ask, command, root, saved, tokenOf, webClip } from './command'
import { stack, sharedBrowser } from './world'

const { signedUp } = sharedBrowser({ worker: false })

/** A file of each kind, with links between them. */
async function everyFormat(): Promise<Uint8Array> {
  const picture = await readFile(join(root, 'web/public/icon-192.png'))
  const hash = createHash('md5').update(picture).digest('hex')
  const pasted = (name: string) => readFile(join(root, 'web/src/lib/paste/testdata', name))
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
    'Vault/Lease.md': '[contract](files/contract.docx), [readings](files/meter.csv), [log](files/pump.txt)',
    'Vault/files/contract.docx': programs.word['Kitchen.docx']!,
    'Vault/files/meter.csv': 'day,kwh',
    'Vault/files/pump.txt': 'started',
    'Vault/Tasks.csv': 'Name,State\n"a, ""b""",x|y\n',
    'Vault/Page.html': '<p>[&amp;copy;] <mark>marked</mark></p><details><summary>More</summary>x<sup>n</sup></details>',
    'Vault/Word.html': await pasted('word.html'),
    'Vault/Excel.html': await pasted('excel.html'),
    'Book/mkdocs.yml': 'nav:\n- Rules:\n  - pay.md\n  - keys/index.md',
    'Book/docs/pay.md': '# Pay\n\n!!! tip "Ask"\n    See\n    [keys](../keys/#lost){.more}.\n\n<table><tr><th>a</th><th>b</th></tr><tr><td><pre>c</pre></td><td><a href="keys/">d</a></td></tr></table>',
    'Book/docs/keys/index.md': '# Keys\n\n## If it is gone {#lost}\n\n![Key](.assets/key.png =30x)',
    'Book/docs/keys/.assets/key.png': picture,
    'Keep/Shop.json': JSON.stringify({ title: 'Shop', listContent: [{ text: 'milk * 2', isChecked: true }], labels: [{ name: 'Home' }], userEditedTimestampUsec: 1556704800000000 }),
    'takeout.tgz': gzipSync(tarOf({ 'Takeout/Keep/Bench.json': JSON.stringify({ textContent: 'By the pond', isPinned: true, userEditedTimestampUsec: 1556704800000000 }) })),
    'Clip.enex': webClip(5).replace('</title>', '</title><created>20190501T100000Z</created>'),
    'Trip.enex': `<en-export><note><title>Trip</title><content><![CDATA[<en-note><div><en-todo checked="true"/>Zelt für zwei</div><en-media type="image/png" hash="${hash}"/></en-note>]]></content><created>20190501T100000Z</created><resource><data encoding="base64">${picture.toString('base64')}</data><mime>image/png</mime></resource></note></en-export>`,
  })
}

/** All notes below one, in their order. Ids, which differ from person to person, are numbered. */
async function notesOf(token: string, top = 'none'): Promise<string[]> {
  async function below(parent: string): Promise<Note[]> {
    const { items } = await ask<NoteList>(`/api/v1/notes?limit=100&parent=${parent}`, token)
    if (parent === top) items.sort((a, b) => a.title.localeCompare(b.title))
    return (await Promise.all(items.map(async ({ id }) => [await ask<Note>(`/api/v1/notes/${id}`, token), ...(await below(id))]))).flat()
  }
  const ids = new Map<string, number>()
  const numbered = (text: string) => text.replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, (id) => `id ${ids.set(id, ids.get(id) ?? ids.size).get(id)}`)
  return (await below(top)).map(({ id, parentId, title, body, tags, pinned, archived, createdAt }) =>
    numbered(JSON.stringify({ id, parentId: parentId === top ? undefined : parentId, title, body, tags, pinned, archived, createdAt: body && createdAt.slice(0, 19) })),
  )
}

const count = 47

it('the command imports the same notes as the browser, in both of its engines', async () => {
  const ann = await signedUp('Ann')
  const annsToken = await tokenOf(ann)
  const file = await saved('all.zip', await everyFormat())

  await ann.page.goto('./move')
  await ann.page.locator('input[type=file]').first().setInputFiles(file)
  await ann.page.getByRole('button', { name: 'Import', exact: true }).click()
  expect(await ann.page.locator('[data-test=made]').innerText()).toBe(String(count))
  expect(await command(annsToken, file)).toMatchObject({ known: count, imported: 0 })

  for (const node of [process.execPath, '']) {
    const token = await tokenOf(await signedUp('Ben'))
    const { code, imported, problems } = await command(token, '--node', node, file)
    expect({ code, imported }).toEqual({ code: 1, imported: count }) // one file is broken
    expect(problems.map(({ path, why }) => `${nameOf(path)}: ${why}`).toSorted()).toEqual([
      'Costs.txt: partly',
      'Kitchen.docx: partly',
      'Long.md: asFile',
      'Old.txt: trashed',
      'broken.docx: unreadable',
      'old.md: hidden',
      'old.txt: partly',
    ])
    expect(await notesOf(token)).toEqual(await notesOf(annsToken))
  }
})

it('an export of Noteworks, imported again, is the same', async () => {
  const [ann, ben] = [await tokenOf(await signedUp('Ann')), await tokenOf(await signedUp('Ben'))]
  await command(ann, await saved('all.zip', await everyFormat()))
  const exported = await fetch(`${stack().url}/api/v1/export`, { headers: { Authorization: `Bearer ${ann}` } })
  const { id } = await ask<Note>('/api/v1/notes', ben, { title: 'From Ann' })
  const file = await saved('notes.zip', new Uint8Array(await exported.arrayBuffer()))
  expect(await command(ben, '--below', `${stack().url}/n/${id}`, file)).toMatchObject({ code: 0, problems: [] })
  expect(await notesOf(ben, id)).toEqual(await notesOf(ann))
})
