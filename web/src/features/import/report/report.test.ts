// @vitest-environment jsdom
// What a file holds is in a note afterwards, or in the report.
import { describe, expect, it, vi } from 'vitest'
import * as convert from '../convert/toMarkdown'
import { idFor } from '../plan/id'
import { Workspace } from '../testdata/workspace'
import { zipOf } from '../testdata/zip'

const note = (title: string, text: string, more = '<created>20190501T100000Z</created>') => `<note><title>${title}</title><content><![CDATA[<en-note>${text}</en-note>]]></content>${more}</note>`
const enex = (...notes: string[]) => `<en-export>${notes.join('')}</en-export>`
const resource = (name: string, data: string) => `<resource><data>${data}</data><mime>image/png</mime><resource-attributes><file-name>${name}</file-name></resource-attributes></resource>`

async function imported(files: Record<string, string | Uint8Array>) {
  const workspace = new Workspace()
  const { report } = await workspace.imports(files, { isFlat: true })
  return { report, notes: workspace.notes }
}

describe('of Evernote', () => {
  it('a file that the text does not show follows it', async () => {
    expect(await imported({ 'a.enex': enex(note('A', 'text', resource('map.png', 'YQ=='))) })).toMatchObject({ report: [], notes: [{ body: 'text\n\n![map.png](file:map.png)' }] })
  })

  it('damaged, missing and encrypted parts are named', async () => {
    const text = 'text<en-media type="image/png" hash="00"/><en-crypt>c2VjcmV0</en-crypt>'
    expect(await imported({ 'a.enex': enex(note('A', text, resource('map.png', '%%%'))) })).toMatchObject({
      report: ['a.enex/1 (A): map.png: unreadable', 'a.enex/1 (A): image/png: missing', 'a.enex/1 (A): partly'],
      notes: [{ body: 'text\n\n[A.enex](file:A.enex)' }],
    })
  })

  it('a note that is no XML is named, and its text is kept', async () => {
    expect(await imported({ 'a.enex': enex(note('Q & A', 'text')) })).toMatchObject({ report: ['a.enex/1 (Q & A): damaged'], notes: [{ title: 'Q & A', body: 'text\n\n[Q & A.enex](file:Q & A.enex)' }] })
  })

  it.each([
    ['of its', 'the start'],
    ['YQ==', 'the start of its text'],
  ])('a file that ends before %j gives what it has, and the whole one the rest', async (end, body) => {
    const whole = enex(note('A', 'text'), note('B', 'the start of its text', resource('map.png', 'YQ==')))
    const workspace = new Workspace()
    expect(await workspace.imports({ 'a.enex': whole.slice(0, whole.indexOf(end)) })).toEqual({ made: 2, report: ['a.enex: damaged'] })
    expect(workspace.note('B')?.body).toBe(body)
    expect(await workspace.imports({ 'a.enex': whole })).toEqual({ made: 1, report: [] })
  })

  it('another file of the same name is new, and no note comes twice', async () => {
    const [a, b] = [note('A', 'a'), note('B', 'b', '<created>20200101T000000Z</created>')]
    const workspace = new Workspace()
    for (const [file, made] of [[enex(a, a), 2], [enex(b), 1], [enex(b, a, a), 0]] as const) expect(await workspace.imports({ 'My Notes.enex': file })).toEqual({ made, report: [] })
  })

  it('a note whose id comes from its place in the file is recognised', async () => {
    const workspace = new Workspace()
    const id = idFor('ann My Notes.enex/1')
    workspace.stored.set(id, { id, title: 'Renamed', body: 'a', tags: [], createdAt: '2019-05-01T10:00:00Z', updatedAt: '2024-01-01T00:00:00Z' })
    expect(await workspace.imports({ 'My Notes.enex': enex(note('A', 'a')) })).toEqual({ made: 0, report: [] })
    expect(await workspace.imports({ 'My Notes.enex': enex(note('B', 'b', '<created>20200101T000000Z</created>')) })).toEqual({ made: 1, report: [] })
  })
})

it('another text under a known name is named', async () => {
  const workspace = new Workspace()
  const first = { 'a.md': 'See ![[b]] and [[c]].', 'b.md': 'first', 'long.md': 'long '.repeat(300_000) }
  await workspace.imports(first)
  expect(await workspace.imports(first)).toEqual({ made: 0, report: [] })
  expect(await workspace.imports({ 'b.md': 'second' })).toEqual({ made: 0, report: ['b.md: differs'] })
})

it('a copy of an exported note is a note of its own', async () => {
  const front = '---\nid: 01a2a51f-51a3-7396-bec8-ec9676333896\ntitle: "A"\nowner: Ben\ncreated: 2019-05-01\nupdated: 2019-05-01\n---\n'
  expect((await imported({ 'a.md': `${front}one`, 'b.md': `${front}two` })).notes).toMatchObject([{ body: 'one' }, { body: 'two' }])
})

it('a web page is left out only beside its note of Google Keep', async () => {
  const keep = (more: object) => JSON.stringify({ title: 'Shop', textContent: 'milk', userEditedTimestampUsec: 1556704800000000, ...more })
  const files = { 'K/a.html': 'page', 'K/a.json': '{}', 'K/b.html': 'twin', 'K/b.json': keep({}), 'K/c.html': 'twin', 'K/c.json': keep({ isTrashed: true }) }
  const { notes, report } = await imported(files)
  expect(notes.map(({ body }) => body).toSorted()).toEqual(['milk', 'page'])
  expect(report).toEqual(['K/c.json: trashed', 'K/a.json: notLinked'])
})

it("only Notion's own list of pages is left out", async () => {
  const page = `A ${'a'.repeat(32)}.md`
  const link = `<a href="${page}">A</a>`
  const files = { [`N/${page}`]: '', 'N/index.html': `<ul><li>${link}</ul>`, [`O/${page}`]: '', 'O/index.html': `<title>Mine</title>Read ${link} first.` }
  expect((await imported(files)).notes.map(({ title }) => title).toSorted()).toEqual(['A', 'A', 'Mine'])
})

it('films in a web page become links, and a broken picture is named', async () => {
  expect(await imported({ 'a.html': '<p><video src="b.mp4"></video><img alt="Map" src="data:image/png;base64,%"></p>', 'b.mp4': 'film' })).toMatchObject({
    report: ['a.html: Map: unreadable'],
    notes: [{ body: '[b.mp4](file:b.mp4)\n\n[a.html](file:a.html)' }],
  })
})

it('a title and tags beyond the limits become properties', async () => {
  const [title, long, tags] = ['t'.repeat(301), 'l'.repeat(65), Array.from({ length: 32 }, (_, at) => `t${at}`)]
  const body = `---\ntitle: ${title}\ntags:\n  - ${long}\n  - t31\n---\ntext`
  expect(await imported({ 'a.md': `---\ntitle: ${title}\ntags: [${long}, T0, ${tags.join()}]\n---\ntext` })).toMatchObject({
    report: ['a.md: shortened'],
    notes: [{ title: title.slice(0, 300), tags: [long.slice(0, 64), 'T0', ...tags.slice(1, 31)], body }],
  })
})

it('other fields of front matter become properties', async () => {
  const { notes } = await imported({ 'a.md': '---\ntitle: A\nauthor: Ann\ncreated: long ago\nempty:\n---\ntext\n' })
  expect(notes).toMatchObject([{ title: 'A', body: '---\nauthor: Ann\ncreated: long ago\nempty:\n---\ntext\n' }])
})

it.each([
  ['a,b\n1,2,3\n4\n', '| a | b |  |\n| --- | --- | --- |\n| 1 | 2 | 3 |\n| 4 |  |  |'],
  ['Order, May\na;b\n1;2,5\n', 'Order, May\n\n| a | b |\n| --- | --- |\n| 1 | 2,5 |'],
  ['Price\n1,5\n2,5\n', '| Price |\n| --- |\n| 1,5 |\n| 2,5 |'],
  ['a;b\n1,5;"x\ny"\n', '| a | b |\n| --- | --- |\n| 1,5 | x<br>y |'],
])('a table keeps every cell of %j', async (csv, body) => {
  expect(await imported({ 'a.csv': csv })).toMatchObject({ report: [], notes: [{ body }] })
})

it('links tell apart capitals and folders', async () => {
  const workspace = new Workspace()
  const plans = Object.fromEntries(['one', 'two', 'deep/sub'].map((folder) => [`V/${folder}/Plan.md`, `---\ntitle: ${folder}\n---\n`]))
  const links = '[[a]] [[A]] [x](../a.md) [x](../A.md) [[sub/Plan|x]] [[Plan]] [[none/Plan]] [[one]] [![x](p.png)](https://example.org)'
  await workspace.imports({ 'V/a.md': '', 'V/A.md': '', ...plans, 'V/two/Links.md': links, 'V/two/p.png': 'png', 'V/two/one.pdf': 'pdf', 'V/else/one.md': '# One' })
  expect(workspace.note('Links')?.body).toBe('[a](note:a) [A](note:A) [x](note:a) [x](note:A) [x](note:deep/sub) [Plan](note:two) [[none/Plan]] [one](note:One) [![x](file:p.png)](https://example.org)')
})

describe('the check of a note against its source', () => {
  const page = '<p>Twice 10<sup>3</sup>, twice <a href="https://example.org/a">here</a></p>'

  it.each([
    ['Twice 10³, twice [here](https://example.org/a)', []],
    ['Twice 103, twice [here](https://example.org/a)', ['a.html: partly lacking 10, 3']],
    ['Twice 10³, [here](https://example.org/a)', ['a.html: partly lacking twice']],
    ['Twice 10³, twice here', ['a.html: partly lacking https://example.org/a']],
  ])('if the converter gives %j', async (markdown, report) => {
    vi.spyOn(convert, 'converted').mockResolvedValueOnce(markdown)
    expect(await imported({ 'a.html': page })).toMatchObject({ report, notes: [{ body: markdown + (report.length ? '\n\n[a.html](file:a.html)' : '') }] })
  })

  const whole = '<h2>Beds</h2><p>Water the roses early.</p><table><tr><th>Day</th><th>Who</th></tr><tr><td>Monday</td><td>Ann</td></tr></table><p>Close the gate at night.<img src="data:image/png;base64,YQ=="></p>'
  const [heading, first, table, last, picture] = ['## Beds', 'Water the roses early.', '| Day | Who |\n| - | - |\n| Monday | Ann |', 'Close the gate at night.', '![](attachment:0)']

  it.each([
    [[heading, first, table, last, picture], []],
    [['**Beds**', first, table, last, picture], ['a.html: partly headings Beds']],
    [['# Beds', first, table, last, picture], ['a.html: partly headings Beds']],
    [[heading, first, 'Day Who\nMonday Ann', last, picture], ['a.html: partly tables Day']],
    [[heading, first, '| Day Who |\n| - |\n| Monday Ann |', last, picture], ['a.html: partly tables Day']],
    [[heading, first, table, last], ['a.html: partly pictures 1']],
    [[heading, last, table, first, picture], ['a.html: partly order day who monday']],
  ])('if the converter gives the blocks %j', async (blocks, report) => {
    vi.spyOn(convert, 'converted').mockResolvedValueOnce(blocks.join('\n\n'))
    expect((await imported({ 'a.html': `<title>Garden</title>${whole}` })).report).toEqual(report)
  })

  it('tags that a Markdown file is left with are named', async () => {
    expect(await imported({ 'a.md': 'Use a <div>. <td>a</td>' })).toMatchObject({ report: ['a.md: partly marks </td>'], notes: [{ body: 'Use a <div>. <td>a</td>' }] })
  })

  it('a note that takes too long keeps its words and its original, and costs no other', async () => {
    vi.spyOn(convert, 'converted').mockResolvedValueOnce(undefined)
    expect(await imported({ 'a.enex': enex(note('A', '<div>one*</div><div>two</div>'), note('B', '<b>b</b>')) })).toMatchObject({
      report: ['a.enex/1 (A): partly onlyText'],
      notes: [{ body: 'one\\*\n\ntwo\n\n[A.enex](file:A.enex)' }, { body: '**b**' }],
    })
  })
})

it('a page that is nested without end costs no other note', async () => {
  const deep = '<div>a'.repeat(200_000)
  const { report, notes } = await imported({ 'a.html': deep, 'b.enex': enex(note('B', deep), note('C', 'c')) })
  expect(report).toEqual(['a.html: unreadable', 'b.enex/1 (B): unreadable'])
  expect(notes.map(({ body }) => body.trim())).toEqual(['[B.enex](file:B.enex)', 'c'])
}, 60_000)

it('links without a target and dates without an order are named', async () => {
  const link = '<a href="evernote:///view/1/s1/11111111-2222-3333-4444-555555555555/">Gone</a>'
  const { report, notes } = await imported({ 'a.md': '---\ncreated: 04/03/2021\n---\n[[Later]] [b](b.md)', 'c.enex': enex(note('C', link)) })
  expect(report).toEqual(['a.md: missing noTarget b.md, Later', 'a.md: partly date 04/03/2021', 'c.enex/1 (C): missing noTarget Gone'])
  expect(notes[0]).toMatchObject({
    body: '---\ncreated: 04/03/2021\n---\n[[Later]] [b](b.md)',
    createdAt: notes[0]!.updatedAt,
  })
})

it('an export that cannot be read is named once', async () => {
  const files = { 'Work.onepkg': '', 'days.zip': await zipOf({ 'Journal.json': '{}', 'photos/a.jpg': '' }), 'graph.json': '[]' }
  expect((await imported(files)).report).toEqual(['days.zip: unreadable noNotes', 'graph.json: unreadable noNotes', 'Work.onepkg: unreadable useWord OneNote'])
})

it('a file that a note links to stays a file, whatever is in it', async () => {
  const files = { 'a.md': '[z](b.zip) [d](c.docx) [h](d.html)', 'b.zip': await zipOf({ 'in.md': 'in' }), 'c.docx': 'broken', 'd.html': '<a href="a.md">a</a>' }
  expect(await imported(files)).toMatchObject({ report: [], notes: [{ body: '[z](file:b.zip) [d](file:c.docx) [h](file:d.html)' }] })
})

it('a note of Noteworks stays as it is', async () => {
  const text = (file: string) => `\n# A\n[[b]] #no %%a%% <u>b</u> ^abc [b](${file})\n`
  const front = '---\nid: 01a2a51f-51a3-7396-bec8-ec9676333896\ntitle: ""\ncreated: 2019-05-01\nupdated: 2019-05-01\n---\n\n'
  expect(await imported({ 'N/Untitled.md': front + text('files/b.md'), 'N/files/b.md': 'b' })).toMatchObject({ report: [], notes: [{ title: '', tags: [], body: text('file:b.md') }] })
})

it("another program's note is known by its id, and is converted", async () => {
  const text = '---\nid: 01a2a51f-51a3-7396-bec8-ec9676333896\ncreated: 2019-05-01\nupdated: 2019-05-01\n---\n[[b]]'
  const workspace = new Workspace()
  await workspace.imports({ 'a.md': text, 'b.md': '' })
  expect(workspace.note('a')?.body).toContain('[b](note:b)')
  expect(await workspace.imports({ 'renamed.md': text })).toEqual({ made: 0, report: [] })
})

it('notes that were deleted for good are imported again with new ids', async () => {
  const workspace = new Workspace()
  const files = { 'a.md': '[b](b.md)', 'b.md': 'text' }
  for (let round = 0; round < 3; round++) {
    expect(await workspace.imports(files)).toEqual({ made: 2, report: [] })
    expect(await workspace.imports(files)).toEqual({ made: 0, report: [] })
    expect(workspace.note('a')?.body).toBe('[b](note:b)')
    for (const id of workspace.stored.keys()) workspace.deleted.add(id)
    workspace.stored.clear()
  }
})

it('notes that went to the trash with the note above their import are imported again with new ids, once', async () => {
  const workspace = new Workspace()
  const files = { 'V/Plan.md': '[[Step]]', 'V/Plan/Step.md': 'Go' }
  await workspace.imports(files)
  workspace.trash(workspace.note('Plan')!.id)
  expect(await workspace.imports(files)).toEqual({ made: 2, report: [] })
  expect(workspace.note('Plan')!.body).toBe('[Step](note:Step)')
  expect(await workspace.imports(files)).toEqual({ made: 0, report: [] })
})
