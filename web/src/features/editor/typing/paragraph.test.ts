// @vitest-environment jsdom
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { changeBullets, setHeading } from '../format/lines'
import { sortAscending } from '../table/sort'
import { TestEditor } from '../testing'

// An arrow key behind an edit measures the text, which jsdom cannot.
Range.prototype.getClientRects = () => [] as unknown as DOMRectList

function editor(marked: string): TestEditor {
  const editor = new TestEditor(marked)
  onTestFinished(() => editor.view.destroy())
  return editor
}

function table(subject: string, rows: [before: string, keys: string, after: string][]): void {
  describe(subject, () => {
    it.each(rows)('%j %s', (before, keys, after) => expect(editor(before).type(keys).marked).toBe(after))
  })
}

table('Enter begins a paragraph, and Shift Enter a line', [
  ['‸', 'a⏎b↵c⏎d', 'a\n\nb\nc\n\nd‸'],
  ['a‸\n\nb', '⏎x', 'a\n\nx‸\n\nb'],
  ['a‸\n\nb', '↵x', 'a\nx‸\n\nb'],
  ['a\n\n‸b', '⏎←x', 'a\n\nx‸\n\nb'],
  ['‸a', '⏎←x', 'x‸\n\na'],
  ['a\n‸b', '⏎', 'a\n\n‸b'],
  ['**a‸b**', '⏎', '**a**\n\n‸**b**'],
  ['**a ‸b** c', '⏎x', '**a** \n\n**x‸b** c'],
  ['a«\n\n»b', 'x', 'ax‸b'],
  ['«a\n\n»b', 'x', 'x‸\n\nb'],
  ['‸', 'price $$⏎b', 'price $$\n\nb‸'],
  ['‸', 'Home | About⏎a-|-b⏎c', 'Home | About\n\na-|-b\n\nc‸'],
  ['a«b»c', '⏎', 'a\n\n‸c'],
  ['a‸', '⏎⏎', 'a\n\n\n‸'],
  ['a‸b', '⏎Ⓩ', 'a‸b'],
])

table('other blocks keep one line break', [
  ['‸', '| a | b⏎| 1 | 2', '| a | b\n| 1 | 2‸'],
  ['> a‸', '⏎b', '> a\n> b‸'],
  ['[^1]: a‸', '⏎b', '[^1]: a\nb‸'],
  ['<details>\n\na‸\n\n</details>', '⏎b', '<details>\n\na\nb‸\n\n</details>'],
  ['‸', '| a | b |⏎|-|-|', '| a | b |\n|-|-|‸'],
  ['1. a\n   ![](/files/1)‸', '⏎b', '1. a\n   ![](/files/1)\n2. b‸'],
  ['1. a\n   ![](/files/1)\n   ‸', '⏎b', '1. a\n   ![](/files/1)\n2. b‸'],
  ['1. a\n   ![](/files/1)\n   ‸\n2. c', '⏎b', '1. a\n   ![](/files/1)\n2. b‸\n3. c'],
  ['- a\n  - [ ] b\n    ![](/files/1)\n    ‸', '⏎c', '- a\n  - [ ] b\n    ![](/files/1)\n  - [ ] c‸'],
  ['> 1. a‸', '↵⏎b', '> 1. a\n> 2. b‸'],
])

table('one press joins two paragraphs, or deletes an empty one', [
  ['a\n\n‸b', '⌫', 'a‸b'],
  ['a‸\n\nb', '⌦', 'a‸b'],
  ['a‸\n\nb', '⏎⌫', 'a‸\n\nb'],
  ['a\n\n‸b', '⏎⌫', 'a\n\n‸b'],
  ['‸a', '⏎⌫', '‸a'],
  ['a‸', '⏎⌫', 'a‸'],
  ['a\n\n\n‸b', '⌫', 'a\n\n‸b'],
  ['a\n‸b', '⌫', 'a‸b'],
  ['- Milk\n- ‸Eggs\n  - brown', '⌫', '- Milk\n\n‸Eggs\n  - brown'],
  ['- Milk\n- ‸Eggs', '⌫', '- Milk\n\n‸Eggs'],
])

table('the arrows pass a gap, unless only it has room for a paragraph', [
  ['a‸\n\nb', '→', 'a\n\n‸b'],
  ['a\n\n‸b', '←', 'a‸\n\nb'],
  ['a‸\n\n- b', '⇢', 'a«\n\n- »b'],
  ['a‸\n\n\nb', '→', 'a\n\n‸\nb'],
  ['```\na‸\n```\n\n```\nb\n```', '→x', '```\na\n```\nx‸\n```\nb\n```'],
])

table('a typed address becomes a link', [
  ['‸', 'www.a.org, b', '[www.a.org](https://www.a.org), b‸'],
  ['‸', 'www.a.orh ⌫⌫g ', '[www.a.org](https://www.a.org) ‸'],
  ['‸', 'See https://a.org/b_c_ now', 'See <https://a.org/b_c_> now‸'],
  ['‸', 'https://a.org/{b d', '<https://a.org/{b> d‸'],
  ['‸', 'https://a.org/b_(c), d', 'https://a.org/b_(c), d‸'],
  ['‸', '(https://a.org/b_). ', '(<https://a.org/b_>). ‸'],
  ['‸', 'www.a.org/b⏎', '[www.a.org/b](https://www.a.org/b)\n\n‸'],
  ['‸\n\nb', 'www.a.org→', '[www.a.org](https://www.a.org)\n\n‸b'],
  ['‸', '"www.a.org" ', '"[www.a.org](https://www.a.org)" ‸'],
  ['‸', 'Ⓑwww.a.org b', '**[www.a.org](https://www.a.org) b‸**'],
  ['‸', 'a.www.a.org ', 'a.www.a.org ‸'],
  ['`‸x`', '→ www.a.org ', '`x www.a.org ‸`'],
])

it('a typed address becomes a link when the editor loses the focus', () => {
  const one = editor('‸').type('www.a.org')
  vi.spyOn(document, 'hasFocus').mockReturnValueOnce(true)
  one.view.contentDOM.blur()
  expect(one.text).toBe('[www.a.org](https://www.a.org)')
})

it('pasting a picture into a further line of a step leaves it in the list', () => {
  expect(editor('1. a‸').type('↵').paste('![](/files/1)').type('⏎b').text).toBe('1. a\n   ![](/files/1)\n2. b')
})

it('an item that becomes text leaves its list, and a key makes a heading', () => {
  const one = editor('- Milk\n- Eggs‸')
  changeBullets(one.view)
  expect(one.marked).toBe('- Milk\n\nEggs‸')
  setHeading(2)(one.view)
  expect(one.marked).toBe('- Milk\n\n## Eggs‸')
})

it('draws one empty line between blocks as a gap, and none in code', () => {
  const lines = editor('‸a\n\nb\n\n\n\nc\n\n```\n\n```').view.contentDOM.querySelectorAll('.cm-line')
  expect([...lines].flatMap((line, index) => (line.matches('.nw-gap') ? [index] : []))).toEqual([1, 3, 5, 7])
})

it('paragraphs become the items of one list, and paragraphs again', () => {
  const one = editor('«a\n\nb»')
  changeBullets(one.view)
  expect(one.text).toBe('- a\n- b')
  changeBullets(one.view)
  expect(one.text).toBe('a\n\nb')
})

it('typing goes on in its cell after sorting', () => {
  const one = editor('| n |\n| - |\n| pear |\n| fig‸ |')
  sortAscending(one.view)
  expect(one.type('s').text).toBe('| n |\n| - |\n| figs |\n| pear |')
})
