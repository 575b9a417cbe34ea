// @vitest-environment jsdom
import { forceParsing } from '@codemirror/language'
import { EditorView } from '@codemirror/view'
import { afterEach, expect, it, vi } from 'vitest'
import { createEditor, showMarkdown } from '../editor'

const views: EditorView[] = []

/** An editor with the cursor at the ‸; without one, nobody is writing. */
function editor(text: string, typed = vi.fn()) {
  const view = createEditor(document.body, { text: text.replace('‸', ''), label: '', describedBy: '', placeholder: '', nonce: '', typed, moved: () => undefined })
  forceParsing(view, view.state.doc.length, 10_000) // a busy machine would do it later
  views.push(view)
  if (text.includes('‸')) {
    view.focus()
    view.dispatch({ selection: { anchor: text.indexOf('‸') } })
  }
  return view
}

/** The lines as they are shown, without buttons. */
const seen = (view: EditorView) =>
  [...view.dom.querySelectorAll('.cm-line')]
    .map((line) => {
      const copy = line.cloneNode(true) as Element
      copy.querySelector('.nw-code-tools')?.remove()
      return copy.textContent
    })
    .join('\n')

afterEach(() => {
  for (const view of views.splice(0)) view.destroy()
})

it.each([
  ['a **b** *c* ~~d~~ `e`', 'a b c d e'],
  ['a **b‸** *c*', 'a b c'],
  ['a **b**‸ *c*', 'a b c'],
  ['‸a **b**', 'a b'],
  ['## a ##', 'a '],
  ['## a‸', 'a'],
  ['a\n===', 'a\n'],
  ['> a\n>> b', 'a\nb'],
  ['- a\n  - b\n1. c', '•a\n•b\n1. c'],
  ['-‸ a', '•a'],
  ['- [ ] a\n- [x] b', 'a\nb'],
  ['- [‸ ] a\n- [x] b', 'a\nb'],
  ['[a](https://x.example) <https://y.example>', 'a https://y.example'],
  ['[a‸](https://x.example)', 'a'],
  ['[](https://x.example/menu) [ ](<https://y.example>) []()', 'https://x.example/menu https://y.example []()'],
  ['[a][1]\n\n[1]: https://x.example', 'a\n\n[1]: https://x.example'],
  ['![](/elsewhere)', ''],
  ['a\u202eb', 'a•b'],
  ['[a](https://‸x.example)', 'a'],
  ['a ![b](/files/01a2a51f-51a3-7396-bec8-ec9676333896#8x6)', 'a b'],
  ['\\*a\\*', '*a*'],
  ['---', ''],
  ['a\n\n---‸', 'a\n\n'],
  ['a[^x] b[^y][^x] \\[^x] `[^x]`\n\n[^y]: c d\n[^x]: e\n[^z]: f', 'a1 b21 [^x] [^x]\n\n2.c d\n1.e\n[^z]: f'],
  ['a[^x‸]\n\n[^x]: b', 'a1\n\n1.b'],
  ['a\n$$\nx\n$$\nb $$c\nd$$ e', 'a\nx\nb c\nd e'],
  ['```js\n*a*\n```', '\n*a*\n'],
  ['```js‸\n*a*\n```', '\n*a*\n'],
  ['- ```\n    a\n  ```', '•\n  a\n'],
  ['a $b‸$ <https://x.example>', 'a $b$ https://x.example'],
])('hides the marks of %j, and opens only a formula at the cursor', (text, want) => {
  const view = editor(text)
  expect(seen(view)).toBe(want)
  expect(view.state.doc.toString()).toBe(text.replace('‸', ''))
})

it.each(['##', '<details>', '</details>'])('draws a sign for %j, which has no words', (text) => {
  expect(editor(text).dom.querySelector('.nw-hint, .nw-fold-edge')).not.toBeNull()
})

it('draws only the near part of a very long line that begins with a mark', () => {
  const view = editor(`**a** ${'word '.repeat(40_000)}`)
  view.dispatch({ selection: { anchor: view.state.doc.length }, scrollIntoView: true })
  expect(seen(view).length).toBeLessThan(50_000)
})

it('gives the distant part of a very long line its height, also if it begins in a hidden address', () => {
  const view = editor(`[a](/${'b'.repeat(300)}) `.repeat(300))
  const gap = view.dom.querySelector<HTMLElement>('.cm-line div[style]')
  expect(parseFloat(gap?.style.height ?? '')).toBeGreaterThan(1000)
})

it('gives a long line its direction, so that the browser does not search for it', () => {
  const directionOf = (text: string) => editor(text).dom.querySelector<HTMLElement>('.cm-line')!.dir
  expect(['1 שם', '1 שם '.repeat(400), '1 '.repeat(600)].map(directionOf)).toEqual(['auto', 'rtl', 'ltr'])
  for (const start of ['[^a]: ', '&quot;', '\u200fAPI ']) expect(directionOf(start + 'שם '.repeat(400))).toBe('rtl')
})

it('shows the text as it is stored if the person wants that', () => {
  const view = editor('# a **b**')
  showMarkdown(view, true)
  expect(seen(view)).toBe('# a **b**')
  showMarkdown(view, false)
  expect(seen(view)).toBe('a b')
})

it('ticks a task by a click on its box, and leaves the cursor alone', () => {
  const typed = vi.fn()
  const view = editor('a‸\n- [ ] b\n  1. [X] c', typed)
  const boxes = () => [...view.dom.querySelectorAll<HTMLElement>('[role=checkbox]')]
  boxes()[0]!.click()
  boxes()[1]!.click()
  expect(view.state.doc.toString()).toBe('a\n- [x] b\n  1. [ ] c')
  expect(boxes().map((box) => box.ariaChecked)).toEqual(['true', 'false'])
  expect(view.state.selection.main.head).toBe(1)
  expect(typed).toHaveBeenCalledTimes(2)
})

it('chooses the language of code, and copies it', async () => {
  const copied = vi.fn(() => Promise.resolve())
  vi.stubGlobal('navigator', Object.assign(Object.create(navigator) as Navigator, { clipboard: { writeText: copied } }))
  const view = editor('a\n\n> ```\n> let a\n> ```')
  const choice = view.dom.querySelector('select')!
  choice.value = 'typescript'
  choice.dispatchEvent(new Event('change'))
  expect(view.state.doc.toString()).toBe('a\n\n> ```typescript\n> let a\n> ```')
  view.dom.querySelector<HTMLElement>('.copy')!.click()
  await vi.waitFor(() => expect(copied).toHaveBeenCalledWith('let a'))
  vi.unstubAllGlobals()
})
