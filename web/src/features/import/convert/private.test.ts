// @vitest-environment jsdom
// What was metadata stays in the leading sections, which public links withhold.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { withheldIn } from '@/lib/markdown/withheld'
import { Workspace } from '../testdata/workspace'
import { splitSections } from './formats/sections'

const section = (...lines: string[]) => `---\n${lines.join('\n')}\n---\n`
const [named, link] = ['file: "[[deal.pdf]]"', '[deal.pdf](file:deal.pdf)']
const linked = `file: "${link}"`
const long = 'secret '.repeat(3_000).trim()
const unread = ['a.md: partly frontMatter']
const id = (n: number) => String(n).repeat(32)

async function imported(files: Record<string, string>) {
  const workspace = new Workspace()
  const { report } = await workspace.imports(files)
  expect((await workspace.imports(files)).report).toEqual([])
  return { ...workspace.note('Offer'), report }
}

const own = 'title: Offer\ntags: [x]'
it.each<[string, string, string, string[]?]>([
  ['a file', section(own, named), section(linked)],
  ['slips', section('re: Re: it', own, 'lead: @ann', named), section('re: Re: it', 'lead: @ann', linked)],
  ['several links', section(own, 'with: [[a]], [[deal.pdf]]'), section(`with: ["[a](note:Offer)", "${link}"]`)],
  ['a stray line', section(own, 'secret', named), section(own, 'secret', linked), unread],
  ['a byte order mark', `\ufeff\ufeff${section(own, named)}`, section(linked)],
  ['an empty line above', `\n${section(own, named)}`, section(linked)],
  ['a doubled first line', `---\n${section(own, named)}`, section(linked)],
  ['two blocks', section(own, 'b: 1') + section(named), section('b: 1') + section(linked), unread],
  ['no closing line', `---\n${own}\n\n${named}\n\n`, section(linked)],
  ['dots as the closing line', `---\n${own}\n${named}\n...\n`, section(linked)],
  ['TOML', '+++\ntitle = "Offer"\ntags = ["x"]\nfile = "[[deal.pdf]]"\n+++\n', section(linked)],
  ['the form of Logseq', 'title:: Offer\ntags:: x\nBüro:: 1\nfile:: [[deal.pdf]]\n\n', section('Büro: 1', linked)],
  [
    'a file in other YAML',
    section(own, 'a:', `    ${named}`),
    section('a:', `    ${named}`, 'attachments:', `  - "${link}"`),
  ],
  [
    'the plain name of a file',
    section(own, 'scan: deal.pdf', 'site: example.org'),
    section('scan: deal.pdf', 'site: example.org', 'attachments:', `  - "${link}"`),
  ],
  [
    'too many bytes',
    section(own, named, `a: ${long}`),
    section(named, `a: ${long}`) + section(`attachments: ${link}`, ''),
    unread,
  ],
])('front matter with %s', async (_, given, kept, report = []) => {
  const note = await imported({ 'a.md': `${given}Text`, 'deal.pdf': 'secret' })
  expect(note).toMatchObject({ tags: ['x'], body: `${kept}Text`, report })
})

const shapes = JSON.parse(readFileSync('../services/api/frontmatter/testdata/withheld.json', 'utf8'))

it.each<string>(shapes.withheld)('what a public link withholds of %j stays withheld', async (shape) => {
  const { body = '' } = await imported({ 'Offer.md': `${shape}\nText` })
  const end = withheldIn(body).at(-1)?.to
  expect(body.slice(0, end)).toMatch(/[:：]/)
  expect(body.slice(end).trim()).toBe('Text')
})

it.each<string>(shapes.prose)('what a public link shows of %j is no front matter', (text) => {
  expect(splitSections(text).sections).toEqual([])
})

it.each(['secret', '# secret'])('%j does not lose the key that keeps it private', async (line) => {
  const text = `${section('title: Offer', line)}Text`
  expect((await imported({ 'a.md': text })).body).toBe(text)
})

it('JSON between the fences stays there, and is reported', async () => {
  const text = `${section('{"a":"secret"}')}Text`
  expect(await imported({ 'Offer.md': text })).toMatchObject({ body: text, report: ['Offer.md: partly frontMatter'] })
})

it('a section below the title stays text, and the report says that visitors miss it', async () => {
  const text = `${section('', 'When: Monday', '')}\nText`
  const note = await imported({ 'Offer.md': `# Offer\n\n${text}` })
  expect(note).toMatchObject({ body: `-${text}`, report: ['Offer.md: partly frontMatter'] })
})

it('an indented key does not become a part of the title', async () => {
  const text = `${section('title: A', '  price: secret')}Text`
  expect((await imported({ 'Offer.md': text })).body).toBe(text)
})

it('prose between dividers stays prose', async () => {
  const body = '---\nAt 10:30, see https://example.org\n\n---\nText'
  expect(await imported({ 'Offer.md': body })).toMatchObject({ body, report: [] })
})

it.each([
  ['text', section(own) + long.repeat(60)],
  ['front matter', section(own, `a: ${long.repeat(60)}`)],
])('only a property links to the original if the %s is too long', async (_, text) => {
  expect((await imported({ 'a.md': text })).body).toBe(section('attachments:', '  - "[a.md](file:a.md)"'))
})

it('comments of an export that cannot be read stay in the block', async () => {
  const ours = `id: ${crypto.randomUUID()}\ntitle: "Offer"\ncreated: 2021-03-04\nupdated: 2021-03-04`
  const rest = `${section('b: 2')}Text`
  const { body } = await imported({ 'a.md': `${section(ours, 'comments: [secret', 'a: 1')}\n${rest}` })
  expect(body).toBe(section('comments: [secret', 'a: 1') + rest)
})

it("Joplin's task stands below the front matter and the fields", async () => {
  const item = `Offer\n\n${section('a: 1')}Text\n\nauthor: Ann\nis_todo: 1\ntype_: 1`
  expect((await imported({ [`${id(1)}.md`]: item })).body).toBe(`${section('a: 1', 'author: Ann')}- [ ] Offer\n\nText`)
})

it("Logseq's first item may hold the properties of the page", async () => {
  const files = { 'G/logseq/config.edn': '', 'G/pages/Offer.md': '- a:: 1\n  b:: 2\n- Text' }
  expect((await imported(files)).body).toBe(`${section('a: 1', 'b: 2')}- Text`)
})

it('properties of Notion that do not fit get a section of their own', async () => {
  const path = `Jobs ${id(1)}/Offer ${id(2)}.md`
  const files = { [`Jobs ${id(1)}.csv`]: `Name,A,B\nOffer,1,"${long}\n---\nmore"`, [path]: '# Offer\n\nText' }
  expect(await imported(files)).toMatchObject({
    body: `${section('A: 1')}${section(`B: ${long}`, '  ---', '  more', '')}Text`,
    report: [`${path}: partly frontMatter`],
  })
})

it('no property of Notion stays in the table of a web page', async () => {
  const row = (name: string, cell: string) => `<tr class="property-row-text"><th>${name}</th><td>${cell}</td></tr>`
  const rows = row('A', 'See <a href="deal.pdf">deal.pdf</a>') + row('B', long)
  const page = `<article class="page"><table class="properties">${rows}</table><div class="page-body">Text</div>`
  const { body } = await imported({ [`Offer ${id(1)}.html`]: page, 'deal.pdf': 'secret' })
  expect(body).toBe(`${section('A:', '  - See deal.pdf', `  - "${link}"`)}${section(`B: ${long}`, '')}Text`)
})
