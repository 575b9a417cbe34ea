// @vitest-environment jsdom
// Handbooks for site generators and wikis: their trees, titles, links and marks.
import { describe, expect, it } from 'vitest'
import { idFor } from '../plan/id'
import { Workspace } from '../testdata/workspace'

async function imported(files: Record<string, string>) {
  const workspace = new Workspace()
  const { report } = await workspace.imports(Object.fromEntries(Object.entries(files).map(([path, text]) => [`H/${path}`, text])))
  return { report, tree: workspace.tree, body: (title: string) => workspace.note(title)?.body.trimEnd() }
}

describe('the tree', () => {
  it.each<[string, Record<string, string>, string[], string[]?]>([
    [
      'GitBook',
      {
        '.gitbook.yaml': 'root: ./docs',
        'docs/SUMMARY.md': '# Contents\n\n* [Start](README.md)\n\n## Our team\n\n* [Pay \\(new\\)](team/pay.md)\n  * [Bonus](bonus.md)\n* [Desks](team/desks/README.md)',
        'docs/README.md': '# Hello',
        'docs/bonus.md': '# Bonus',
        'docs/team/pay.md': 'Monthly.',
        'docs/team/old.md': '# Not listed',
        'docs/team/desks/README.md': '# Desks',
      },
      ['Hello', 'Our team', 'Our team / Pay (new)', 'Our team / Pay (new) / Bonus', 'Our team / Desks', 'Our team / Not listed'],
    ],
    [
      'MkDocs',
      {
        'mkdocs.yml': "docs_dir: src\nx: !!python/name:a.b\nnav:\n- index.md\n- Travel:\n  - go/index.md\n  - 'By train': go/train.md\n- Shop: https://example.org\n- More: more/\ntheme: a",
        'src/index.md': '# Home',
        'src/go/index.md': '# Travel',
        'src/go/train.md': '',
        'src/more/a.md': '# A',
        'src/house-rules/b.md': '# B',
      },
      ['Home', 'Travel', 'Travel / By train', 'More', 'More / A', 'House rules', 'House rules / B'],
      ['H/mkdocs.yml: missing noTarget https://example.org'],
    ],
    [
      'Docusaurus, with sidebars',
      {
        'sidebars.js': "// Don't sort\nconst bars = {\n  docs: ['z', { type: 'category', label: 'It\\'s pay', link: {type:'doc', id:'pay/all'}, items: ['pay/bonus',], }, { Rest: [{ type: 'doc', id: 'a', label: 'Ah' }] }],\n};\nexport default bars;",
        'docs/a.md': '',
        'docs/02-z.mdx': '# Z',
        'docs/pay/overview.md': '---\nid: all\n---\n# Pay',
        'docs/pay/bonus.md': '# Bonus',
      },
      ['Z', 'Pay', 'Pay / Bonus', 'Rest', 'Rest / Ah'],
    ],
    [
      'Docusaurus, with categories and numbers',
      { 'docusaurus.config.js': '', 'b/_category_.json': '{"label": "First", "position": 1}', 'b/02-a.md': '# A', 'b/01-z.md': '# Z', 'a.md': '---\nsidebar_position: 2\n---\n# Second' },
      ['First', 'First / Z', 'First / A', 'Second'],
    ],
    [
      "GitHub's wiki",
      { '_Sidebar.md': '[[Home]]\n\n**Rules**\n* [[By train|Travel-Rules]]\n  * [Meals](Meals#lunch)', 'Home.md': '', 'Meals.md': '# Lunch', 'Travel-Rules.md': '' },
      ['Home', 'Rules', 'Rules / By train', 'Rules / By train / Meals'],
    ],
    ['Docusaurus, with computed sidebars', { 'sidebars.js': 'module.exports = make()', 'docs/a.md': '' }, ['A'], ['H/sidebars.js: partly contents']],
    ['Azure DevOps', { '.order': 'Start-here\nA%2DZ', 'A%2DZ.md': '', 'Start-here.md': '' }, ['Start here', 'A-Z']],
    ['a table of contents with more than pages', { 'SUMMARY.md': '* [B](b.md)\n* [Shop](https://example.org)\n* [A](a.md)', 'a.md': '', 'b.md': '' }, ['B', 'A', 'SUMMARY']],
    ['pages that are listed below each other', { 'SUMMARY.md': '* [A](a.md)\n  * [B](b.md)\n    * [A](a.md)', 'a.md': '', 'b.md': '' }, ['A', 'A / B']],
    ['plain folders', { 'README.md': '# Read me', 'a/README.md': '', 'a/b.md': '# One\n\n# Two', 'Plan.md': '# Goals' }, ['Read me', 'a', 'a / b', 'Plan']],
    ['Obsidian', { '.obsidian/app.json': '{}', 'pto.md': '# Paid time off' }, ['pto']],
  ])('of %s', async (_, files, tree, report = []) => {
    expect(await imported(files)).toMatchObject({ tree, report })
  })

  it('of Noteworks is not taken for a handbook', async () => {
    const ours = (at: number, title: string, text = '') => `---\nid: 01a2a51f-51a3-7396-bec8-ec967633389${at}\ntitle: "${title}"\ncreated: 2019-05-01\nupdated: 2019-05-01\nposition: ${at}\n---\n\n${text}`
    const files = { 'A.md': ours(1, 'A', '[a](files/a.enex) [b](files/mkdocs.yml) [c](files/.env)'), 'A/README.md': ours(2, 'README'), 'SUMMARY.md': ours(3, 'SUMMARY', '* [README](A/README.md)') }
    const made = await imported({ ...files, 'files/a.enex': '<en-export><note><title>B</title></note></en-export>', 'files/mkdocs.yml': 'nav: [a.md]', 'files/.env': 'a' })
    expect(made).toMatchObject({ tree: ['A', 'A / README', 'SUMMARY'], report: [] })
    expect(made.body('A')).toBe('[a](file:a.enex) [b](file:mkdocs.yml) [c](file:.env)')
  })
})

const signs = { GitBook: '.gitbook.yaml', MkDocs: 'mkdocs.yml', Docusaurus: 'docusaurus.config.js', GitHub: '_Footer.md' }

it.each<[keyof typeof signs, string, string, string?]>([
  ['GitBook', '{% tabs %}\n{% tab title="Mac" %}\nOpen it.\n{% endtab %}\n{% endtabs %}', '**Mac**\n\nOpen it.'],
  ['GitBook', '{% content-ref url="b.md" %}\n[b.md](b.md)\n{% endcontent-ref %}\n\n{% embed url="https://example.org/a" %}', '[Other](note:Other)\n\n[https://example.org/a](https://example.org/a)'],
  ['GitBook', '{% file src=".gitbook/assets/a b.png" %}', '[a b.png](file:a b.png)'],
  ['GitBook', '1.  Look\n\n    <figure><img src=".gitbook/assets/a b.png" alt=""><figcaption></figcaption></figure>\n\n    Then go.', '1.  Look\n\n    ![a b.png](file:a b.png)\n\n    Then go.'],
  ['GitBook', '## Pay <a href="#p" id="p"></a>\n\n[up](#p)', '## Pay\n\n[up](#pay)'],
  ['GitBook', '| a | b |\n| - | - |\n| <p>1</p><p>2</p> | c |', '| a | b |\n| - | - |\n| 1<br>2 | c |'],
  ['GitBook', '{% hint style="info" %}\n<table><tr><td>a</td><td>b</td></tr><tr><td>**c**</td><td>[d](b.md)</td></tr></table>\n{% endhint %}', '> [!info]\n> | a | b |\n> | --- | --- |\n> | **c** | [d](note:Other) |'],
  ['GitBook', '```\n{% hint %}\n\n\n!!! note\n    a\n```', '```\n{% hint %}\n\n\n!!! note\n    a\n```'],
  ['GitBook', '{% swagger path="/a" %}', '{% swagger path="/a" %}', 'partly marks {% swagger path="/a" %}'],
  ['MkDocs', '??? tip\n    One\n\n    !!! danger "Two"\n        ```sh\n        a\n          b\n        ```', '> [!tip]-\n> One\n>\n> > [!danger] Two\n> > ```sh\n> > a\n> >   b\n> > ```'],
  ['MkDocs', '1. One\n\n    !!! note\n        Inside\n\n2. Two', '1. One\n\n    > [!note]\n    > Inside\n\n2. Two'],
  ['MkDocs', '=== "Mac"\n\n    Open it.\n\n=== "Linux"\n    Run it.', '**Mac**\n\nOpen it.\n\n**Linux**\n\nRun it.'],
  ['MkDocs', '[TOC]\n\nOne\nline.  \nAnother {a=1}\n\n![Map](.gitbook/assets/a%20b.png){ width="50%" }', 'One line.  \nAnother {a=1}\n\n<img src="file:a b.png" width="50%" alt="Map">'],
  ['MkDocs', '[a](../b/#own) [b](b.html#q-a) [c](/en/b) [`gone`](../gone) [d](gone.md)', '[a](note:Other#q--a) [b](note:Other#q--a) [c](note:Other) `gone` d (gone.md)', 'missing noTarget ../gone, gone.md'],
  ['Docusaurus', 'import Tabs from \'@theme/Tabs\';\n\n<Tabs\n  values={[{a: 1}]}>\n  <TabItem value="m" label="Mac">\n    Open it.\n\n    ```sh\n    a\n    ```\n  </TabItem>\n</Tabs>', '**Mac**\n\nOpen it.\n\n```sh\na\n```'],
  ['Docusaurus', "import B from './b.md'\n\n<B />\n\n<img src={require('./.gitbook/assets/a b.png').default} />", '[Other](note:Other)\n\n![a b.png](file:a b.png)'],
  ['Docusaurus', '<Prices year={2024} />', '<Prices year={2024} />', 'partly marks <Prices year={2024} />'],
  ['GitHub', '[[Shop|https://example.org]] `[[b]]` [[.gitbook/assets/a b.png|width=20px]]', '[Shop](https://example.org) `[[b]]` <img src="file:a b.png" width="20" alt="a b.png">'],
])('%s: %j', async (program, text, body, problem) => {
  const made = await imported({ [signs[program]]: '', 'Page.md': text, 'b.md': '---\ntitle: Other\n---\n## Q & A {#own}', '.gitbook/assets/a b.png': 'png' })
  expect(made.body('Page')).toBe(body)
  expect(made.report).toEqual(problem ? [`H/Page.md: ${problem}`] : [])
})

it.each([
  ['![Map][m]{ width="400" }', '<img src="file:map.png" width="400" alt="Map">'],
  ['![M][]{ width="400" }', '<img src="file:map.png" width="400" alt="M">'],
  ['[Map][m]{ target=_blank } a[i]{b=1}', '[Map][m] a[i]{b=1}'],
  ['<!-- markdownlint-disable line-length -->\n<!-- vale off -->\nText', 'Text'],
])('a handbook shows no marks of its site: %j', async (text, body) => {
  const made = await imported({ 'mkdocs.yml': '', 'Page.md': `${text}\n\n[m]: map.png`, 'map.png': 'png' })
  expect(made.body('Page')!.replace(/\n\n\[m\]: .*/, '')).toBe(body)
  expect(made.report).toEqual([])
})

describe('in a plain folder', () => {
  it.each([
    '{% page "/leave/#sick-days" %}',
    '{{ site.baseurl }}{% link leave.md %}#sick-days',
    '{{< relref "leave.md#sick-days" >}}',
    "{{ '/leave/#sick-days' | url }}",
  ])('a link to %s reaches its heading', async (address) => {
    const made = await imported({ 'Page.md': `[this](${address})`, 'leave.md': '# Leave\n\n## Sick days' })
    expect([made.body('Page'), made.report]).toEqual(['[this](note:Leave#sick-days)', []])
  })

  it.each(['{% image "map.png" "A map" %}', '{{< youtube abc >}}'])('the report names %s', async (tag) => {
    const made = await imported({ 'Page.md': tag, 'Code.md': `\`${tag}\`` })
    expect([made.body('Page'), made.report]).toEqual([tag, [`H/Page.md: partly marks ${tag}`]])
  })
})

it('pages of Wiki.js link to each other, whatever editor wrote them', async () => {
  const fields = (title: string) => `title: ${title}\ndescription: In short\npublished: true\ndate: 2022-05-04T10:00:00.000Z\ntags: \neditor: any\ndateCreated: 2020-01-02T09:00:00.000Z`
  const made = await imported({ 'a.md': `---\n${fields('A: one')}\n---\n\n> [b](/en/x/b)\n> Now\n{.is-info}`, 'x/b.html': `<!--\n${fields('B')}\n-->\n<blockquote class="is-danger"><a href="/a">a</a></blockquote>` })
  const block = '---\ndescription: "In short"\n---\n'
  expect(made.report).toEqual([])
  expect(made.body('A: one')).toBe(`${block}> [!info]\n> [b](note:B)\n> Now`)
  expect(made.body('B')).toBe(`${block}> [!danger]\n> [a](note:A: one)`)
})

it('secrets and the trash stay out, also if a note links to them', async () => {
  const made = await imported({ 'a.md': '[a](.env) [b](.git/config) [c](.trash/c.png)', '.env': '', '.git/config': '', '.trash/c.png': '' })
  expect(made.report).toEqual(['H/a.md: missing noTarget .env, .git/config, .trash/c.png'])
})

it('a note that was imported with its heading in the text is the same note', async () => {
  const [workspace, id, body] = [new Workspace(), idFor('ann H/pto.md'), '# Paid time off\n\nThirty days.']
  workspace.stored.set(id, { id, title: 'pto', body, tags: [], createdAt: '2019-05-01T10:00:00Z', updatedAt: '2019-05-01T10:00:00Z' })
  expect(await workspace.imports({ 'H/pto.md': body })).toEqual({ made: 0, report: [] })
})

it.each(['![a](b ', '{% a ', '{.a ', '!!! a\n ', ':::a\n', '<ul><li>', '| <p>a</p> ', '<a id="a" ', '[**a', '> a\n{.is-info}\n', '<Tabs a ', 'import {', '<table><tr><td>[a](', '# a\n', '{/* '])('a page of %j without end arrives', async (piece) => {
  const files = { 'docusaurus.config.js': '', 'a.md': `${piece.repeat(10_000)}</b>` }
  expect((await imported(files)).tree).toHaveLength(1)
}, 60_000)
