// @vitest-environment jsdom
import Papa from 'papaparse'
import { describe, expect, it } from 'vitest'
import { findBlock } from '@/lib/markdown/frontMatter'
import { propertiesIn } from '@/lib/properties/read'
import { Workspace } from '../testdata/workspace'

const id = (n: number) => String(n).repeat(32)
const jobs = `Jobs ${id(1)}`

async function imported(files: Record<string, string | Uint8Array>, hasRowNotes = false) {
  const workspace = new Workspace()
  const { report } = await workspace.imports(files, { hasRowNotes })
  const valuesIn = (body: string) =>
    Object.fromEntries(propertiesIn(findBlock(body)).map(({ name, value }) => [name, value]))
  const rows = workspace.notes.filter(({ parent }) => parent === 'Jobs')
  return { workspace, report, tree: workspace.tree, rows, values: rows.map(({ body }) => valuesIn(body)) }
}
const column = (...cells: string[]) =>
  imported({ [`${jobs}.csv`]: Papa.unparse([['Name', 'Due'], ...cells.map((cell) => ['Job', cell])]) })

it('keeps a past date as a property, and dates the note by it', async () => {
  const { workspace } = await imported({ 'A.md': '---\ndate: 2024-03-05\n---\nText' })
  const createdAt = new Date(2024, 2, 5).toISOString()
  expect(workspace.notes).toMatchObject([{ body: '---\ndate: 2024-03-05\n---\nText', createdAt }])
})

describe('a column', () => {
  it.each([
    ['May 4, 2031 → May 9, 2031', '2031-05-04', '2031-05-09'],
    ['May 4, 2031 12:05 AM → 12:30 PM (PDT)', '2031-05-04T00:05-07:00', '2031-05-04T12:30-07:00'],
    ['04/05/2031 → 13/05/2031', '2031-05-04', '2031-05-13'],
    ['May 25, 2031 3:30 PM (GMT+2)', '2031-05-25T15:30+02:00', undefined],
    ['2031/05/25 3:30:15 (GMT+5:30)', '2031-05-25T03:30:15+05:30', undefined],
    ['30. März 2031 2:30', '2031-03-30T02:30', undefined],
    ['25/05/2031', '2031-05-25', undefined],
  ])('has dates for %s', async (cell, start, end) => {
    expect((await column(cell, '')).values).toEqual([{ Due: start, 'Due end': end }, {}])
  })

  it.each([
    ['Mailing 2 2031'],
    ['Party, May 2 2031'],
    ['February 30, 2031'],
    ['10-11-2000', '12-13-4500'],
    ['May 4, 2031 3:30 PM (IST)'],
    ['May 4, 2031', 'May 9, 2031', 'soon'],
    ['Yes', 'Maybe'],
    ['007', '1.10'],
    ['Thanks, we will call', 'Thanks, not this year'],
  ])('stays text with %s', async (...cells) => {
    expect(await column(...cells)).toMatchObject({ values: cells.map((Due) => ({ Due })), report: [] })
  })

  it('learns the order of day and month from its cells, or is reported', async () => {
    expect((await column('04/05/2031', '05/25/2031')).values[0]).toEqual({ Due: '2031-04-05' })
    for (const others of [[], ['05/25/2031', '25/05/2031']]) {
      const { values, report } = await column('04/05/2031', ...others)
      expect([values[0], report]).toEqual([{ Due: '04/05/2031' }, [`${jobs}.csv: partly dateColumn Due`]])
    }
  })
})

describe('a database of Notion', () => {
  it('has its files only in properties, which public links leave out', async () => {
    const { rows, report } = await imported({
      [`E/${jobs}.csv`]: 'Name,File\nRoof,offer.pdf\nWall,a%20plan.pdf',
      [`E/${jobs}/Roof ${id(2)}.md`]: '# Roof\n\nFile: ../offer.pdf',
      'E/offer.pdf': 'a',
      'E/a plan.pdf': 'b',
    })
    const bodies = ['offer.pdf', 'a plan.pdf'].map((name) => `---\nFile:\n  - "[${name}](file:${name})"\n---\n`)
    expect([rows.map(({ body }) => body), report]).toEqual([bodies, []])
  })

  it('links to pages with commas, colons and brackets in their titles', async () => {
    const { values } = await imported({
      [`${jobs}.csv`]: `Name,For\nRoof,"Otter, Ltd (Otter,%20Ltd%20${id(2)}.md), A: b (c) (A%20b%20(c)%20${id(3)}.md)"`,
      [`Otter, Ltd ${id(2)}.md`]: '# Otter, Ltd',
      [`A b (c) ${id(3)}.md`]: '# A: b (c)',
    })
    expect(values).toEqual([{ For: ['[Otter, Ltd](note:Otter, Ltd)', '[A: b (c)](note:A: b (c))'] }])
  })

  it('links to rows without pages, unless two have the title', async () => {
    const firm = (title: string, n: number) => `${title} (Top/Firms%20${id(2)}/${title}%20${id(n)}.md)`
    const { values } = await imported({
      [`${jobs}.csv`]: `Name,For\nRoof,${firm('Otter', 3)}\nWall,${firm('Rose', 4)}`,
      [`Firms ${id(2)}.csv`]: 'Name\nOtter\nRose\nRose',
    })
    expect(values).toEqual([{ For: ['[Otter](note:Otter)'] }, { For: [expect.stringContaining(id(4))] }])
  })

  const html = (title: string, cells = '') =>
    `<article class="page"><header><h1 class="page-title">${title}</h1><table class="properties">${cells}</table>` +
    '</header><div class="page-body"></div></article>'
  const range = 'May 4, 2031 → May 9, 2031'
  const due = `<tr class="property-row-date"><th>Due</th><td><time>@${range}</time></td></tr>`

  it.each([
    ['md', (title: string) => `# ${title}\n\nDue: ${range}`, {}],
    ['html', (title: string) => html(title, due), { [`${jobs}.html`]: html('Jobs') }],
  ])('has a note for each row, and its template beside it: %s', async (ending, page, more) => {
    const template = `${jobs}/New job ${id(3)}.${ending}`
    const { tree, values, report } = await imported({
      ...more,
      [`${jobs}.csv`]: 'Name\nRoof',
      [`${jobs}_all.csv`]: `Name,Due\nWall,"${range}"\nRoof,"${range}"`,
      [`${jobs}/Roof ${id(2)}.${ending}`]: page('Roof'),
      [template]: page('New job'),
    })
    expect(tree).toEqual(['Jobs', 'Jobs / Wall', 'Jobs / Roof', 'New job'])
    expect(values).toEqual(Array(2).fill({ Due: '2031-05-04', 'Due end': '2031-05-09' }))
    expect(report).toEqual([`${template}: partly noRow`])
  })

  it('finds a page by its values if the title does not tell', async () => {
    const { rows } = await imported({
      [`${jobs}.csv`]: 'Name,A\nRoof,1\nRoof,2\n"@May 4, 2031",3',
      [`${jobs}/Roof ${id(2)}.md`]: '# Roof\n\nA: 2\n\ntwo',
      [`${jobs}/@Today ${id(3)}.md`]: '# @Today\n\nA: 3\n\nthree',
    })
    expect(rows.map(({ title, body }) => title + body.slice(12))).toEqual([
      'Roof\n',
      'Roof\ntwo',
      '@May 4, 2031\nthree',
    ])
  })

  it('keeps its rows apart from those of another with the same name', async () => {
    const { rows, tree, report } = await imported({
      [`E/${jobs}.csv`]: 'Name,A\nRoof,1',
      [`E/Jobs e6ea${'0'.repeat(24)}4ac7.csv`]: 'Name,A\nRoof,2',
      [`E/Jobs/Roof ${id(2)}.md`]: '# Roof\n\nA: 1\n\none',
      [`E/Jobs e6ea-4ac7/Roof ${id(3)}.md`]: '# Roof\n\nA: 2\n\ntwo',
    })
    expect([tree, report]).toEqual([['Jobs', 'Jobs / Roof', 'Jobs', 'Jobs / Roof'], []])
    expect(rows.map(({ body }) => body)).toEqual(['---\nA: 1\n---\none', '---\nA: 2\n---\ntwo'])
  })

  it.each([
    ['a linked view', `Part/Open ${id(2)}.csv`, 'Name\nRoof'],
    ['an export without folders', `E-Part-1/Roof ${id(2)}.md`, '# Roof\n\nA: 1'],
    ['a page in another part', `E-Part-2/${jobs}/Roof ${id(2)}.md`, '# Roof\n\nA: 1'],
  ])('gets no row twice by %s', async (_, path, text) => {
    const { workspace } = await imported({ [`E-Part-1/${jobs}_all.csv`]: 'Name,A\nRoof,1', [path]: text })
    expect(workspace.notes.filter(({ title }) => title === 'Roof')).toMatchObject([{ parent: 'Jobs' }])
  })
})

describe('a CSV file with a note for each row', () => {
  it.each([
    '\ufeffName,Due,Price\r\nTür,2031-05-25,"1,50"\r\n',
    'sep=;\nName;Due;Price\nTür;25.05.2031;1,50',
    ';Our jobs;;;\n;;;;\n;Name; Due ;Price;\n;;;;\n;Tür;5/25/2031; 1,50;\n',
    Buffer.from('Name\tDue\tPrice\rTür\tMay 25, 2031\t1,50', 'latin1'),
  ])('is read however it was saved: %#', async (file) => {
    const { tree, values } = await imported({ 'Jobs.csv': file }, true)
    expect([tree, values]).toEqual([['Jobs', 'Jobs / Tür'], [{ Due: '2031-05-25', Price: '1,50' }]])
  })

  it('gives the values of a downloaded view back', async () => {
    const values = { A: '+49 30', B: "'tis", C: 'Yes', D: 'true', E: '2031-05-25T15:30+02:00', F: '-1.5', G: 'a\nb' }
    const file = Papa.unparse([{ Title: "'=1+1", ...values, A: "'+49 30" }], { quotes: true })
    const result = await imported({ 'Jobs.csv': `\ufeff${file}` }, true)
    expect(result).toMatchObject({ tree: ['Jobs', 'Jobs / =1+1'], values: [values] })
  })

  const plainColumn = (...cells: string[]) =>
    imported({ 'Jobs.csv': Papa.unparse([['Name', 'A'], ...cells.map((cell) => ['Job', cell])]) }, true)

  it.each([
    ['Smith, John', 'Smith, Jane', 'Doe, Bob'],
    ['James, Ann', 'Doe, James', 'Cher'],
    ['Austin, TX, USA', 'Dallas, TX, USA'],
    ['"Well, no"'],
  ])('keeps %s as text', async (...cells) => {
    expect(await plainColumn(...cells)).toMatchObject({ values: cells.map((A) => ({ A })), report: [] })
  })

  it.each([
    { cells: ['007, b', "'007"], lists: [['007', 'b'], ['007']] },
    { cells: ['a, "c, d"'], lists: [['a', 'c, d']] },
  ])('reports that it takes $cells for lists', async ({ cells, lists }) => {
    const { values, report } = await plainColumn(...cells)
    expect([values.map(({ A }) => A), report]).toEqual([lists, ['Jobs.csv: partly listColumn A']])
  })

  it('keeps the cells of columns with the same name, or with none', async () => {
    const { values } = await imported({ 'Jobs.csv': 'Name,A,a\nRoof,1,2,3' }, true)
    expect(values).toEqual([{ A: '1', 'a 2': '2', 'Column 4': '3' }])
  })

  it('is refused if an open quote would swallow rows', async () => {
    const files = { 'Jobs.csv': 'Name,A\n"Roof,1\nWall,2' }
    expect(await imported(files, true)).toMatchObject({ tree: [], report: ['Jobs.csv: unreadable openQuote 2'] })
  })

  it('adds only the new rows later, and leaves an earlier plain table alone', async () => {
    const { workspace } = await imported({ 'Jobs.csv': 'Name\nRoof' })
    await workspace.imports({ 'Jobs.csv': 'Name\nRoof' }, { hasRowNotes: true })
    await workspace.imports({ 'Jobs.csv': 'Name\nWall; door\nRoof' }, { hasRowNotes: true })
    expect(workspace.tree).toEqual(['Jobs', 'Jobs', 'Jobs / Roof', 'Jobs / Wall; door'])
  })
})
