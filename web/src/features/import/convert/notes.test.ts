// @vitest-environment jsdom
import { Blob as FullBlob } from 'node:buffer'
import { describe, expect, it } from 'vitest'
import { dateOf } from './dates'
import { Finder } from '../plan/linkTargets'
import { Folders } from '../read/folders'
import type { Found } from './note'
import { idFor } from '../plan/id'
import { relink } from './links'
import { notesIn } from './notes'
import { textOf } from '../read/encoding'

/** That of jsdom cannot be read. */
const blob = (content: string | Uint8Array<ArrayBuffer>) => new FullBlob([content]) as Blob

async function read(path: string, text: string | Uint8Array<ArrayBuffer>): Promise<Found[]> {
  const found: Found[] = []
  const content = blob(text)
  const bytes = async () => new Uint8Array(await content.arrayBuffer())
  for await (const note of notesIn({ path, size: content.size, read: () => Promise.resolve(content), bytes }, new Folders([]))) found.push(note)
  return found
}
const one = async (path: string, text: string) => (await read(path, text))[0]!

describe('a Markdown file', () => {
  it.each([
    ['Vault/Work/Plan.md', 'text', { title: 'Plan', body: 'text', tags: [] }],
    ['Vault/Plan.md', '# Plan\n\ntext', { title: 'Plan', body: 'text', tags: [] }],
    ['Vault/Plan.md', '# Another heading\n\ntext', { title: 'Plan', body: '# Another heading\n\ntext', tags: [] }],
    ['Export/A page 0123456789abcdef0123456789abcdef.md', '# A page: with more?\n\ntext', { title: 'A page: with more?', body: 'text', tags: [] }],
    ['a.md', '---\ntitle: "A: b"\ntags: [x, "#y z"]\n---\n# Heading', { title: 'A: b', body: '# Heading', tags: ['x', 'y z'] }],
    ['a.md', '---\ntags: "#x, y"\n---\ntext', { title: 'a', body: 'text', tags: ['x', 'y'] }],
    ['a.md', '---\nnot: [valid\n---\ntext', { title: 'a', properties: '---\nnot: [valid\n---\n', body: 'text' }],
    ['a.md', '---\ntitle: Issue #5\ntags: #x #y\n---\n', { title: 'Issue #5', tags: ['x', 'y'] }],
    [
      'a.md',
      '---\npinned: true\narchived: true\ndate: 2999-01-01\n---\n',
      { pinned: true, archived: true, body: '', properties: '---\ndate: 2999-01-01\n---\n' },
    ],
    ['a.md', 'Use a <div>, `<u>a</u> #no`, $a %% b %% c$ and x ^2', { body: 'Use a <div>, `<u>a</u> #no`, $a %% b %% c$ and x ^2', tags: [] }],
    ['a.md', '10<sup>3</sup> <b>and <i>more</i></b>^[or less]', { body: '10³ **and *more***[^note-1]\n\n[^note-1]: or less' }],
    ['a.md', '<table>\n<tr><td>a</td><td>b</td></tr>\n</table>', { body: '| a | b |\n| --- | --- |\n' }],
    ['a.md', '---\n---\ntext\n\n---\n', { body: 'text\n\n---\n' }],
    [`A ${'a'.repeat(32)}.md`, '**a [b**](c) [**d](e) f** **g****h **i `****`', { body: '**a [b](c)** **[d](e) f** **gh** i `****`' }],
    ['a.md', '---\n\ntext', { title: 'a', body: '---\n\ntext', tags: [] }],
  ])('%s with %j', async (path, text, want) => {
    expect(await one(path, text)).toMatchObject(want)
  })

  it('of an export keeps its id and its dates', async () => {
    const id = '01a2a51f-51a3-7396-bec8-ec9676333896'
    const note = await one('notes/Shared/Plan.md', `---\nid: ${id}\ntitle: "Plan"\ncreated: 2019-05-01T10:00:00Z\nupdated: 2021-06-02T11:00:00Z\n---\n\ntext`)
    expect(note).toMatchObject({ id, title: 'Plan', body: 'text', tags: [], createdAt: new Date('2019-05-01T10:00:00Z'), updatedAt: new Date('2021-06-02T11:00:00Z') })
  })
})

it('other notes keep their dates, tags, tasks and pictures', async () => {
  const enex = `<?xml version="1.0"?><en-export><note><title>Trip &amp; more</title><content><![CDATA[<?xml version="1.0"?><en-note><div><en-todo checked="true"/>Tent</div><div><en-todo/>Food</div><div><en-media type="image/png" hash="0cc175b9c0f1b6a831c399e269772661"/></div></en-note>]]></content>
<created>20190501T100000Z</created><tag>Holiday</tag><resource><data encoding="base64">YQ==</data><mime>image/png</mime><resource-attributes><file-name>map.png</file-name></resource-attributes></resource></note><note><title>Two</title><content><![CDATA[<en-note>b</en-note>]]></content></note></en-export>`
  const [trip, two] = await read('My notes.enex', enex)
  expect(trip).toMatchObject({ title: 'Trip & more', tags: ['Holiday'], createdAt: new Date('2019-05-01T10:00:00Z') })
  expect(trip!.body).toBe('- [x] Tent\n- [ ] Food\n\n![map.png](attachment:0)')
  expect(trip!.attachments).toMatchObject([{ name: 'map.png' }])
  expect(two).toMatchObject({ title: 'Two', body: 'b' })

  const keep = JSON.stringify({ title: 'Shop', listContent: [{ text: 'milk * 2', isChecked: true }], labels: [{ name: 'Home' }], userEditedTimestampUsec: 1556704800000000, attachments: [{ filePath: 'a b.jpg' }] })
  expect(await one('Takeout/Keep/Shop.json', keep)).toMatchObject({ title: 'Shop', body: '- [x] milk * 2\n\n![](<a%20b.jpg>)', tags: ['Home'], updatedAt: new Date('2019-05-01T10:00:00Z') })
  expect(await read('package.json', '{"name":"x"}')).toEqual([])

  const page = '<html><head><title>Page</title></head><body><h1>Page</h1><p>See <a href="Sub%20page.html">it</a><img src="img/a.png" alt="A"></p></body></html>'
  expect(await one('Export/Page.html', page)).toMatchObject({ title: 'Page', body: 'See [it](Sub%20page.html)![A](img/a.png)' })
  expect((await one('Tasks 0123456789abcdef0123456789abcdef.csv', 'Name,State\n"a, ""b""",x|y\n')).body).toBe('| Name | State |\n| --- | --- |\n| a, "b" | x\\|y |')
})

it.each([
  ['UTF-8 with a mark', [0xef, 0xbb, 0xbf, 0xc3, 0xa4]],
  ['UTF-16 of Windows', [0xff, 0xfe, 0xe4, 0x00]],
  ['UTF-16 of others', [0xfe, 0xff, 0x00, 0xe4]],
  ['Windows-1252', [0xe4]],
])('reads %s', (_, bytes) => {
  expect(textOf(new Uint8Array(bytes)).replace('\uFEFF', '')).toBe('ä')
})

it.each([
  ['2021-03-04T10:00:00+02:00', new Date('2021-03-04T08:00:00Z')],
  ['2021-03-04', new Date(2021, 2, 4)],
  ['Thursday, March 4th, 2021 at 12:30 am', new Date(2021, 2, 4, 0, 30)],
  ['3/13/2021 1:05 PM', new Date(2021, 2, 13, 13, 5)],
  ['févr. 04, 2021', new Date(2021, 1, 4)],
  ['4. März 2021', new Date(2021, 2, 4)],
  ['4 de diciembre de 2021', new Date(2021, 11, 4)],
  ['мая 04, 2021', new Date(2021, 4, 4)],
  ['2021年3月4日', new Date(2021, 2, 4)],
  ['Room 4, 2021', undefined],
  ['04.03.2021', undefined],
  ['2021-02-30', undefined],
  ['chapter 1', undefined],
])('the date %s', (text, date) => {
  expect(dateOf(text)).toEqual(date)
})

describe('links', () => {
  const finder = new Finder(['V/Plan.md', 'V/sub/Über.md', 'V/img/a b.png', 'V/sub/Plan.md'])
  const relinked = (body: string) =>
    relink(body, (link) => {
      const path = link.to && finder.find(link, 'V/sub/Note.md')
      return path ? `${link.isPicture ? '!' : ''}<${link.text}|${path}>` : undefined
    })

  it.each([
    ['[p](Plan.md) [q](../Plan.md#top "T")', '<p|V/sub/Plan.md> <q|V/Plan.md>'],
    ['[[Plan]] [[u\u0308ber|that]] [[nowhere]]', '<|V/Plan.md> <that|V/sub/Über.md> [[nowhere]]'],
    ['![](../img/a%20b.png) ![[a b.png|300]] ![x](<../img/a b.png>)', '!<|V/img/a b.png> !<|V/img/a b.png> !<x|V/img/a b.png>'],
    ['[w](https://x.example/Plan.md) [h](#plan) [a](/n/1)', '[w](https://x.example/Plan.md) [h](#plan) [a](/n/1)'],
    ['`[p](Plan.md)`\n```\n[[Plan]]\n```\n[[Plan]]', '`[p](Plan.md)`\n```\n[[Plan]]\n```\n<|V/Plan.md>'],
    ['[`p`](Plan.md) \\[q](Plan.md)\n\n    [[Plan]]', '<`p`|V/sub/Plan.md> \\[q](Plan.md)\n\n    [[Plan]]'],
  ])('%s', (body, want) => {
    expect(relinked(body)).toBe(want)
  })
})

it('gives the same note the same id, and others others', () => {
  const ids = Array.from({ length: 20_000 }, (_, at) => idFor(`ann Vault/Note ${at}.md`))
  expect(new Set(ids).size).toBe(ids.length)
  expect(ids[7]).toBe(idFor('ann Vault/Note 7.md'))
  expect(ids[7]).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-a[0-9a-f]{3}-[0-9a-f]{12}$/)
})
