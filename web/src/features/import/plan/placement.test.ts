// @vitest-environment jsdom
import { describe, expect, it } from 'vitest'
import { Workspace } from '../testdata/workspace'
import { idFor } from './id'

const rows = { hasRowNotes: true }
const table = (...lines: string[]) => ({ 'export.csv': ['Name,Month', ...lines].join('\n') })
const inTree = (name: string) => idFor(`${idFor(name)} in a tree`)

/** A table as 0.7.0 has imported it. */
function legacyTable(workspace: Workspace, parentId: string, ...lines: string[]): void {
  const id = workspace.write('export', { id: inTree('ann rows of export.csv'), parentId })
  const seen: string[] = []
  for (const [title, month] of lines.map((line) => line.split(','))) {
    seen.push(title!)
    const name = `${idFor(`ann export.csv ${title}`)} ${seen.filter((other) => other === title).length}`
    workspace.write(title!, { id: inTree(name), parentId: id, body: `---\nMonth: ${month}\n---\n` })
  }
}

const months = (workspace: Workspace) => workspace.notes.flatMap(({ body }) => /(?<=^Month: )\w+/m.exec(body) ?? [])

describe('another place', () => {
  it('gets its own table from a file of the same name', async () => {
    const workspace = new Workspace()
    const [shared, own] = [workspace.write('Shared'), workspace.write('Private')]
    await workspace.imports(table('Rent,May'), { ...rows, below: shared })
    const second = await workspace.imports(table('Rent,May', 'Salary,May'), { ...rows, below: own })
    expect(second).toEqual({ made: 3, report: [] })
    expect(workspace.tree.filter((path) => path.includes('Salary'))).toEqual(['Private / export / Salary'])
  })

  it('gets only the new rows of a table that 0.7.0 has imported elsewhere, and the others on request', async () => {
    const workspace = new Workspace()
    const [shared, below] = [workspace.write('Shared'), workspace.write('Private')]
    legacyTable(workspace, shared, 'Rent,May')
    const file = table('Rent,May', 'Salary,May')
    const { report } = await workspace.imports(file, { ...rows, below })
    expect(report).toEqual(['export.csv/row 1 (Rent): differs elsewhere Rent'])
    expect(await workspace.imports(file, { ...rows, below, withElsewhere: true })).toEqual({ made: 1, report: [] })
    expect(await workspace.imports(file, { ...rows, below })).toEqual({ made: 0, report: [] })
    expect(workspace.tree.slice(4)).toEqual([
      'Private / export',
      'Private / export / Salary',
      'Private / export / Rent',
    ])
  })
})

describe('a repeat', () => {
  it('gives no children to a note that was moved, and says so', async () => {
    const workspace = new Workspace()
    await workspace.imports(table('Rent,May'), rows)
    workspace.stored.get(workspace.note('export')!.id)!.parentId = workspace.write('Shared')
    const moved = ['export.csv: differs moved']
    expect(await workspace.imports(table('Rent,May', 'Salary,May'), rows)).toEqual({ made: 1, report: moved })
    expect(await workspace.imports(table('Rent,May', 'Salary,May'), rows)).toEqual({ made: 0, report: moved })
    expect(workspace.tree).toEqual(['Shared / export', 'Shared / export / Rent', 'Shared', 'Salary'])
  })

  it.each(['this version', '0.7.0'])('tells apart rows with one title that %s has imported', async (version) => {
    const workspace = new Workspace()
    const below = workspace.write('Costs')
    if (version === '0.7.0') legacyTable(workspace, below, 'Rent,May')
    else await workspace.imports(table('Rent,May'), { ...rows, below })
    const stored = workspace.stored.get(workspace.note('Rent')!.id)!
    stored.body = stored.body.replace('\n---', '\nPaid: true\n---')
    for (const made of [1, 0]) {
      expect((await workspace.imports(table('Rent,June', 'Rent,May'), { ...rows, below })).made).toBe(made)
    }
    expect(months(workspace)).toEqual(['May', 'June'])
  })

  it.each([
    [['Rent,May,no'], ['Rent,June,no', 'Rent,May,yes'], ['May', 'June']],
    [
      ['Rent,May,1', 'Rent,June,2'],
      ['Rent,July,5', 'Rent,May,1', 'Rent,June,22'],
      ['May', 'June', 'July'],
    ],
  ])('after %j finds the changed row in %j', async (first, second, wanted) => {
    const workspace = new Workspace()
    for (const lines of [first, second, second]) {
      await workspace.imports({ 'export.csv': ['Name,Month,Paid', ...lines].join('\n') }, rows)
    }
    expect(months(workspace)).toEqual(wanted)
  })

  it('says that new rows have other columns than their table', async () => {
    const workspace = new Workspace()
    await workspace.imports(table('Rent,May'), rows)
    const { report } = await workspace.imports({ 'export.csv': 'Name,Phone\nAnn,1' }, rows)
    expect(report).toEqual(['export.csv: differs otherColumns'])
  })

  it('names a row whose values have changed, and a text that differs at its end', async () => {
    const workspace = new Workspace()
    const files = (end: string) => ({
      ...table(`Rent,${end}`),
      'a.md': `[b](https://example.org) ${'a'.repeat(900)}${end}`,
    })
    await workspace.imports(files('May'), rows)
    workspace.stored.get(workspace.note('a')!.id)!.body = 'An edit is no difference.'
    expect(await workspace.imports(files('May'), rows)).toEqual({ made: 0, report: [] })
    const report = ['a.md: differs', 'export.csv/row 1 (Rent): differs sameTitle']
    expect((await workspace.imports(files('June'), rows)).report.toSorted()).toEqual(report)
  })

  it('brings back a deleted note only on request', async () => {
    const workspace = new Workspace()
    const files = { 'a.md': '', 'b.md': '' }
    await workspace.imports(files)
    workspace.trash(workspace.note('b')!.id)
    expect(await workspace.imports(files)).toEqual({ made: 0, report: ['b.md: trashed deleted b'] })
    expect(await workspace.imports(files, { withDeleted: true })).toEqual({ made: 1, report: [] })
    expect(await workspace.imports(files)).toEqual({ made: 0, report: [] })
  })

  it('uploads the missing files that the text still links to', async () => {
    const workspace = new Workspace()
    const files = { 'a.md': '[one](one.bin)\n[two](two.bin)', 'one.bin': '1', 'two.bin': '2' }
    workspace.accepts = 1
    await expect(workspace.imports(files)).rejects.toThrow('interrupted')
    workspace.accepts = Infinity
    const stored = workspace.stored.get(workspace.note('a')!.id)!
    stored.body = stored.body.replace(/.*/, 'Edited')
    expect(await workspace.imports(files)).toEqual({ made: 0, report: [] })
    expect([workspace.note('a')!.body, [...workspace.files.values()]]).toEqual([
      'Edited\n[two](file:two.bin)',
      ['two.bin'],
    ])
  })
})

it('Undo leaves the notes of earlier runs, and those that people have put below new ones', async () => {
  const workspace = new Workspace()
  await workspace.imports({ 'V/Old/a.md': '' })
  await workspace.imports({ 'V/Old/a.md': '', 'V/Old/b.md': '', 'V/New/c.md': '', 'V/Other/d.md': '' })
  workspace.write('Mine', { parentId: workspace.note('New')!.id })
  expect(await workspace.undo()).toBe(1)
  expect(workspace.tree).toEqual(['Old', 'Old / a', 'New', 'New / Mine'])
})

describe('what the source kept unpublished', () => {
  const unpublished = {
    'V/a.md': 'Open %%secret%%',
    'V/b.md': 'Open <!-- secret -->',
    'V/c.md': '---\ndraft: true\n---\nsecret ^quote',
    'V/c/d.md': 'Below a draft',
    'V/e.md': '---\npublish: false\n---\nsecret',
    'V/f.md': '+++\ndraft = true\n+++\nsecret',
    'V/g.md': '---\ndraft: false\n---\n<!-- prettier-ignore -->\n![[c#^quote]]',
  }
  const causes = (report: string[]) => report.map((line) => line.replace(/^V\/|\.md: \w+/g, ''))

  /** What visitors get if the notes are published: neither drafts, the notes below them, properties nor comments. */
  function published(workspace: Workspace): string {
    const isHidden = (title?: string): boolean =>
      !!title && (!!workspace.note(title)!.extras?.draft || isHidden(workspace.note(title)!.parent))
    const shown = workspace.notes.filter(({ title }) => !isHidden(title))
    return shown.map(({ title, body }) => `${title} ${body.replace(/^---\n[^]*?\n---\n/, '')}`).join()
  }

  it.each([false, true])('arrives as drafts and comments (flat: %s)', async (isFlat) => {
    const workspace = new Workspace()
    const { report } = await workspace.imports(unpublished, { isFlat })
    expect(causes(report)).toEqual(['c draft', 'e draft', 'f draft'])
    expect(workspace.note('a')).toMatchObject({ extras: { threads: [{ comments: ['secret'] }] } })
    expect(published(workspace)).toContain('Open')
    expect(published(workspace)).not.toMatch(/secret|Below/)
  })

  it.each<Record<string, string>>([
    { 'Plan.md': '# Plan %%secret%%\n\nText' },
    { 'Plan.md': '# Plan <!-- secret -->' },
    { 'a.md': 'Text\n\n%%\nsecret' },
    { 'Plan.md': '# Plan %% secret %%\n\nText\n\n%% later' },
    { 'a.md': 'Text\n\n<!-- secret\n\nmore' },
    { 'a.md': '{% comment %}secret{% endcomment %}' },
    { 'a.md': 'Text %% ![secret](data:image/png;base64,AAAA) %%' },
    { 'a.md': '{\n  "draft": true\n}\nsecret' },
    { 'V/_drafts/a.html': '<p>secret</p>' },
    { 'a.html': '---\npublished: false\n---\n<p>secret</p>' },
    { 'a.md': '[secret](plan.txt)', 'plan.txt': '---\ndraft: true\n---\nText' },
    { 'a.md': '[secret](plan.txt)', 'plan.txt': 'Text %% hidden %%' },
  ])('is imported, but not for visitors: %j', async (files) => {
    const workspace = new Workspace()
    await workspace.imports(files)
    expect(JSON.stringify(workspace.notes)).toContain('secret')
    expect(published(workspace)).not.toContain('secret')
  })

  it.each([
    'Intro\n\n::: mermaid\ngraph TD\n%% one\nA-->B\n%% two\n:::\n\nThe rest',
    '{% raw %}{% comment %}{% endraw %}\n\nThe rest',
    '%% TODO\n\nThe rest',
  ])('does not take the rest of a text for a comment: %j', async (text) => {
    const workspace = new Workspace()
    await workspace.imports({ 'a.md': text })
    expect(workspace.note('a')!.body).toContain('The rest')
    expect(JSON.stringify(workspace.notes)).not.toContain('threads')
  })

  it('keeps the comment of a heading apart from a mark without an end', async () => {
    const workspace = new Workspace()
    await workspace.imports({ 'Plan.md': '# Plan %% secret %%\n\n%% later\n\nThe rest' })
    expect(workspace.note('Plan')!.body.trim()).toBe('%% later\n\nThe rest')
  })

  it('is not linked in the text if it is the original of a web page', async () => {
    const workspace = new Workspace()
    await workspace.imports({ 'a.html': '<p>Hi<img src="data:image/png;base64,%"></p><!-- secret -->' })
    expect(workspace.note('a')!.body).toMatch(/^---\nattachments:[^]*a\.html[^]*\n---\nHi$/)
  })
})
