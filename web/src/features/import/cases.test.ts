// @vitest-environment jsdom
// Each folder of testdata/cases has a kind of thing that real exports have.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { Workspace } from './testdata/workspace'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))
// Only a hanging test takes this long.
vi.setConfig({ testTimeout: 120_000 })

const root = join(import.meta.dirname, 'testdata/cases')
const day = (month: number, date: number) => new Date(2021, month - 1, date).toISOString()
const prices = '| Item | Price |\n| --- | --- |\n| Beans | 12,50 |'

/** All notes of a case by their titles, as their text or their fields; then its report. */
const cases: Record<string, [notes: Record<string, string | object>, report?: string[]]> = {
  'address-of-other-programs': [{ Links: '', Sources: 'The plan (file:///C:/Docs/plan.pdf) and the paper (zotero://select/items/AB12).' }],
  'attached-document-becomes-note': [{ Lease: 'The signed [contract](file:contract.docx), the [readings](file:meter.csv) and the [log](file:pump.txt).' }],
  'confluence-space': [
    {
      Garden: {},
      Beds: { parent: 'Garden' },
      Roses: { parent: 'Beds', createdAt: day(3, 4), body: '- [x] Prune\n- [ ] Feed\n\n![3.png](file:3.png)\n\nCreated by Someone, last modified on Mar 04, 2021' },
    },
  ],
  'csv-first-line': [{ Excel: prices, Titled: `Seed order\n\n${prices}` }],
  'evernote-code-block': [{ Code: '', Script: 'Before\n\n```python\nfor bed in beds:\n    water(bed)  # *daily*\n\ndone()\n```\n\n```\nold_style = 1\n```\n\nAfter' }],
  'evernote-empty-elements': [{ Clip: '', 'Hidden spacer': 'Before  \nAfter the spacer', 'Empty link': 'Plain words  \nMore words' }],
  'evernote-note-links': [{ Home: '', Boiler: {}, House: 'See [Boiler](note:Boiler).  \nOr [Boiler](note:Boiler).' }],
  'export-untitled-note': [{ '': 'By the pond' }],
  'front-matter-names-and-dates': [{ 'Spring plan': { tags: ['garden'], createdAt: day(3, 4) }, 'Written on 4 March': { createdAt: day(3, 4) }, 'Written on 13 March': { createdAt: day(3, 13) } }],
  'front-matter-numbers': [
    { '007': { tags: ['2024.10'], body: 'Text.\n\n```yaml\nphone: +4930123456\nzip: 01067\nversion: 1.10\norder: 12345678901234567890\ncommit: 12e3\nday: {{date}}\n# ask before calling\n```' } },
  ],
  'html-in-markdown': [{ Shed: '<img src="file:shed.png" width="200" alt="shed.png">\n\nPress `Esc`, then wait.\n\n![plan.svg](file:plan.svg)' }],
  'keep-jpeg-jpg': [{ Bench: 'By the pond\n\n![1600.42.jpg](file:1600.42.jpg)' }],
  'lines-in-table-cells': [{ Table: '', Rota: '| Day | Amounts |\n| --- | --- |\n| Monday | 12<br>500 |' }],
  'logseq-block-references': [{ Rules: '- Water before nine', Week: '- Remember Water before nine ([Rules](note:Rules))\n- Water before nine ([Rules](note:Rules))' }],
  'logseq-links-and-blocks': [
    { journals: '', '2024-03-05': { parent: 'journals' }, Seeds: {}, Peas: '- Sown on [Mar 5th, 2024](note:2024-03-05)\n- From [the box](note:Seeds)\n- > [!warning]\n  > Slugs' },
    ['Graph/pages/Old.org: unreadable useMarkdown Org mode'],
  ],
  'logseq-outline-as-code': [{ Seeds: {}, Beds: '## North\n\n- Beans, see [Seeds](note:Seeds)\n  - [ ] Buy poles' }],
  'notion-database-twice': [
    { Garden: '[Plants](note:Plants)', Plants: '| Name | Bed |\n| --- | --- |\n| [Rose](note:Rose) | North |\n| [Kale](note:Kale) | South |', Rose: { parent: 'Plants' }, Kale: { parent: 'Plants' } },
  ],
  'notion-export-folder': [{ Garden: { tags: [], parent: undefined } }],
  'notion-formulas': [{ Area: '$$A=\\frac{b}{2}$$\n\nGrows with $10^{3}$ steps.' }],
  'notion-toggles-callouts-contents': [{ Shed: '[Paint](#paint)\n\n# Tools\n\n## Spades\n\nTwo of them.\n\n# Paint\n\n> [!note] 💡\n> Keep it dry.' }],
  'obsidian-callouts': [
    { Care: '> [!warning] Frost\n> Cover the beds.\n\n> [!info]\n> Opens at nine.\n\n> [!tip]- Folded\n> Use rain water.\n\nThis is ==important==.\n\n<details><summary>Comments</summary>\n\nOnly for me.\n\n</details>' },
  ],
  'obsidian-heading-links': [
    {
      Guide: 'Jump to [Winter care](#winter-care).\n\n## Winter care\n\nCover the roots.',
      Roses: 'See [in winter](note:Guide#winter-care), [Guide › Winter care](note:Guide#winter-care) and [this](note:Guide#winter-care).\n\nCover the roots. ([Guide](note:Guide))',
    },
  ],
  'obsidian-inline-tags': [{ Roses: { tags: ['garden', 'todo/spring'] } }],
  'obsidian-link-in-table': [{ Rose: {}, Plants: '| Plant | Photo |\n| --- | --- |\n| [the rose](note:Rose) | <img src="file:rose.png" width="100" alt="rose.png"> |' }],
  'obsidian-links-in-properties': [{ Mapmaker: {}, Atlas: 'A book of maps.\n\n- author: [Mapmaker](note:Mapmaker)\n- cover: [atlas.png](file:atlas.png)' }],
  'outline-notices-and-links': [{ Seeds: {}, Beds: 'First\n\n> [!warning]\n> Frost tonight.\n\nSee [the seeds](note:Seeds).' }],
  'takeout-extra-notes': [{ Bench: { tags: ['park'] } }],
  'textbundle-title': [{ 'Pond care': 'Clear the leaves.' }],
  'unknown-export-succeeds': [{ Bench: 'By the pond' }],
  'word-checklist-bullets': [{ Packing: '- [ ] Tent\n- [x] Stove' }],
  'word-footnotes': [{ Essay: 'Beans climb.[^1]\n\n[^1]: Not bush beans.' }],
  'word-parts-lost-silently': [{ Chunk: 'First page\n\nSecond page', 'Text box': 'Outside\n\nInside the box', 'Linked picture': {} }, ['Linked picture.docx: plan.png: missing']],
}

it.each(readdirSync(root))('%s', async (name) => {
  const folder = join(root, name)
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => statSync(join(folder, path)).isFile())
  const [notes, report = []] = cases[name]!
  const workspace = new Workspace()
  expect((await workspace.imports(Object.fromEntries(paths.sort().map((path) => [path, readFileSync(join(folder, path))])))).report).toEqual(report)
  expect(new Set(workspace.notes.map(({ title }) => title))).toEqual(new Set(Object.keys(notes)))
  for (const note of workspace.notes) {
    const wanted = notes[note.title]!
    expect({ ...note, body: note.body.trimEnd() }).toMatchObject(typeof wanted === 'string' ? { body: wanted } : wanted)
  }
})

it.each(['<div style="margin:0"/>', '<div style="margin:0"></div>'])('thousands of %s cost no note', async (box) => {
  const workspace = new Workspace()
  const enex = `<en-export><note><title>A</title><content><![CDATA[<en-note><div>Start</div>${box.repeat(3_000)}<div>End</div></en-note>]]></content></note></en-export>`
  expect(await workspace.imports({ 'a.enex': enex })).toEqual({ made: 1, report: [] })
  expect(workspace.note('A')?.body).toMatch(/^Start\s+End$/)
})
