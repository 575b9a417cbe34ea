// @vitest-environment jsdom
import { expect, it, vi } from 'vitest'
import * as programs from '../testdata/programs'
import { Workspace } from '../testdata/workspace'
import { type Files, zipOf } from '../testdata/zip'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))

const dates = { createdAt: '2019-05-01T10:00:00.000Z', updatedAt: '2021-06-02T11:00:00.000Z' }

/** The notes are in the order of their titles, and have their folders as tags. */
const cases: { from: string; files: Files; notes: object[]; report?: string[] }[] = [
  {
    from: 'Joplin',
    files: programs.joplin,
    notes: [
      {
        title: 'Frogs: a list',
        tags: ['pond life', 'Home'],
        ...dates,
        body:
          '---\nsource: https://example.org/frogs\n---\n' +
          '- [x] Count them\n\n![frog.png](file:frog.png) [Toads](note:Toads)',
      },
      { title: 'Toads', body: 'Dry.' },
    ],
  },
  {
    from: 'Joplin, as JEX',
    files: programs.jex,
    notes: [
      { title: 'Newts', tags: ['wet', 'notes', 'Pond'], ...dates, body: '![newt.png](file:newt.png) [Snails](note:Snails)' },
      { title: 'Snails', body: '- [x] Snails\n\n**Slow**' },
    ],
  },
  {
    from: 'Bear',
    files: programs.bear,
    notes: [
      {
        title: 'Hedge',
        tags: ['garden', 'next year'],
        ...dates,
        extras: { pinned: true },
        body: '[Shears › Care](note:Shears#care) #garden #next year#\n\n![hedge.png](file:hedge.png)',
      },
      { title: 'Shears', extras: { archived: true } },
    ],
  },
  {
    from: 'Confluence',
    files: programs.confluence,
    notes: [
      { title: 'Deploy', tags: [], body: '> [!caution] Careful\n> Not on Fridays.\n\n```bash\nmake up\n```\n\n<details><summary>Why</summary>\n\nSee [this](note:Rules#old-ones).\n\n</details>\n\n[steps.txt](file:steps.txt)' },
      { title: 'Ops' },
      { title: 'Rules', body: '## Old ones' },
    ],
  },
  {
    from: 'Logseq',
    files: programs.logseq,
    notes: [
      { title: '2019-05-01', tags: ['journals'], createdAt: '2019-05-01T12:00:00.000Z', body: '- [Garden: 2024](note:Garden: 2024) and [plants/roses](note:plants/roses)' },
      {
        title: 'Garden: 2024',
        tags: ['home', 'green things', 'outside'],
        body:
          '---\nalias: Yard\nowner: Ann\n---\n' +
          '- [ ] Dig\n  - [x] Buy a spade\n- ![bed](file:bed.png)\n- ```\n  - TODO stays\n  ```',
      },
      { title: 'plants/roses', body: '- [ ] Cut, see [Yard](note:Garden: 2024)' },
    ],
    report: ['graph/logseq/bak/pages/garden/old.md: hidden'],
  },
  {
    from: 'HedgeDoc',
    files: programs.hedgeDoc,
    notes: [{ title: 'Agenda', tags: ['team', 'next week'], body: 'First.' }, { title: 'Retro', tags: ['team', 'every week'], body: '- [ ] Ask Ben' }],
  },
  {
    from: 'Outline',
    files: programs.outline,
    notes: [
      { title: 'Desks', tags: ['In/Out'], body: '| Who | Where |\n|----|----|\n| Ann | 1 |' },
      { title: 'In/Out', ...dates, body: '[Desks](note:Desks)\n\n![door.png](file:door.png)' },
    ],
  },
  {
    from: 'Docmost',
    files: programs.docmost,
    notes: [
      { title: 'Our team', body: '[Roles](note:Roles)\n\n![all.png](file:all.png)' },
      { title: 'Roles', tags: ['Our team'], ...dates, body: '| Who | Does |\n| --- | --- |\n| Ann | all |\n\n![all.png](file:all.png)' },
    ],
  },
  {
    from: 'Memos',
    files: programs.memos,
    notes: [
      { title: '', tags: [], body: 'Done by noon\n\nOffice\n\n[Ab3k](note:Sprint)' },
      { title: 'Sprint', tags: ['work'], ...dates, body: '- [ ] Plan #work\n\n![the board.png](file:the board.png)\n\n[spec.pdf](https://example.org/spec.pdf)' },
    ],
  },
  {
    from: 'Notion, as HTML',
    files: programs.notionHtml,
    notes: [
      {
        title: 'Rome',
        tags: ['Trips'],
        body: '---\nWith:\n  - Ann\n  - Ben\nPaid: true\n---\n- [x] Book\n- [ ] Pack\n\n![map.png](file:map.png)',
      },
      { title: 'Trips', body: expect.stringContaining('```base') },
    ],
  },
  {
    from: 'Notion, as Markdown and CSV',
    files: programs.notionMarkdown,
    notes: [
      { title: 'Books', body: '[Read](note:Read)' },
      { title: 'Emma', tags: ['Books', 'Read'], body: '---\nBy: Austen, Jane\n---\n' },
      { title: 'Read', tags: ['Books'], body: expect.stringContaining('```base') },
    ],
  },
  {
    from: 'Apple Notes',
    files: programs.appleNotes,
    notes: [
      { title: 'Camp: May', tags: ['summer', 'Outside'], ...dates, body: '- [x] Tent\n- [ ] Stove\n\n![Attachment.png](file:Attachment.png)\nFor \\*two\\* #summer\n![Attachment-1.png](file:Attachment-1.png)' },
      { title: 'Costs', tags: [], body: 'The table:\n\n[Costs.txt](file:Costs.txt)' },
    ],
    report: ['iCloud Notes/Recently Deleted/Old/Old.txt: trashed', 'iCloud Notes/Notes/Costs/Costs.txt: partly'],
  },
  {
    from: 'Evernote',
    files: programs.evernote,
    notes: [{ title: 'Move', body: '- [x] Boxes\n- [ ] Van\n\nThen:\n\n- [x] Paint\n\nRest.\n\nhttps://example.org/move' }],
  },
  {
    from: 'Word',
    files: programs.word,
    notes: [{ title: 'Kitchen', tags: ['house', 'to do', 'Plans'], ...dates, body: '**Bold** and not\n\n- [x] Measure\n- [ ] Order\n\n![Plan](file:Plan)\n\n[Kitchen.docx](file:Kitchen.docx)' }],
    report: ['export/Kitchen.docx: partly header Draft'],
  },
]

it.each(cases)('an export of $from arrives once', async ({ files, notes, report = [] }) => {
  const workspace = new Workspace()
  const chosen = { 'export.zip': await zipOf(files) }
  expect((await workspace.imports(chosen, { isFlat: true })).report).toEqual(report)
  expect(workspace.notes.toSorted((a, b) => a.title.localeCompare(b.title))).toMatchObject(notes)
  const again = await workspace.imports(chosen)
  expect(again.made).toBe(0)
  expect(workspace.notes).toHaveLength(notes.length)
  expect(again.report.filter((line) => line.endsWith('differs'))).toEqual([])
})
