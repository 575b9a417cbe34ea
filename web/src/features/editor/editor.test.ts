// @vitest-environment jsdom
import { EditorSelection, EditorState, type StateCommand } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { noteLanguage } from '@/lib/markdown/syntax'
import { createEditor } from './editor'
import { changeBullets, changeHeading, changeNumbers, changeTasks, tick } from './format/lines'
import { toggleLink } from './format/link'
import { writesMarkdown } from './repair/edit'

const views: EditorView[] = []

function editor(doc: string) {
  const view = new EditorView({ state: EditorState.create({ doc, extensions: noteLanguage }) })
  views.push(view)
  return view
}

/** An editor with the extensions that notes use. */
function wholeEditor(text: string) {
  const view = createEditor(document.body, { text, label: '', describedBy: '', placeholder: '', nonce: '', typed: () => undefined, moved: () => undefined })
  views.push(view)
  return view
}

/** The text after pasting over a range of it. */
function pasted(doc: string, from: number, to: number, clipboard: Record<string, string>): string {
  const view = wholeEditor(doc)
  view.dispatch({ selection: EditorSelection.single(from, to) })
  const clipboardData = { getData: (type: string) => clipboard[type] ?? '' }
  view.contentDOM.dispatchEvent(Object.assign(new Event('paste', { cancelable: true }), { clipboardData }))
  return view.state.doc.toString()
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  for (const view of views.splice(0)) view.destroy()
  vi.useRealTimers()
})

it('shows no raw Markdown at first, also on a busy machine', () => {
  let now = 0
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (now += 25))
  const view = wholeEditor('# One\n\ntwo\n\nthree\n\nfour\n\n**five**')
  clock.mockRestore()
  expect(view.contentDOM.textContent).toBe('Onetwothreefourfive')
})

it('shows no raw Markdown after a keystroke on a busy machine', () => {
  const view = wholeEditor('one\n\ntwo\n\nthree\n\n**four**')
  let now = 0
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (now += 25))
  view.dispatch({ changes: { from: 0, insert: '# ' }, annotations: writesMarkdown })
  clock.mockRestore()
  expect(view.contentDOM.textContent).toBe('onetwothreefour')
})

it('gives the keyboard back by Esc, once nothing is selected', () => {
  const view = wholeEditor('a word')
  view.focus()
  view.dispatch({ selection: EditorSelection.single(2, 6) })
  const esc = () => view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', keyCode: 27 }))
  esc()
  expect(view.state.selection.main.empty).toBe(true)
  expect(document.activeElement).toBe(view.contentDOM)
  esc()
  expect(document.activeElement).toBe(document.body)
})

describe('an address pasted over a selection', () => {
  const address = { 'text/plain': 'https://x.example' }

  it.each([
    ['a «**bold** and `code`» word', 'a [**bold** and `code`](https://x.example) word'],
    ['«- [ ] whole line\n»next', '- [ ] [whole line](https://x.example)\nnext'],
    ['«## Title»', '## [Title](https://x.example)'],
    ['see «https://old.example»', 'see https://x.example'],
    ['`a «b»`', '`a https://x.example`'],
    ['«two\nlines»', 'https://x.example'],
    ['a «»', 'a https://x.example'],
  ])('makes %j %j', (before, after) => {
    const text = before.replace(/[«»]/g, '')
    expect(pasted(text, before.indexOf('«'), before.indexOf('»') - 1, address)).toBe(after)
  })
})

it('links an address with a bracket at its end', () => {
  expect(pasted('a', 0, 1, { 'text/plain': 'https://x.example/b)' })).toBe('[a](<https://x.example/b)>)')
})

it('lays out each line in its own direction', () => {
  const view = wholeEditor('שלום\n\n> one')
  expect([...view.dom.querySelectorAll<HTMLElement>('.cm-line')].map(({ dir, className }) => [dir, className])).toEqual([
    ['auto', 'cm-line'],
    ['auto', 'cm-line nw-gap'],
    ['auto', 'cm-line nw-quote nw-quote-ltr'],
  ])
})

describe('formatting', () => {
  it.each(['- ', '1. ', '- [ ] '])('puts an item that starts with %j below the one before it by Tab, twice', (mark) => {
    const view = wholeEditor(`${mark}a\n${mark}b\n${mark}c`)
    const tab = (line: number) => {
      view.dispatch({ selection: { anchor: view.state.doc.line(line).to } })
      view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'Tab', keyCode: 9 }))
    }
    for (const line of [2, 3, 3]) tab(line)
    expect(renderMarkdown(view.state.doc.toString()).querySelector('li li li')?.textContent).toBe('c')
  })

  it.each([
    ['- [ ] a', '- [x] a'],
    ['- [x] a', '- [ ] a'],
    ['  1. [X] a', '  1. [ ] a'],
    ['- a', '- [ ] a'],
    ['a', '- [ ] a'],
    ['> - a', '> - [ ] a'],
    ['', '- [ ] '],
    ['## a', '- [ ] a'],
    ['a\nb', '- [ ] a\n\nb'],
    ['```\na\n```', '```\na\n```'],
  ])('ticks %j to %j', (before, after) => {
    const view = editor(before)
    tick(view)
    expect(view.state.doc.toString()).toBe(after)
  })
})

describe('copied text', () => {
  function copied(marked: string, type = 'copy') {
    const view = wholeEditor(marked.replace(/[«»]/g, ''))
    view.focus()
    view.dispatch({ selection: EditorSelection.single(marked.indexOf('«'), marked.indexOf('»') - 1) })
    const clipboard: Record<string, string> = {}
    const clipboardData = { clearData: () => undefined, setData: (kind: string, text: string) => (clipboard[kind] = text) }
    view.contentDOM.dispatchEvent(Object.assign(new Event(type, { cancelable: true, bubbles: true }), { clipboardData }))
    return clipboard
  }

  it.each([
    ['«a **b** [c](https://x.example)»', 'a <strong>b</strong> <a href="https://x.example">c</a>'],
    ['**wa«rm** so»up', '<strong>rm</strong> so'],
    ['[li«nk](https://x.example) a»', '<a href="https://x.example">nk</a> a'],
    ['- [x] «a\n- *b» c*', '<ul><li>☑ a</li><li><em>b</em></li></ul>'],
    ['```\na «*b*»\n```', '<pre><code>*b*</code></pre>'],
    ['| a | b |\n| - | - |\n| c | d |\n| «e | f» |', '<table border="1"><thead><tr><th>a</th><th>b</th></tr></thead><tbody><tr><td>e</td><td>f</td></tr></tbody></table>'],
    ['«[@Ann](/people/1) [Plan](/n/1)»', `@Ann <a href="${location.origin}/n/1">Plan</a>`],
  ])('is formatted for other programs: %j', (marked, want) => {
    for (const type of ['copy', 'cut']) expect(copied(marked, type)['text/html']!.replace(/<\/?div[^>]*>| (?:dir|rel|target|class)="[^"]*"|\n/g, '')).toBe(want)
  })

  it('is pasted as it was written', () => {
    const text = '* __a__\t$b$\n* [c][1]\td'
    expect(pasted('', 0, 0, copied(`«${text}»`))).toBe(text)
  })
})

describe('pasted rich text', () => {
  it('becomes Markdown wherever it has formatting, but never inside code', () => {
    const bold = { 'text/html': '<meta charset="utf-8"><b style="color:red">x</b>', 'text/plain': 'x' }
    expect(pasted('a ', 2, 2, bold)).toBe('a **x**')
    expect(pasted('```\n\n```', 4, 4, bold)).toBe('```\nx\n```')
    expect(pasted('a `b`', 4, 4, bold)).toBe('a `bx`')
  })
  it('is taken from all pages, and the text of code editors stays text', () => {
    const bold = { 'text/html': '<p class="vscode"><b>x</b></p>', 'text/plain': 'x' }
    expect(pasted('', 0, 0, bold)).toBe('**x**')
    expect(pasted('', 0, 0, { ...bold, 'vscode-editor-data': '{}' })).toBe('x')
  })

  it.each([
    ['__init__.py and *.ts, *.js', '\\_\\_init\\_\\_.py and *.ts, *.js'],
    ['  a[i] = b*c*d\n  e()', '  a\\[i] = b\\*c\\*d\n  e()'],
    ['one\r\n_two_', 'one\n\\_two\\_'],
    // Pages show Markdown without formatting, too.
    ['# Title\n\n*text*', '# Title\n\n*text*'],
    ['see **[this](https://x.example)**', 'see **[this](https://x.example)**'],
  ])('keeps the characters of text without formatting: %j', (text, want) => {
    expect(pasted('', 0, 0, { 'text/html': `<span>${text}</span>`, 'text/plain': text })).toBe(want)
    expect(pasted('', 0, 0, { 'text/plain': text })).toBe(want)
  })

  it('is code if it comes from a block of code', () => {
    const style = 'font-family: monospace; font-weight: 400; white-space: pre;'
    const html = `<meta charset="utf-8"><span style="${style}">if a*b*c:</span><span style="${style}">  <b>d</b>()</span>`
    expect(pasted('', 0, 0, { 'text/html': html, 'text/plain': 'if a*b*c:\n  d()' })).toBe('```\nif a*b*c:\n  d()\n```')
    expect(pasted('', 0, 0, { 'text/html': `<span style="${style}">snake_case</span>`, 'text/plain': 'snake_case' })).toBe('snake_case')
  })

  it.each([
    ['text |here', '<b>x</b>', 'text **x**here'],
    ['text| here', '<ul><li>a</li><li>b</li></ul>', 'text\n\n- a\n- b\n\n here'],
    ['text|', '<h2>a</h2>', 'text\n\n## a'],
    ['- |', '<ul><li>a</li><li>b</li></ul>', '- a\n- b'],
    ['- one\n  - |', '<ol><li>a</li><li>b</li></ol>', '- one\n  1. a\n  2. b'],
    ['- one|', '<ul><li>a</li><li>b</li></ul>', '- one\n- a\n- b'],
    ['1. |', '<p><b>a</b></p><p>b</p>', '1. **a**\n2. b'],
    ['> |', '<p><b>a</b></p><p>b</p>', '> **a**\n>\n> b'],
  ])('fits into %j', (doc, html, want) => {
    const at = doc.indexOf('|')
    expect(pasted(doc.replace('|', ''), at, at, { 'text/html': html, 'text/plain': 'x' })).toBe(want)
  })
})

describe('pasted cells', () => {
  it.each([
    ['', 'a\tb\n1|2\t*3*\n', '| a | b |\n| --- | --- |\n| 1\\|2 | \\*3\\* |'],
    ['', 'a\tb', 'a\tb'],
    ['', 'a\tb\nc', 'a\tb\nc'],
    ['| x |\n|--|\n| ‸ |', 'a\tb\nc\td', '| x |  |\n|--| --- |\n| a | b |\n| c | d |'],
  ])('without HTML in %j: %j', (doc, text, want) => {
    const at = Math.max(0, doc.indexOf('‸'))
    expect(pasted(doc.replace('‸', ''), at, at, { 'text/plain': text })).toBe(want)
  })

  it('keep their line breaks', () => {
    const html = '<table><tr><th>a</th><th>b</th></tr><tr><td>one<br>two</td><td>c</td></tr></table>'
    expect(pasted('', 0, 0, { 'text/html': html, 'text/plain': 'a' })).toBe('| a | b |\n| --- | --- |\n| one<br>two | c |')
  })
})

describe('the bar of formats', () => {
  it.each<[string, StateCommand, string, string]>([
    ['makes text a heading', changeHeading, 'a', '## a'],
    ['makes a heading smaller', changeHeading, '## a', '### a'],
    ['makes the smallest heading text', changeHeading, '### a', 'a'],
    ['makes lines a list', changeBullets, 'a\nb', '- a\n- b'],
    ['makes a list text', changeBullets, '- a\n- b', 'a\n\nb'],
    ['numbers a list', changeNumbers, '- a\n- b', '1. a\n2. b'],
    ['makes numbers tasks', changeTasks, '1. a\n2. b', '- [ ] a\n- [ ] b'],
    ['makes tasks text', changeTasks, '- [ ] a\n- [x] b', 'a\n\nb'],
    ['links words', toggleLink, 'a', '[a](https://)'],
    ['links the words of an item', toggleLink, '- a \n- b', '- [a](https://) \n- b'],
    ['makes a link words', toggleLink, '[a](https://x.example)', 'a'],
    ['makes an item a heading', changeHeading, '> - a', '> ## a'],
    ['makes a heading an item', changeBullets, '## a', '- a'],
    ['makes all lines items if one is none', changeBullets, '- a\nb', '- a\n- b'],
    ['leaves code and tables', changeBullets, 'a\n```\nb\n```\n| c |\n| - |', '- a\n```\nb\n```\n| c |\n| - |'],
  ])('%s', (_, command, before, after) => {
    const view = editor(before)
    view.dispatch({ selection: EditorSelection.single(0, before.length) })
    command(view)
    expect(view.state.doc.toString()).toBe(after)
  })
})

it('paragraphs that are pasted into a cell keep their links', () => {
  const head = '| a | b |\n| - | - |\n| '
  const html = '<p>One|two</p><p><a href="https://example.org">three</a></p>'
  const clipboard = { 'text/html': html, 'text/plain': 'One|two\nthree' }
  const text = pasted(`${head}x | y |`, head.length, head.length + 1, clipboard)
  expect(text).toBe(`${head}One\\|two<br>[three](https://example.org) | y |`)
})
