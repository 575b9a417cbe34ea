// @vitest-environment jsdom
import { expect, it } from 'vitest'
import { readViews } from '@/lib/properties/view'
import { Workspace } from '../testdata/workspace'

async function imported(files: Record<string, string>, report: unknown[] = []) {
  const workspace = new Workspace()
  expect((await workspace.imports(files)).report).toEqual(report)
  return Object.fromEntries(workspace.notes.map(({ title, body }) => [title, body.trimEnd()]))
}
const viewIn = (body = '') => readViews(/```base\n([^]*)\n```/.exec(body)![1]!)[0]
const id = (n: number) => String(n).repeat(32)

it('makes links of names, also without quotes, and keeps the comments', async () => {
  const notes = await imported({ 'A: b.md': 'B', 'C.md': '---\n# why\nup: [[A: b]]\nsee: ["[[A: b|it]]", x]\n---\nC' })
  expect(notes.C).toBe('---\n# why\nup: "[A: b](note:A: b)"\nsee: ["[it](note:A: b)", x]\n---\nC')
})

it('leaves out a description that the text begins with', async () => {
  const page = '---\ndescription: How we travel.\n---\nHow we **travel**.\n\nBy train.'
  const text = 'How we **travel**.\n\nBy train.'
  expect(await imported({ 'A.md': page })).toEqual({ A: text })
  expect(await imported({ 'Book/SUMMARY.md': '* [A](a.md)', 'Book/a.md': page })).toEqual({ A: text })
})

it('gives a note of Noteworks its block back as it was', async () => {
  const own = `id: ${crypto.randomUUID()}\ntitle: "A"\nowner: "Ben"\ncreated: 2021-03-04\nupdated: 2021-03-04`
  const others = '# why\ndate: 2020-01-01\nx: *alias\nkeywords: [a]'
  const notes = await imported({
    'A.md': `---\n${own}\n${others}\nproperty_owner: Ann\n"property_property_ID": 1\n---\n\nText`,
  })
  expect(notes.A).toBe(`---\n${others}\nowner: Ann\n"property_ID": 1\n---\nText`)
})

it.each([
  ['', ''],
  ['\n\n', '\n'],
])('keeps the end of a note of Noteworks that has only properties: %j', async (exported, end) => {
  const own = `id: ${crypto.randomUUID()}\ntitle: "A"\ncreated: 2021-03-04\nupdated: 2021-03-04`
  const workspace = new Workspace()
  await workspace.imports({ 'A.md': `---\n${own}\nstatus: Open\n---${exported}` })
  expect(workspace.notes[0]!.body).toBe(`---\nstatus: Open\n---${end}`)
})

it('makes a table of a database of Notion, and properties of its columns', async () => {
  const notes = await imported(
    {
      [`Plants ${id(1)}.csv`]:
        'Name,Done,Uses,Sown,Near,Care\nRose,Yes,"Tea, Jam","March 1, 2024",,"Cut\nFeed"\nKale,No,Jam,,x,\nFern,No,,,,',
      [`Plants ${id(1)}/Rose ${id(2)}.md`]:
        '# Rose\n\nUses: Tea, Jam\nCare: Cut\nFeed\nDone: Yes\nSown: March 1, 2024\n\nNote: red',
      [`Plants ${id(1)}/Kale ${id(3)}.md`]: `# Kale\n\nDone: No\nUses: Jam\nNear: Rose (Rose%20${id(2)}.md)`,
    },
    [`Plants ${id(1)}.csv: partly listColumn Uses`],
  )
  expect(notes.Rose).toBe(
    '---\nDone: true\nUses:\n  - Tea\n  - Jam\nSown: 2024-03-01\nCare: "Cut\\nFeed"\n---\nNote: red',
  )
  expect(notes.Kale).toBe('---\nDone: false\nUses:\n  - Jam\nNear:\n  - "[Rose](note:Rose)"\n---')
  expect(viewIn(notes.Plants)).toMatchObject({ columns: ['file.name', 'Done', 'Uses', 'Sown', 'Near', 'Care'] })
  expect(notes.Fern).toBe('---\nDone: false\n---') // it has no page
})

it('does the same for an export as HTML', async () => {
  const page = (title: string, head: string, body: string) =>
    `<article class="page"><header><h1 class="page-title">${title}</h1>${head}</header>` +
    `<div class="page-body">${body}</div></article>`
  const row = (kind: string, name: string, cell: string) =>
    `<tr class="property-row property-row-${kind}"><th>${name}</th><td>${cell}</td></tr>`
  const rows =
    row('date', 'Sown', '<time>@March 1, 2024</time>') +
    row('multi_select', 'Uses', '<span class="selected-value">Tea, hot</span>')
  const table =
    `<table class="collection-content"><thead><tr><th>Name</th><th>Sown</th></tr></thead><tbody><tr>` +
    `<td class="cell-title"><a href="Plants%20${id(1)}/Rose%20${id(2)}.html">Rose</a></td>` +
    `<td></td></tr></tbody></table>`
  const notes = await imported({
    [`Plants ${id(1)}.html`]: page('Plants', '', table),
    [`Plants ${id(1)}/Rose ${id(2)}.html`]: page(
      'Rose',
      `<table class="properties"><tbody>${rows}</tbody></table>`,
      '<p>Red</p>',
    ),
  })
  expect(notes.Rose).toBe('---\nSown: 2024-03-01\nUses:\n  - Tea, hot\n---\nRed')
  expect(viewIn(notes.Plants)).toMatchObject({ columns: ['file.name', 'Sown', 'Uses'] })
})
