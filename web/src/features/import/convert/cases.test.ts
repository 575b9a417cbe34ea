// @vitest-environment jsdom
// Each folder of testdata/cases has a kind of thing that real exports have.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { fencedView, newTable } from '@/lib/properties/template'
import { Workspace } from '../testdata/workspace'

// Its version for Node.js takes no ArrayBuffer.
vi.mock('mammoth', () => vi.importActual('mammoth/mammoth.browser.js'))
// Only a hanging test takes this long.
vi.setConfig({ testTimeout: 120_000 })

const root = join(import.meta.dirname, '../testdata/cases')
const day = (month: number, date: number) => new Date(2021, month - 1, date).toISOString()
const prices = '| Item | Price |\n| --- | --- |\n| Beans | 12,50 |'
const week = Object.fromEntries(['Welcome', 'Monday', 'Friday', 'Leaving'].map((title) => [title, { parent: undefined, body: `About ${title}.` }]))
const byline = 'Created by Office on Mar 04, 2024'

/** All notes of a case by their titles, as their text or their fields; then its report. In a case about order, they are in theirs. */
const cases: Record<string, [notes: Record<string, string | object>, report?: string[]]> = {
  'address-of-other-programs': [{ Links: '', Sources: 'The plan (file:///C:/Docs/plan.pdf) and the paper (zotero://select/items/AB12).' }],
  'attached-document-becomes-note': [{ Lease: 'The signed [contract](file:contract.docx), the [readings](file:meter.csv) and the [log](file:pump.txt).' }],
  'attached-web-page-after-export': [{ Guide: 'The old page: [old.html](file:old.html)' }],
  'boxes-of-handbooks': [
    {
      Docusaurus: '> [!warning] Ask first\n> Never lend your key.',
      GitBook: '> [!warning]\n> Never lend your key.',
      MkDocs: '> [!warning] Ask first\n> Flights need a signature.\n>\n> Send the form to the [office](note:Office).\n\nSee the [map](https://example.org/map).',
      Office: {},
      Wikijs: '> [!warning]\n> Never lend your key.',
    },
  ],
  'confluence-picture-before-code': [{ Team: {}, Network: { body: expect.stringMatching(/^!\[plan.png\]\(file:plan.png\)\n\n```bash\nping printer\n```/) } }],
  'confluence-server-links': [
    {
      Team: {},
      Travel: `The rates: [rates.pdf](file:rates.pdf)\n\nAsk Front Desk, or read Visas.\n\n| Who | May book |\n| --- | --- |\n| Staff | ✅ |\n| Guests | ❌ |\n\n## Attachments:\n\n[rates.pdf](file:rates.pdf) (application/pdf)\n\n${byline}`,
    },
  ],
  'confluence-space': [
    {
      Garden: {},
      Beds: { parent: 'Garden' },
      Roses: { parent: 'Beds', createdAt: day(3, 4), body: '- [x] Prune\n- [ ] Feed\n\n![3.png](file:3.png)\n\nCreated by Someone, last modified on Mar 04, 2021' },
    },
  ],
  'csv-first-line': [{ Excel: prices, Titled: `Seed order\n\n${prices}` }],
  'dates-of-wikis/TEAM': [{ Team: {}, Viagens: { updatedAt: new Date(2024, 4, 4).toISOString() } }],
  'dates-of-wikis/Wikijs': [{ Home: { body: 'Welcome.', createdAt: '2020-01-02T09:00:00.000Z', updatedAt: '2022-05-04T10:00:00.000Z' } }],
  'empty-front-matter': [{ Roses: 'Cut them in March.' }],
  'evernote-code-block': [{ Code: '', Script: 'Before\n\n```python\nfor bed in beds:\n    water(bed)  # *daily*\n\ndone()\n```\n\n```\nold_style = 1\n```\n\nAfter' }],
  'evernote-empty-elements': [{ Clip: '', 'Hidden spacer': 'Before  \nAfter the spacer', 'Empty link': 'Plain words  \nMore words' }],
  'evernote-note-links': [{ Home: '', Boiler: {}, House: 'See [Boiler](note:Boiler).  \nOr [Boiler](note:Boiler).' }],
  'export-untitled-note': [{ '': 'By the pond' }],
  'flat-folder-order': [{ Alpha: {}, Bravo: {}, Charlie: {}, Delta: {}, Echo: {}, Foxtrot: {} }],
  'front-matter-names-and-dates': [{ 'Spring plan': { tags: ['garden'], createdAt: day(3, 4) }, 'Written on 4 March': { createdAt: day(3, 4) }, 'Written on 13 March': { createdAt: day(3, 13) } }],
  'front-matter-numbers': [
    {
      '007': {
        tags: ['2024.10'],
        body:
          '---\nphone: +4930123456\nzip: 01067\nversion: 1.10\norder: 12345678901234567890\ncommit: 12e3\n' +
          'day: {{date}}\n# ask before calling\n---\nText.',
      },
    },
  ],
  'github-wiki': [{ Home: 'See [the rules](note:Travel Rules), [Travel Rules](note:Travel Rules) and [trains](note:Travel Rules#trains).\n\n![Map](file:map.png)', 'Travel Rules': {} }],
  'html-in-markdown': [{ Shed: '<img src="file:shed.png" width="200" alt="shed.png">\n\nPress `Esc`, then wait.\n\n![plan.svg](file:plan.svg)' }],
  'html-table-in-markdown': [
    {
      Contacts: '| Topic | Who |\n| --- | --- |\n| Keys | • Front desk<br>• Caretaker |',
      Levels: '| Level | Answer |\n| --- | --- |\n| High | At once.<br>• Call [the desk](note:Contacts).<br>• Lock the door. |\n| Low | Tomorrow. |',
    },
  ],
  'keep-jpeg-jpg': [{ Bench: 'By the pond\n\n![1600.42.jpg](file:1600.42.jpg)' }],
  'lines-in-table-cells': [{ Table: '', Rota: '| Day | Amounts |\n| --- | --- |\n| Monday | 12<br>500 |' }],
  'logseq-block-references': [{ Rules: '- Water before nine', Week: '- Remember Water before nine ([Rules](note:Rules))\n- Water before nine ([Rules](note:Rules))' }],
  'logseq-links-and-blocks': [
    { journals: '', '2024-03-05': { parent: 'journals' }, Seeds: {}, Peas: '- Sown on [Mar 5th, 2024](note:2024-03-05)\n- From [the box](note:Seeds)\n- > [!warning]\n  > Slugs' },
    ['Graph/pages/Old.org: unreadable useMarkdown Org mode'],
  ],
  'logseq-outline-as-code': [{ Seeds: {}, Beds: '## North\n\n- Beans, see [Seeds](note:Seeds)\n  - [ ] Buy poles' }],
  'notion-bold-around-links': [{ Forms: 'Fill in [**the form**](https://example.org/form) today.\n\nKeep it (yes, **Really** keep it).' }],
  'notion-database-twice': [
    {
      Garden: '[Plants](note:Plants)',
      Plants: fencedView(newTable('Table', ['file.name', 'note.Bed'])),
      Rose: { parent: 'Plants', body: expect.stringContaining('---\nBed: North\n---') },
      Kale: { parent: 'Plants', body: expect.stringContaining('---\nBed: South\n---') },
    },
  ],
  'notion-export-folder': [{ Garden: { tags: [], parent: undefined } }],
  'notion-formulas': [{ Area: '$$A=\\frac{b}{2}$$\n\nGrows with $10^{3}$ steps.' }],
  'notion-page-called-index': [{ 'Our tools': 'Ask before you borrow.\n\n[Drill](note:Drill)', Tools: { parent: 'Our tools' }, Drill: { parent: 'Tools' } }],
  'notion-toggles-callouts-contents': [{ Shed: '[Paint](#paint)\n\n# Tools\n\n## Spades\n\nTwo of them.\n\n# Paint\n\n> [!note] 💡\n> Keep it dry.' }],
  'obsidian-callouts': [
    {
      Care:
        '> [!warning] Frost\n> Cover the beds.\n\n> [!info]\n> Opens at nine.\n\n' +
        '> [!tip]- Folded\n> Use rain water.\n\nThis is ==important==.',
    },
  ],
  'obsidian-heading-links': [
    {
      Guide: 'Jump to [Winter care](#winter-care).\n\n## Winter care\n\nCover the roots.',
      Roses: 'See [in winter](note:Guide#winter-care), [Guide › Winter care](note:Guide#winter-care) and [this](note:Guide#winter-care).\n\nCover the roots. ([Guide](note:Guide))',
    },
  ],
  'obsidian-inline-tags': [{ Roses: { tags: ['garden', 'todo/spring'] } }],
  'obsidian-link-in-table': [{ Rose: {}, Plants: '| Plant | Photo |\n| --- | --- |\n| [the rose](note:Rose) | <img src="file:rose.png" width="100" alt="rose.png"> |' }],
  'obsidian-links-in-properties': [
    {
      Mapmaker: {},
      Atlas: '---\nauthor: "[Mapmaker](note:Mapmaker)"\ncover: "[atlas.png](file:atlas.png)"\n---\nA book of maps.',
    },
  ],
  'order-of-handbooks/Docusaurus': [week],
  'order-of-handbooks/GitBook': [week],
  'order-of-handbooks/MkDocs': [week],
  'order-of-handbooks/Notion': [{ Handbook: {}, Arriving: { parent: 'Handbook' }, Leaving: { parent: 'Handbook' } }],
  'outline-notices-and-links': [{ Seeds: {}, Beds: 'First\n\n> [!warning]\n> Frost tonight.\n\nSee [the seeds](note:Seeds).' }],
  'picture-with-size': [{ Office: '<img src="file:map.png" width="300" alt="The map">' }],
  'pictures-in-hidden-folder': [{ Keys: '![The key](file:key.png)\n\n![The lock](file:lock.png)' }],
  'readme-and-index-pages': [
    {
      Setup: { parent: undefined, body: 'Two steps.' },
      Doors: { parent: 'Setup' },
      'Paid time off': 'Not in [your first week](note:Your first week).',
      'Your first week': { parent: undefined, body: 'Five days.' },
      Monday: { parent: 'Your first week', body: 'Get a key. Back to [the week](note:Your first week).' },
    },
  ],
  'table-with-code-dissolves': [{ Team: {}, Servers: `| Server | Restart | Owner |\n| --- | --- | --- |\n| mail | \`stop mail\`<br>\`start mail\` | |\n| print | by hand | Front desk |\n\n${byline}` }],
  'takeout-extra-notes': [{ Bench: { tags: ['park'] } }],
  'textbundle-title': [{ 'Pond care': 'Clear the leaves.' }],
  'unknown-export-succeeds': [{ Bench: 'By the pond' }],
  'word-checklist-bullets': [{ Packing: '- [ ] Tent\n- [x] Stove' }],
  'word-footnotes': [{ Essay: 'Beans climb.[^1]\n\n[^1]: Not bush beans.' }],
  'word-house-heading-styles': [{ Rules: '# 1. Travel\n\nBook early.\n\n## 1.1. Trains\n\nSecond class.\n\n# 2. Meals\n\nKeep receipts.\n\n## 2.1. Lunch\n\nUp to 12 euros.' }],
  'word-page-numbers-in-report': [{ Letter: 'Keys are at the desk.' }],
  'word-parts-lost-silently': [{ Chunk: 'First page\n\nSecond page', 'Text box': 'Outside\n\nInside the box', 'Linked picture': {} }, ['Linked picture.docx: plan.png: missing']],
}

/** In these cases each folder is an export of its own. */
const several = ['dates-of-wikis', 'order-of-handbooks']
const names = readdirSync(root).flatMap((name) => (several.includes(name) ? readdirSync(join(root, name)).map((one) => `${name}/${one}`) : name))

it.each(names)('%s', async (name) => {
  const folder = join(root, name)
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => statSync(join(folder, path)).isFile())
  const [notes, report = []] = cases[name]!
  const top = name.includes('/') ? `${name.split('/')[1]}/` : ''
  const workspace = new Workspace()
  expect((await workspace.imports(Object.fromEntries(paths.sort().map((path) => [top + path, readFileSync(join(folder, path))])))).report).toEqual(report)
  expect(new Set(workspace.notes.map(({ title }) => title))).toEqual(new Set(Object.keys(notes)))
  if (/order/.test(name)) expect(workspace.notes.map(({ title }) => title)).toEqual(Object.keys(notes))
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
