// @vitest-environment jsdom
import JSZip from 'jszip'
import { expect, it, onTestFinished } from 'vitest'
import { setLanguage } from '@/i18n'
import type { Chapter } from '../../reader/document'
import { paperFor } from './paper'
import { wordBytesOf } from './testing'

const all = (parent: Document | Element, name: string) => [...parent.getElementsByTagName(name)]
const values = (parent: Document | Element, name: string, attribute = 'w:val') =>
  all(parent, name).map((element) => element.getAttribute(attribute))

/** Each paragraph as `style: text`. */
const linesOf = (parent: Document | Element) =>
  all(parent, 'w:p').map((line) => [...values(line, 'w:pStyle'), line.textContent.trim()].join(': '))

/** Checks that each part is well-formed, and that the styles in use are defined once. */
async function exported(body: string, more: Partial<Chapter> = {}) {
  const zip = await JSZip.loadAsync(await wordBytesOf({ title: '', body, ...more }))
  const parts: Record<string, Document> = {}
  for (const file of zip.file(/\.(?:xml|rels)$/)) {
    const source = (await file.async('string')).replaceAll('<w:br/>', '\n').replaceAll('<w:tab/>', '\t')
    parts[file.name] = new DOMParser().parseFromString(source, 'text/xml')
    expect(all(parts[file.name]!, 'parsererror'), file.name).toEqual([])
  }
  const text = parts['word/document.xml']!
  const defined = values(parts['word/styles.xml']!, 'w:style', 'w:styleId')
  for (const used of ['w:pStyle', 'w:rStyle', 'w:tblStyle'].flatMap((name) => values(text, name))) {
    expect(defined.filter((id) => id === used)).toEqual([used])
  }
  const footnotes = all(parts['word/footnotes.xml']!, 'w:footnote').map((note) => note.textContent.trim())
  return { parts, text, lines: linesOf(text), footnotes: footnotes.filter(Boolean) }
}

it.each([
  ['an empty note', '', ['']],
  ['code', '```go\nif a {\n\n\tb()\n    c()\n}\n```', ['SourceCode: if a {\n\n\tb()\n    c()\n}']],
  [
    'a folded callout',
    '> [!tip]- Ask\n> First\n> - a',
    ['CalloutTitle-tip: Ask', 'Callout-tip: First', 'Callout-tip: a'],
  ],
  ['two quotes', '> a\n\n> b', ['Quote: a', 'Gap: ', 'Quote: b']],
  ['a foldable part', '<details>\n<summary>More</summary>\n\nInside\n</details>', ['FoldTitle: More', 'Inside']],
  ['a broken formula', 'It is $\\frac{a$.', ['It is \\frac{a.']],
  ['properties', '---\nStatus: Draft\n---\nText', ['ListParagraph: Status: Draft', 'Text']],
  ['an attached file', '[terms.pdf](/files/1 "2 MB")', ['terms.pdf (2 MB)']],
  ['a missing picture', '![Plan](/files/1)', ['[Picture not available] Plan']],
  ['signs of HTML', '<b>&amp;lt; 日本語 🎉', ['<b>&lt; 日本語 🎉']],
])('keeps %s', async (_, body, lines) => {
  expect((await exported(body)).lines).toEqual(lines)
})

it('gives tasks their boxes, states and dates', async () => {
  const { lines } = await exported('- [ ] a 📅 2030-03-01\n\n- [x] b\n- [/] c\n- [-] d')
  const words = ['☐ a due Mar 1, 2030', '☒ b', '☐ (in progress) c', '☒ (cancelled) d']
  expect(lines).toEqual(words.map((line) => `ListParagraph: ${line}`))
})

it('counts an item that has only a list', async () => {
  const { text } = await exported('1. 1. a\n2. b')
  expect(values(text, 'w:ilvl')).toEqual(['0', '1', '0'])
})

it('starts a list again where its numbers jump', async () => {
  const { parts, text } = await exported('3. a\n4. b\n7. c')
  const lists = all(parts['word/numbering.xml']!, 'w:num')
  const used = values(text, 'w:numId').map((id) => lists.find((list) => list.getAttribute('w:numId') === id)!)
  expect(used[1]).toBe(used[0])
  expect(used.map((list) => values(list, 'w:startOverride')[0])).toEqual(['3', '3', '7'])
})

it('makes formulas equations', async () => {
  const { text } = await exported('$$\\frac{a}{b}$$')
  expect(all(text, 'm:f').map(({ textContent }) => textContent)).toEqual(['ab'])
})

it('writes the bars of a formula as text, except those that grow', async () => {
  const { text } = await exported(String.raw`$$P(A|B) = \lvert x\rvert \rightarrow|y| + \left|z\right|$$`)
  const asText = all(text, 'm:r').filter((run) => all(run, 'm:nor').length)
  expect(asText.map(({ textContent }) => textContent).join('')).toBe('|||||')
  expect(values(text, 'm:begChr', 'm:val')).toContain('|')
})

it("gives a callout without a title one in the person's language", async () => {
  await setLanguage('de')
  onTestFinished(() => setLanguage('en'))
  const { lines } = await exported('> [!WARNING]\n\n> [!tip] Tip\n\n> [!recipe]')
  expect(lines.filter((line) => line.startsWith('Callout'))).toEqual([
    'CalloutTitle-warning: Warnung',
    'CalloutTitle-tip: Tip',
    'CalloutTitle-note: Recipe',
  ])
})

it('leaves out the characters that XML forbids', async () => {
  const { parts, lines } = await exported('a\x01b\vc\uffff `d\x1b`', { title: 'T\x02 & \ud800Co' })
  expect(lines).toEqual(['Title: T & Co', 'ab c d'])
  expect(all(parts['docProps/core.xml']!, 'dc:title')[0]!.textContent).toBe('T & Co')
})

it('links to remote pictures, unless they are in a link', async () => {
  const { parts } = await exported('![a](https://a.test/a.png) [![b](https://a.test/b.png)](https://b.test/)')
  const targets = values(parts['word/_rels/document.xml.rels']!, 'Relationship', 'Target')
  expect(targets.filter((target) => target!.startsWith('http'))).toEqual(['https://a.test/a.png', 'https://b.test/'])
})

it('underlines a link whose text is code', async () => {
  const { text } = await exported('[`make up`](https://a.test/)')
  expect(all(all(text, 'w:hyperlink')[0]!, 'w:u')).toHaveLength(1)
})

it('gives a tree an outline, contents, and the footnotes of each note', async () => {
  const trains = { title: 'Trains', body: '## Prices\n\nb[^1]\n\n[^1]: Second' }
  const below = [{ title: 'Travel', body: '', below: [trains] }]
  const { text, lines, footnotes } = await exported('a[^1]\n\n[^1]: First', { title: 'Handbook', below })
  const headings = ['Title: Handbook', 'Heading1: 1 Travel', 'Heading2: 1.1 Trains', 'Heading3: Prices']
  expect(lines.filter((line) => /^(?:Title|Heading)/.test(line))).toEqual(headings)
  expect(linesOf(all(text, 'w:sdt')[0]!).slice(1, -1)).toEqual(['TOC1: 1 Travel', 'TOC2: 1.1 Trains'])
  expect(footnotes).toEqual(['First', 'Second'])
})

it('keeps a footnote that only a footnote refers to', async () => {
  const { lines, footnotes } = await exported('a[^x] b[^y]\n\n[^x]: See [^z]\n[^y]: Last\n[^z]: Back to [^x]')
  expect(footnotes).toEqual(['See 2', 'Back to 1', 'Last'])
  expect(lines).toEqual(['a, b'])
})

it('links to headings by bookmarks with names that Word allows', async () => {
  const long = '𠮷'.repeat(30)
  const { text } = await exported(`[b](#${long}-b) [a](#${long}-a)\n\n# ${long} a\n\n# ${long} b`)
  const names = values(text, 'w:bookmarkStart', 'w:name')
  expect(values(text, 'w:hyperlink', 'w:anchor')).toEqual([names[1], names[0]])
  for (const name of names) expect(name).toMatch(/^[a-z]\w{0,39}$/)
})

it('aligns the columns of a table, sizes them by their text, and repeats their headings', async () => {
  const { text } = await exported(`| a | b |\n| :-: | --: |\n| ${'word '.repeat(40)} | 1 | extra |`)
  const widths = values(text, 'w:gridCol', 'w:w').map(Number)
  expect(widths[0]).toBeGreaterThan(widths[1]! * 5)
  expect(widths.reduce((sum, width) => sum + width) / 15).toBeLessThanOrEqual(paperFor('en-US').room.width)
  expect(values(text, 'w:jc')).toEqual(['center', 'right', 'center', 'right'])
  expect(all(text, 'w:tblHeader')).toHaveLength(1)
})

it('marks the paragraphs and the words that run from right to left', async () => {
  const { text } = await exported('שלום big world סוף\n\nIn עם עברית too')
  expect(all(text, 'w:p').map((line) => all(line, 'w:bidi').length)).toEqual([1, 0])
  const runs = all(text, 'w:r').filter((run) => all(run, 'w:rtl').length)
  expect(runs.map(({ textContent }) => textContent)).toEqual(['שלום ', ' סוף', 'עם עברית'])
})

it.each([
  ['שלום big **bold** world סוף', 'big bold world'],
  ['- שלום *a*, [b](https://x.example) 11 סוף', 'a, b 11'],
  ['שלום run `ls` now סוף', 'run \u200els\u200e now'],
  ['In עם **עברית** too', 'In  too'],
])('keeps the order of the words in %j across formats', async (body, fromLeft) => {
  const { text } = await exported(body)
  const runs = all(text, 'w:r').filter((run) => !all(run, 'w:rtl').length)
  expect(runs.map(({ textContent }) => textContent).join('')).toBe(fromLeft)
})

it('puts the bar of a quote on the side where its text begins', async () => {
  const { parts, lines } = await exported('> ציטוט\n\n> [!tip] שם\n> טקסט')
  const names = ['Quote-rtl', 'CalloutTitle-tip-rtl', 'Callout-tip-rtl']
  expect(lines.filter((line) => !line.startsWith('Gap')).map((line) => line.split(':')[0])).toEqual(names)
  const quote = all(parts['word/styles.xml']!, 'w:style').find((one) => one.getAttribute('w:styleId') === names[0])!
  expect([...all(quote, 'w:pBdr')[0]!.children].map(({ nodeName }) => nodeName)).toEqual(['w:right'])
})

it('gives a cell without letters the direction of its table', async () => {
  const { text } = await exported('| שם | b |\n| - | - |\n| 5 | c |')
  expect(all(text, 'w:tc').map((cell) => all(cell, 'w:bidi').length)).toEqual([1, 0, 1, 0])
})

it('keeps numbers in cells, and code, in their order among words that run from right to left', async () => {
  const { text } = await exported('| שם |\n| - |\n| 12 500 |\n\nראה `--help` כאן')
  const fromLeft = all(text, 'w:r').filter((run) => !all(run, 'w:rtl').length)
  expect(fromLeft.map(({ textContent }) => textContent).join('')).toBe('\u200e12 500\u200e\u200e--help\u200e')
})

it('has the language of its text', async () => {
  const { parts } = await exported('Nous avons décidé de repousser la réunion, parce que la moitié est en vacances.')
  expect(values(parts['word/styles.xml']!, 'w:lang')).toEqual(['fr-FR'])
})

it('numbers pages of the size that the region uses', async () => {
  const { parts, text } = await exported('a')
  expect(linesOf(parts['word/footer1.xml']!)).toEqual(['Footer: PAGE / NUMPAGES'])
  expect(values(text, 'w:pgSz', 'w:w')).toEqual(['12240'])
  expect(paperFor('en-GB').page.size.width).toBe(11_906)
})

it('lets a line grow with its pictures in every style', async () => {
  const { parts } = await exported('')
  const spacings = all(parts['word/styles.xml']!, 'w:spacing').filter((one) => one.hasAttribute('w:line'))
  expect(new Set(spacings.map((one) => one.getAttribute('w:lineRule')))).toEqual(new Set(['auto']))
})
