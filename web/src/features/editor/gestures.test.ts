// @vitest-environment jsdom
import { forceParsing } from '@codemirror/language'
import { type ChangeSet, type Extension, Transaction } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { insertFile } from './clipboard/attach'
import { showMarkdown } from './editor'
import { changeBullets, changeNumbers } from './format/lines'
import { writesMarkdown } from './repair/edit'
import { TestEditor } from './testing'

function editor(marked: string, more?: Extension): TestEditor {
  const editor = new TestEditor(marked, more)
  onTestFinished(() => editor.view.destroy())
  return editor
}

type Row = [before: string, keys: string, after: string]

function table(subject: string, rows: Row[]): void {
  describe(subject, () => {
    it.each(rows)('in %j, %s gives %j', (before, keys, after) => {
      expect(editor(before).type(keys).marked).toBe(after)
    })
  })
}

const fold = (title: string, text: string) => `<details>\n<summary>${title}</summary>\n${text}\n</details>`

table('a pair lives while any of its content does', [
  ['**bold**‸', '⌫', '**bol‸**'],
  ['[guide](/u)‸', '⌫', '[guid‸](/u)'],
  ['[guide](/u)‸', '⌫x', '[guid](/u)x‸'],
  ['a ‸**bc**', '⌦', 'a **‸c**'],
  ['x **a‸**', '⌫', 'x ‸'],
  ['x **a‸**', '⌫b', 'x **b‸**'],
  ['x ***[a](/u)***‸ y', '⌫', 'x ‸ y'],
  ['**a b‸**', '⌫', '**a** ‸'],
  ['**a«b** c»d', '⌫', '**a‸**d'],
  ['a«b **c»d**', '⌫', 'a‸**d**'],
  ['**a«b** c **d»e**', '⌫', '**a‸e**'],
  ['[a«b](/u) c [d»e](/v)', '⌫', '[a‸](/u)[e](/v)'],
  ['a **«b»** c', 'xy', 'a **xy‸** c'],
  ['a **bold**‸', '⟸', 'a ‸'],
  ['a un**believ**able‸', '⟸', 'a ‸'],
  ['a [b](/u) ‸', '⟸', 'a ‸'],
  ['a \\_\\_b\\_\\_‸', '⟸', 'a ‸'],
  ['a [b c](https://x.example/d)‸', '⟸', 'a [b ‸](https://x.example/d)'],
  ['a `b‸`', '⌫', 'a ‸'],
  ['Hi! ‸[a](/u)', '⌫', 'Hi\\!‸[a](/u)'],
])

table('typing keeps formats whole', [
  ['‸', 'Ⓑwarm Ⓑsoup', '**warm** soup‸'],
  ['‸', 'Ⓑwarm soupⒷ.', '**warm soup**.‸'],
  ['‸', 'Ⓑ', '‸'],
  ['‸', 'Ⓑa Ⓘb Ⓑc', '**a *b*** *c‸*'],
  ['**a‸**', ' b', '**a b‸**'],
  ['**a‸**', ' ', '**a** ‸'],
  ['**a**‸', 'Ⓑb', '**ab‸**'],
  ['*a‸b*', '*', '*a\\*‸b*'],
  ['[a‸b](/u)', ']', '[a\\]‸b](/u)'],
  ['`a‸b`', '`', '``a`‸b``'],
  ['_a_‸', 'b', '*a*b‸'],
  ['```\n‸\n```', 'Ⓑa', '```\na‸\n```'],
  ['a‸', ' bⓊ', 'a b‸'],
  ['a «b»', 'Ⓚ', 'a [b](«https://»)'],
  ['a‸', 'Ⓚ', 'a‸'],
  ['a‸', '⇥⇥', 'a‸'],
  ['a‸\n===', 'b', 'ab‸\n==='],
  ['## a ##‸', 'b', '## ab‸'],
  ['## a‸', ' #1', '## a \\#1‸'],
])

table('a split closes and reopens a pair', [
  ['- [gu‸ide](/u)', '⏎', '- [gu](/u)\n- ‸[ide](/u)'],
  ['[a‸ ](/u)b', '⏎', '[a ](/u)\n\n‸b'],
  ['[gu‸ide](/u)', '⏎⌫', '[gu‸ide](/u)'],
  ['- **a‸b**', '⏎', '- **a**\n- ‸**b**'],
  ['- **a‸**', '⏎b', '- **a**\n- b‸'],
  ['**a ‸b**', '⏎', '**a** \n\n‸**b**'],
  ['**a‸ b**', '⏎', '**a**\n\n‸**b**'],
  ['**a«b**\n\n*c»d*', '⏎', '**a**\n\n‸*d*'],
  ['> *`a‸b`*', '⏎', '> *`a`*\n> ‸*`b`*'],
])

table('Enter begins the next block', [
  ['## ‸Plan', '⏎', '\n## ‸Plan'],
  ['## Plan‸', '⏎', '## Plan\n‸'],
  ['## Pl‸an', '⏎', '## Pl\n## ‸an'],
  ['Plan‸\n===', '⏎', '# Plan\n‸'],
  ['- [x] ‸a', '⏎', '- [ ] \n- [x] ‸a'],
  ['- [x] a‸', '⏎', '- [x] a\n- [ ] ‸'],
  ['1. a‸\n2. b', '⏎', '1. a\n2. ‸\n3. b'],
  ['1. a‸\n1. b\n1. c', '⏎', '1. a\n1. ‸\n1. b\n1. c'],
  ['- a‸', '↵b⏎', '- a\n  b\n- ‸'],
  ['> a‸', '⏎⏎b', '> a\n\nb‸'],
  ['> [!tip]‸', '⏎', '> [!tip]\n> ‸'],
  ['a ‸- b', '⏎', 'a \n\n‸\\- b'],
  ['1.‸5', '⏎', '1\\.\n\n‸5'],
  ['- ```\n    a‸\n  ```', '⏎', '- ```\n    a\n    ‸\n  ```'],
  ['```\na‸\n```', '⏎⏎⏎', '```\na\n```\n‸'],
  [fold('Ti‸tle', ''), '⏎', fold('Title', '‸')],
  [fold('Title‸', 'a'), '⏎', fold('Title', '‸\na')],
  [fold('Title', 'a‸'), '⏎⏎⏎', `${fold('Title', 'a')}\n‸`],
])

table('a join drops the prefix of the second line', [
  ['- [ ] Call‸\n- [ ] Pay', '⌦', '- [ ] Call‸Pay'],
  ['a‸\n## b', '⌦', 'a‸b'],
  ['> a\n> ‸b', '⌫', '> a‸b'],
  ['**a**‸\n> **b**', '⌦', '**a‸b**'],
  ['‸\n## b', '⌦', '## ‸b'],
  ['## «a\nb»\n\n## c', '⌫', '‸\n\n## c'],
  ['## «a\n- b»c', '⌫', '- ‸c'],
  ['## «a\n»b', 'x', '## x‸\nb'],
  ['«## a\n\n- b»', 'x', 'x‸'],
])

table('Backspace at the start of a block makes it text', [
  ['## ‸a', '⌫', '‸a'],
  ['- [x] ‸a', '⌫', '‸a'],
  ['- a\n- ‸b\n- c', '⌫', '- a\n  ‸b\n- c'],
  ['- a\n- ‸b', '⌫⌫', '- a‸b'],
  ['> ‸a', '⌫', '‸a'],
  ['> [!tip] ‸a', '⌫', '> ‸a'],
  ['## ‸1. a', '⌫', '‸1\\. a'],
  [fold('‸a', 'b'), '⌫', '‸a\nb\n'],
])

table('other lines keep their kind', [
  ['- «a» b\n  - c', '⌫', '- ‸ b\n   - c'],
  ['- ‸', '--', '- \\--‸'],
  ['- ‸', '--force', '- --force‸'],
  ['- a\n2. b‸', '⏎', '- a\n2. b\n3. ‸'],
  ['1. a\n2. b‸\n3. c', '⌫⌫⌫', '1. a‸\n2. c'],
  ['1. a\n2. «b\n3. »c', '⌫', '1. a\n2. ‸c'],
  ['- a\n  1. «b\n  2. »c', '⌫', '- a\n  1. ‸c'],
  ['x«\n- a\n  - b»\n    - c', '⌫', 'x‸\n- c'],
  ['- «a\n  - b\n    - c»d', '⌫', '- ‸d'],
  ['1. «a\n   1. b\n   2. »c', '⌫', '1. ‸c'],
  ['- a«\n\n**b»\nc**', '⌫', '- a‸\n\n**c**'],
  ['a\n‸\n---', 'b', 'a\nb‸\n\n---'],
  ['- a\n‸\nb', 'x', '- a\n\nx‸\nb'],
  ['‸a\nb', '- ', '- ‸a\n\nb'],
  ['x‸- a', '⌫', '‸\\- a'],
  ['‸a', '     ', ' ‸a'],
  ['- a\n  - b‸', '⌫c', '- a\n  - c‸'],
])

table('fences and folds are walls', [
  ['```\na‸\n```\nb', '⌦', '```\na‸\n```\nb'],
  ['b\n```\n‸a\n```', '⌫', 'b\n```\n‸a\n```'],
  ['```\na\n```\n‸b', '⌫', '```\na‸\n```\nb'],
  ['b‸\n```\na\n```', '⌦', 'b‸\n```\na\n```'],
  ['```\na\n```\n‸\nb', '⌫', '```\na‸\n```\nb'],
  ['b\n```\n‸\n```', '⌫', 'b\n‸'],
  ['a«b\n```\nc»d\n```', '⌫', 'a‸\n```\nd\n```'],
  ['a«b\n```\ncd»\n```\ne', '⌫', 'a‸\ne'],
  ['```\na«b\n```\nc»- d', '⌫', '```\na‸\n```\n\\- d'],
  ['```\n«a»\n```', '⌫', '```\n‸\n```'],
  ['```\na\n‸\nb\n```', '```', '````\na\n```‸\nb\n````'],
  ['```\na‸\n```', '→b', '```\na\n```\nb‸'],
  ['```\n‸a\n```', '←b', 'b‸\n```\na\n```'],
  [fold('a‸', 'b'), '⌦', fold('a‸', 'b')],
  [`${fold('a', 'b«c')}\nd»e`, '⌫', `${fold('a', 'b‸')}\ne`],
  [`x«\n${fold('a', 'b»')}\ny`, '⌫', 'x‸\ny'],
])

table('an atom is one character', [
  ['a ![map](/u)‸', '⌫', 'a ‸'],
  ['a «![map](/u)»', '⌫', 'a ‸'],
  ['a‸&amp;\\*b', '⌦⌦', 'a‸b'],
  ['a[^1]‸\n\n[^1]: b', '⌫', 'a‸\n\n[^1]: b'],
  ['a\n\n---\n‸b', '⌫', 'a\n\n‸b'],
  ['- [ ] a 📅 2031-01-15‸', 'soon', '- [ ] a soon‸ 📅 2031-01-15'],
  ['- [ ] a 📅 2031-01-15 ‸', ' b c', '- [ ] a b c‸ 📅 2031-01-15 '],
  ['- [ ] 📅 2031-01-15‸', 'a', '- [ ] a‸ 📅 2031-01-15'],
  ['- [ ] **a** 📅 2031-01-15‸', 'b', '- [ ] **a** b‸ 📅 2031-01-15'],
  ['- [ ] a 📅 2031-01-15‸ b', 'c', '- [ ] a 📅 2031-01-15 c‸ b'],
  ['- [ ] a‸ 📅 2031-01-15', '⏎', '- [ ] a 📅 2031-01-15\n- [ ] ‸'],
  ['- [/] a‸', '⏎', '- [/] a\n- [ ] ‸'],
  ['- [ ] a 📅 2031-01-15 ‸b', '⌫', '- [ ] a 📅 2031-01-15‸ b'],
  ['- [ ] a 📅 2031-01-15‸', '⌫', '- [ ] a ‸'],
])

table('typing Markdown formats', [
  ['‸', '**a** _b_ `c` 2*3', '**a** _b_ `c` 2*3‸'],
  ['‸', '[a](https://x.example) b', '[a](https://x.example) b‸'],
  ['‸', '$\\{a \\}$ and $5-$10', '$\\{a \\}$ and $5-$10‸'],
  ['‸', '## a⏎- b⏎⏎1. c⏎⏎> d', '## a\n- b\n\n1. c\n\n> d‸'],
  ['‸', '#', '\\#‸'],
  ['‸', '#tag', '#tag‸'],
  ['‸', '***a***', '***a***‸'],
  ['a\n‸', '- b', 'a\n- b‸'],
  ['a\n‸', '--', 'a\n\\--‸'],
  ['a\n‸', '---', 'a\n\n---\n‸'],
  ['a\n‸', '==b==', 'a\n==b==‸'],
  ['‸', '[] a', '- [ ] a‸'],
  ['‸', '- [ ] a', '- [ ] a‸'],
  ['‸\nb', '```js⏎a', '```js\na‸\n```\nb'],
  ['‸', '```⏎a⏎```b', '```\na\n```\nb‸'],
])

table('only signs that would not show get a backslash', [
  ['‸', '2*3*4', '2\\*3\\*4‸'],
  ['‸', '3*4↵5*6', '3\\*4\n5\\*6‸'],
  ['‸', 'a\\↵b', 'a\\\\\nb‸'],
  ['a‸\nb', ' C:\\Users', 'a C:\\Users‸\nb'],
  ['3*4\n‸\n5*6', '⌫', '3\\*4‸\n5\\*6'],
  ['‸', '__a__', '\\_\\_a\\_\\_‸'],
  ['‸', '_a_b c_d 1 * 2 <b> R&D', '_a_b c_d 1 * 2 <b> R&D‸'],
  ['‸', '&lt; <br>', '\\&lt; \\<br>‸'],
  ['‸', '`a*b*c __d__ \\.`', '`a*b*c __d__ \\.`‸'],
  ['‸', '$a*b*c$', '$a*b*c$‸'],
  ['‸', '[a](/__b__)', '[a](/__b__)‸'],
  ['‸', 'https://x.example/__a__/b*c*d', 'https://x.example/__a__/b*c*d‸'],
  ['‸', '这是**重点**内容', '这是**重点**内容‸'],
  ['‸', '**a *b*** *c **d** e* ~~f~~', '**a *b*** *c **d** e* ~~f~~‸'],
  ['‸', '> [!tip] a[^1]', '> [!tip] a[^1]‸'],
  ['Hi!«a»', 'Ⓚ', 'Hi\\![a](«https://»)'],
])

const texts = {
  'a price list': 'Tea* 3*4 = $12, cups 2*3*4\nMilk** 5$-6$, ~3 or ~4 l\n- ⌫10% & more\n*net, per 2*6\n**gross',
  'a shell session': '$ ls *.js,*.ts */* \\\n> ⌫| grep a\\|b\\.c >>x 2>&1\n# ⌫echo $PATH:$HOME $((2**3**4)) ${a[0]}',
  'file paths': 'pkg/__init__.py\n_config_dev.yml\nsrc/**/a/**/*.ts\n\\\\host\\_a_\\\nC:\\*.*\n~/_site/a_',
  'a circular': 'Liebe Kolleg*innen und Kund*innen,\n1. ⌫Mai: jede*r Leiter_in, ein*e Chef*in\n*gilt für Ärzt*innen',
}

describe.each(Object.entries(texts))('%s', (_, keys) => {
  const text = keys.replaceAll('⌫', '')
  function expectText({ view, text: source }: TestEditor): void {
    forceParsing(view, source.length, 10_000)
    expect(renderMarkdown(source).textContent.trim()).toBe(text)
    expect(view.contentDOM.textContent).toBe(text.replaceAll('\n', ''))
  }

  it('reads as it was typed', () => expectText(editor('‸').type(keys.replaceAll('\n', '⏎'))))

  it('reads as it was inserted', () => {
    const notes = editor('‸')
    notes.view.dispatch({ changes: { from: 0, insert: text } })
    expectText(notes)
  })
})

it.each([
  ['Shopping\n- ', 'p + ul > li'],
  ['- a\n  - ', 'li li'],
  ['a\n1. ', 'p + ol > li'],
  ['- [ ] ', 'li.task:empty'],
  ['a\n-', 'h2'],
])('Read shows %j as Write does', (text, selector) => {
  expect(renderMarkdown(text).querySelector(selector)).not.toBeNull()
})

it('numbers nested bullets level by level, and makes them bullets again', () => {
  const notes = editor('- «a\n  - b\n    - c\n  - d\n- e»')
  changeNumbers(notes.view)
  expect(notes.text).toBe('1. a\n   1. b\n      1. c\n   2. d\n2. e')
  changeBullets(notes.view)
  expect(notes.text).toBe('- a\n  - b\n    - c\n  - d\n- e')
})

it.each([
  ['1. a‸\n2. b\n3. c', '1. a\n2. b‸\n3. c', '1. a\n2. \n3. b\n4. \n5. c'],
  ['1. a\n2. b‸', '1. a\n2. b‸', '1. a\n2. b\n3. \n4. '],
  ['1. a‸\n2. b\n   1. c', '1. a‸\n2. b\n   1. c', '1. a\n2. \n3. \n4. b\n   1. c'],
  ['1. a‸\n5. b', '1. a\n5. b‸', '1. a\n2. \n5. b\n6. '],
])('after two people press Enter at once in %j and %j, the numbers settle', async (hers, his, settled) => {
  const pages = [hers, his].map((marked) => {
    const unsent: ChangeSet[] = []
    const listener = EditorView.updateListener.of(({ transactions }) => {
      for (const tr of transactions) if (tr.docChanged && !tr.annotation(Transaction.remote)) unsent.push(tr.changes)
    })
    return { unsent, notes: editor(marked, listener).type('⏎') }
  })
  for (let round = 0; round < 2; round++) {
    const sent = pages.map(({ unsent, notes }) => unsent.pop() ?? notes.view.state.changes())
    for (const [index, { notes }] of pages.entries()) {
      const changes = sent[1 - index]!.map(sent[index]!, index === 1)
      notes.view.dispatch({ changes, annotations: Transaction.remote.of(true) })
    }
    await Promise.resolve()
  }
  expect(pages.map(({ notes }) => notes.text)).toEqual([settled, settled])
  expect(pages.flatMap(({ unsent }) => unsent)).toEqual([])
})

table('Backspace right afterwards takes the format back', [
  ['‸', '[] ⌫a', '[] a‸'],
  ['‸', '- [x] ⌫a', '- \\[x] a‸'],
  ['a\n‸', '---⌫', 'a\n\\---‸'],
  ['‸', '**a**⌫', '\\*\\*a\\*\\*‸'],
  ['‸', '## ⌫', '\\## ‸'],
  ['‸', '1. ⌫a', '1\\. a‸'],
  ['‸', '[a](/u)⌫', '\\[a\\](/u)‸'],
  ['‸', '**ab** ⌫⌫', '**a‸**'],
])

it.each([
  ['at the cursor', { from: 2, to: 7, insert: '[guide](/u)' }, 'x [guid](/u)'],
  ['elsewhere', { from: 0, insert: 'y' }, 'yx \\*\\*a\\*\\*'],
])("Backspace takes back only one's own format after somebody has written %s", (_, changes, result) => {
  const notes = editor('‸').type('x **a**')
  notes.view.dispatch({ changes, annotations: Transaction.remote.of(true) })
  expect(notes.type('⌫').text).toBe(result)
})

table('the cursor has one place for each visible position', [
  ['‸- Eggs', 'Six ', '- Six ‸Eggs'],
  ['a‸\n- [ ] b', '→', 'a\n- [ ] ‸b'],
  ['a\n## ‸b', '←', 'a‸\n## b'],
  ['a ‸**bc**', '→', 'a **b‸c**'],
  ['**a‸** b', '→', '**a**‸ b'],
  ['**a**‸ b', '→', '**a** ‸b'],
  ['**a** ‸b', '←', '**a‸** b'],
  ['**a**‸', '→', '**a**‸'],
  ['[a‸b](/u) c', '→', '[ab](/u)‸ c'],
  ['‸![a](/u)b', '→', '![a](/u)‸b'],
  ['a‸\n```js\nb\n```', '→', 'a\n```js\n‸b\n```'],
  ['a\n\n---\n‸b', '←', 'a‸\n\n---\nb'],
  ['a **b**‸', '⇠⇠⌫', 'a‸'],
])

const view = '```base\nviews: []\n```'

table('a table or board of notes', [
  [`a‸\n${view}\nb`, '→', `a\n${view}\n‸b`],
  [`a\n${view}\n‸b`, '←', `a‸\n${view}\nb`],
  [`a\n${view}\n‸b`, '⌫', `a‸\n${view}\nb`],
  [`a‸\n${view}\nb`, '⌦', `a‸\n${view}\nb`],
  [`a\n${view}\n‸`, '⌫', `a‸\n${view}`],
  [`‸${view}`, 'x', `x‸\n${view}`],
  [`${view}‸`, 'x', `${view}\nx‸`],
  [`${view}‸`, '⌫', `‸${view}`],
  [`a«b\n${view}\nc»d`, '⌫', 'a‸d'],
])

describe('the clipboard', () => {
  it.each([
    ['**bold«face** text»', '**face** text'],
    ['[li«nk](/u) a»b', '[nk](/u) a'],
    ['## «Plan»\nb', 'Plan'],
    ['a «1. b»', '1\\. b'],
    ['**a\n«b**\n\nc»d', '**b**\n\nc'],
    ['## «Plan\ntext\n\n## »Next', '## Plan\ntext\n\n'],
    ['- a\n  - «b\n    - *c»d*', '- b\n  - *c*'],
    ['> a«b\n> **c»d**', '> b\n> **c**'],
    ['- ```\n  a«b\n  c»\n  ```', '```\nb\nc\n```'],
    ['```js\na«b\n```\nc»d', '```js\nb\n```\nc'],
    ['a«b\n```js\nc»d\n```', 'b\n```js\nc\n```'],
    [`${fold('a', 'b«c')}\nd»e`, 'c\n\nd'],
    ['a‸', undefined],
  ])('has balanced Markdown for %j', (marked, copied) => {
    const page = new DOMParser().parseFromString(editor(marked).type('ⓒ').clipboard['text/html'] ?? '', 'text/html')
    expect(page.querySelector('div')?.dataset.noteworks).toBe(copied)
  })

  it.each([
    ['## ‸B', '## A\ntext', '## A\ntext\n\n## ‸B'],
    ['- [ ] a‸', '## A\ntext', '- [ ] a\n\n## A\ntext‸'],
    ['- a‸\n- b', '- c\n  - d\n', '- a\n- c\n  - d‸\n- b'],
    ['- ‸a', '- b\n- c', '- b\n- c\n- ‸a'],
    ['- a‸b', '1. c\n2. d', '- a\n1. c\n2. d\n- ‸b'],
    ['**a‸b**', '## c', '**a**\n\n## c\n\n‸**b**'],
    ['**a‸b**', 'c\nd', '**a**c\nd‸**b**'],
    ['**a‸b**', '**c** *d*', '**ac *d*‸b**'],
    ['[a‸b](/u)', '[c](/v)', '[a](/u)[c](/v)‸[b](/u)'],
    ['> ‸', '- a\n- b', '> - a\n> - b‸'],
    ['a\n‸\nb', '---', 'a\n\n---‸\nb'],
    ['‸\nb', '```\na', '```\na\n```‸\nb'],
    ['> ```\n> ‸\n> ```', 'a\n```', '> ````\n> a\n> ```‸\n> ````'],
  ])('in %j, pastes %j as %j', (before, text, after) => {
    expect(editor(before).paste(text).marked).toBe(after)
  })

  it('moves a section before another heading', () => {
    const notes = editor('## A\none\n\n## «B\ntwo»').type('ⓧ')
    notes.select(3)
    expect(notes.type('ⓥ').text).toBe('## B\ntwo\n\n## A\none\n\n')
  })

  it('moves dragged words with their format', () => {
    const { view } = editor('**a«b** c» d')
    view.dispatch({
      changes: [
        { from: 3, to: 8 },
        { from: 10, insert: '**b** c' },
      ],
      userEvent: 'move.drop',
    })
    expect(view.state.doc.toString()).toBe('**a** d**b** c')
  })
})

it.each([
  ['- a\n  - b‸\n    - c', '- a\n  - b\n    ![](/u)\n    ‸\n    - c'],
  ['> [!tip]\n> a‸\n> b', '> [!tip]\n> a\n> ![](/u)\n> ‸\n> b'],
  ['a‸', 'a\n\n![](/u)\n‸'],
  ['```\na‸b\n```', '```\nab\n```\n![](/u)\n‸'],
  ['- ```\n  a‸b\n  ```', '- ```\n  ab\n  ```\n  ![](/u)\n‸'],
  ['a `b‸c` d', 'a `b`\n\n![](/u)\n‸`c` d'],
  ['| a | b |\n| - | - |\n| ‸ | d |', '| a | b |\n| - | - |\n| ![](/u)‸ | d |'],
])('a picture that is added in %j stays in its block', (before, after) => {
  const notes = editor(before)
  insertFile(notes.view, '![](/u)', false)
  expect(notes.marked).toBe(after)
})

describe('the filter', () => {
  it('changes no more than it must', () => {
    const { state } = editor('__a«b__ c [d»e](/u)').view
    const changed: string[] = []
    const { changes } = state.update(state.replaceSelection(''), { userEvent: 'delete.selection' })
    changes.iterChanges((from, to, _from, _to, inserted) => changed.push(`${state.sliceDoc(from, to)}>${inserted}`))
    expect(changed).toEqual(['b>', ' c >', 'd>'])
  })

  it('repairs a change of several ranges, whatever its event', () => {
    const { view } = editor('a **b** c')
    view.dispatch({
      changes: [
        { from: 0, to: 1, insert: '#' },
        { from: 4, to: 5 },
      ],
    })
    expect(view.state.doc.toString()).toBe('\\#  c')
  })

  it('is undone in one step', () => {
    expect(editor('**a‸b**').type('⏎Ⓩ').marked).toBe('**a‸b**')
  })

  it.each([{ annotations: writesMarkdown }, { userEvent: 'remote', annotations: Transaction.remote.of(true) }])(
    'leaves a change with %j alone, whose marks then show',
    (spec) => {
      const { view } = editor('**a**‸')
      view.dispatch({ changes: { from: 3, to: 5 }, ...spec })
      expect(view.contentDOM.textContent).toBe('**a')
    },
  )

  it('does not work in plain Markdown', () => {
    const notes = editor('**a**‸')
    showMarkdown(notes.view, true)
    expect(notes.type('⌫').marked).toBe('**a*‸')
  })

  it('waits for the end of a composition', () => {
    vi.useFakeTimers({ toFake: ['setTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const notes = editor('**a«b** c»d')
    notes.view.dispatch(notes.view.state.replaceSelection('ち'), { userEvent: 'input.type.compose' })
    expect(notes.text).toBe('**aちd')
    notes.view.dispatch({ changes: { from: 3, to: 4, insert: '茶' }, userEvent: 'input.type.compose' })
    notes.view.contentDOM.dispatchEvent(new Event('compositionend'))
    vi.advanceTimersByTime(0)
    expect(notes.marked).toBe('**a茶‸**d')
  })
})
