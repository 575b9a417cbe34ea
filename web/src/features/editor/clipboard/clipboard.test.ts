// @vitest-environment jsdom
import { expect, it, onTestFinished } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { showMarkdown } from '../editor'
import { TestEditor } from '../testing'

function editor(marked: string, clipboard: Record<string, string> = {}): TestEditor {
  const editor = new TestEditor(marked)
  Object.assign(editor.clipboard, clipboard)
  onTestFinished(() => editor.view.destroy())
  return editor
}

const copied = (marked: string) => editor(marked).type('ⓒ').clipboard
const shown = ({ text }: TestEditor) => renderMarkdown(text).textContent.trim()
const head = '| A | B |\n| - | - |\n'

it.each(['__init__.py', '2*3*4', '# install\nls *.a,*.b', '1. Mai', '- a\n+ b', 'a[0](b) `c`', '\\\\host\\_a_'])(
  'the plain text %j reads as it was pasted',
  (text) => expect(shown(editor('‸').paste(text))).toBe(text),
)

it.each(['__init__.py', '## a\n- **b**\n- c', 'https://x.example'])('Ctrl Shift V pastes %j as text', (text) => {
  const notes = editor('«old»')
  notes.view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'V', ctrlKey: true, shiftKey: true }))
  expect(shown(notes.paste(text))).toBe(text)
})

it.each([
  ['- [ ] ‸', 'a\r\nb\r\n\r\nc\r\n', '- [ ] a\n- [ ] b\n- [ ] c‸'],
  ['1. x ‸\n2. y', 'a\nb\nc', '1. x a\n2. b\n3. c‸\n4. y'],
  ['> - x\n>   - «y» z', 'a\n# b', '> - x\n>   - a\n>   - \\# b‸ z'],
  ['- x‸', '\na', '- x\n- a‸'],
  ['- ‸x', 'a\n', '- a\n- ‸x'],
  ['- [ ] x‸ 📅 2031-01-15', 'a\nb', '- [ ] xa 📅 2031-01-15\n- [ ] b‸'],
  ['> ‸', 'a\nb', '> a\n> b‸'],
  ['x **«y»**', 'a', 'x **a‸**'],
  ['`x‸y`', '**a**\nb\n', '`x**a** b‸y`'],
  ['‸', '- \\\\files\\team\\\n- C:\\*.log', '- \\\\\\\\files\\team\\\n- C:\\\\\\*.log‸'],
  ['‸', 'https://x.example/a_', '<https://x.example/a_>‸'],
  ['x ‸', 'https://x.example/Inc.', 'x <https://x.example/Inc.>‸'],
  ['‸', '- https://x.example/a_\n- b', '- <https://x.example/a_>\n- b‸'],
  ['‸', '- 2*3*4\n- *a*', '- 2\\*3\\*4\n- *a*‸'],
  [`${head}| ‸ |  |\n| x | y |`, 'a\tb\nc\t\n', `${head}| a | b |\n| c | ‸ |`],
  [`${head}| ‸ |  |`, '"a\nb"\t- c|d', `${head}| a<br>b | - c\\|d‸ |`],
  [`${head}| x | y‸ |\n\nz`, 'a\tb\nc\td', '| A | B |  |\n| - | - | --- |\n| x | a | b |\n|  | c | d‸ |\n\nz'],
  ['> | A‸ | B |\n> | - | - |', 'a\tb\nc\td', '> | a | b |\n> | - | - |\n> | c | d‸ |'],
  [`${head}| ‸ |  |`, 'a\nb\n', `${head}| a<br>b‸ |  |`],
])('in %j, the text %j gives %j, which is undone in one step', (before, text, after) => {
  const notes = editor(before)
  const old = notes.text
  expect(notes.paste(text).marked).toBe(after)
  expect(notes.type('Ⓩ').text).toBe(old)
})

it.each([
  ['‸now', 'a <b>big</b> desk ', 'a big desk ', 'a **big** desk now'],
  ['`x`‸', '<b> a</b>', ' a', '`x` **a**'],
  ['- ‸', '<b>a<br>b</b>', 'a\nb', '- **a**\n- **b**'],
  [`${head}| ‸ | y |`, '<table><tr><td><i>a</i><td>b</table>', 'a\tb', `${head}| *a* | b |`],
  [`${head}| ‸ | y |`, '<table><tr><td>a<tr><td>b</table>', 'a\nb\n', `${head}| a | y |\n| b |  |`],
  [`${head}| x‸ | y |`, '<table><tr><td>a</table>', 'a\n', `${head}| xa | y |`],
  [`${head}| ‸ | y |`, '<h2>a</h2>', 'a', `${head}| a | y |`],
])('in %j, the HTML %j fits', (before, html, text, after) => {
  expect(editor(before, { 'text/html': html }).paste(text).text).toBe(after)
})

it.each([
  ['run «`ls *`» now', 'ls *'],
  ['«2\\*3 &amp; [**a**](/u)»', '2*3 & a'],
  ['«## a\n\n1. b\n   - [x] c»', 'a\n\n1. b\n   - [x] c'],
  ['«```sh\nls\n```»', 'ls'],
  [`«${head}| *a* |  |»`, 'A\tB\na\t'],
])('other programs get %j as %j', (marked, text) => expect(copied(marked)['text/plain']).toBe(text))

it.each([
  ['«**a** 2\\*3»', '```\n‸\n```', '```\na 2*3\n```'],
  ['```\n«__a__»\n```', '‸', '\\_\\_a\\_\\_'],
  ['```\n«# a\nb»\n```', '‸', '```\n# a\nb\n```'],
  ['«![](/u)»', '‸', '![](/u)'],
  ['«## a\n- *b*»', `${head}| ‸ |  |`, `${head}| a<br>• *b* |  |`],
  [`${head}| «*a* | b» |`, `${head}| ‸ |  |`, `${head}| *a* | b |`],
  [`${head}| a | «b |\n| c» | d |`, `${head}| x | ‸ |`, `${head}| x | b |\n| c |  |`],
])('a copy of %j fits into %j', (source, target, after) => {
  expect(editor(target, copied(source)).type('ⓥ').text).toBe(after)
})

it('does not paste the old Markdown of a copy that another program has edited', () => {
  const html = copied('«**a**»')['text/html']!.replace('>a<', '>b<')
  expect(editor('‸', { 'text/html': html }).paste('b').text).toBe('**b**')
})

it('copies and pastes the source in plain Markdown', () => {
  const notes = editor('‸', copied('«**a**»'))
  showMarkdown(notes.view, true)
  notes.type('ⓥ').select(0, 3)
  expect(notes.type('ⓒ').clipboard['text/plain']).toBe('**a')
})
