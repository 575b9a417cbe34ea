// @vitest-environment jsdom
import { EditorState, type StateCommand, type Transaction } from '@codemirror/state'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { renderMarkdown } from '@/lib/markdown/render'
import { noteLanguage } from '@/lib/markdown/syntax'
import { followed } from '@/lib/merging/words'
import { size } from '@/testing/size'
import { onBusy } from '../collaboration/busy'
import { otherCursors, placeCursor } from '../collaboration/cursors'
import { type Block, blockAt, movableAt, wholeTree } from './block'
import { deleteBlock, duplicateBlock, moveBlock, moveBlockDown, moveBlockUp, moveSection } from './commands'
import { convertBlock, type Kind } from './convert'
import { grab, grabbed, grabbing } from './grab'

/** An editor whose cursor is at the ‸. */
function open(text: string) {
  const refused: string[] = []
  const extensions = [noteLanguage, otherCursors, grabbing, onBusy.of((name) => refused.push(name))]
  const editor = {
    state: EditorState.create({ doc: text.replace('‸', ''), selection: { anchor: text.indexOf('‸') }, extensions }),
    last: undefined as Transaction | undefined,
    refused,
    dispatch(tr: Transaction) {
      editor.state = tr.state
      editor.last = tr
    },
    block: () => movableAt(editor.state, editor.state.selection.main.head)!,
    text: () => editor.state.update(editor.state.replaceSelection('‸'), { filter: false }).state.doc.toString(),
  }
  return editor
}

function after(text: string, command: StateCommand): string {
  const editor = open(text)
  command(editor)
  return editor.text()
}

const fold = (inside: string) => `<details>\n<summary>F</summary>\n\n${inside}\n\n</details>`

describe('Alt and an arrow key', () => {
  it.each([
    ['a paragraph', 'One\n\nT‸wo\n\nThree', 'T‸wo\n\nOne\n\nThree'],
    ['an item with its sub-items', '- a\n  - a1\n- b‸\n  - b1\n- c', '- b‸\n  - b1\n- a\n  - a1\n- c'],
    ['a sub-item', '- a\n  - x\n  - y‸\n- b', '- a\n  - y‸\n  - x\n- b'],
    ['a numbered item', '3. a\n4. b‸\n5. c', '3. b‸\n4. a\n5. c'],
    ['a section', '## A\n\na\n\n### A1\n\n## B‸\n\nb\n\n## C', '## B‸\n\nb\n\n## A\n\na\n\n### A1\n\n## C'],
    ['a paragraph past a whole list', '- a\n- b\n\nText‸', 'Text‸\n\n- a\n- b'],
    ['code', 'Text\n\n```\na‸\n\nb\n```', '```\na‸\n\nb\n```\n\nText'],
    ['a paragraph past a whole fold', `${fold('in')}\n\nText‸`, `Text‸\n\n${fold('in')}`],
    ['a quote', 'Text\n\n> - a‸\n> - b', '> - a‸\n> - b\n\nText'],
  ])('move %s up and down again', (_, lower, upper) => {
    expect(after(lower, moveBlockUp)).toBe(upper)
    expect(after(upper, moveBlockDown)).toBe(lower)
  })

  it.each([
    ['1. a\n   - x‸\n     - x1\n2. b', '1. x‸\n   - x1\n2. a\n3. b'],
    ['- a\n\nText\n\n- b‸\n- c', '- a\n- b‸\n\nText\n\n- c'],
    ['Above\n## B‸\nb', '## B‸\nb\n\nAbove'],
    [fold('a‸\n\nb'), `a‸\n\n${fold('b')}`],
    ['First‸\n\nb', 'First‸\n\nb'],
    ['a\n\n```\nno end‸', 'a\n\n```\nno end‸'],
  ])('move %j up', (before, wanted) => expect(after(before, moveBlockUp)).toBe(wanted))
})

describe('the menu of a block', () => {
  const applied = (text: string, action: (editor: ReturnType<typeof open>, block: Block) => void) => {
    const editor = open(text)
    action(editor, editor.block())
    return editor.state.doc.toString()
  }

  it.each([
    ['1. a‸\n   - x\n2. b', '1. a\n   - x\n2. a\n   - x\n3. b', '1. b'],
    ['a\n\n## B‸\nb\n## C', 'a\n\n## B\nb\n\n## B\nb\n\n## C', 'a\n\n## C'],
    ['only‸', 'only\n\nonly', ''],
  ])('duplicates and deletes in %j', (text, doubled, left) => {
    expect(applied(text, duplicateBlock)).toBe(doubled)
    expect(applied(text, deleteBlock)).toBe(left)
  })

  it.each<[string, Kind, string]>([
    ['a‸\nb', 'numbers', '1. a\n2. b'],
    ['## A‸\ntext', 'task', '- [ ] A\n\ntext'],
    ['A‸\n===', 'subheading', '### A'],
    ['- a\n- [x] b‸\n  - c\n- d', 'heading', '- a\n\n## b\n- c\n\n- d'],
    ['- a\n  - b‸\n    - c', 'numbers', '- a\n  1. b\n     - c'],
    ['> a‸\n> b', 'text', 'a\nb'],
  ])('turns %j into %s', (text, kind, wanted) => {
    expect(applied(text, (editor, block) => convertBlock(editor, block, kind))).toBe(wanted)
  })
})

it('moves a section from the outline, also to the end', () => {
  const editor = open('‸## A\n\na\n\n## B\n\n- b')
  moveSection(editor, 0)
  expect(editor.state.doc.toString()).toBe('## B\n\n- b\n\n## A\n\na')
  moveSection(editor, 4, 0)
  expect(editor.state.doc.toString()).toBe('## A\n\na\n\n## B\n\n- b')
})

it('refuses a move with the name of the colleague who types in that block', () => {
  const editor = open('One\n\nTwo‸\n\nThree')
  const benAt = (head: number) => placeCursor.of({ person: 'b', name: 'Ben', named: true, anchor: head, head })
  editor.dispatch(editor.state.update({ effects: benAt(6) }))
  moveBlockUp(editor)
  expect([editor.text(), editor.refused]).toEqual(['One\n\nTwo‸\n\nThree', ['Ben']])
  editor.dispatch(editor.state.update({ effects: benAt(12) }))
  moveBlockUp(editor)
  expect(editor.text()).toBe('Two‸\n\nOne\n\nThree')
})

it('holds a block with what others add to it, and lets go of one that they delete', () => {
  const editor = open('One\n\nTwo‸\n\nThree')
  editor.dispatch(editor.state.update({ effects: grab.of(editor.block()) }))
  editor.dispatch(
    editor.state.update({
      changes: [
        { from: 0, insert: 'Zero\n\n' },
        { from: 8, insert: '\nmore' },
      ],
    }),
  )
  const { from, to } = grabbed(editor.state)!
  expect(editor.state.sliceDoc(from, to)).toBe('Two\nmore')
  editor.dispatch(editor.state.update({ changes: { from, to: to + 2 } }))
  expect(grabbed(editor.state)).toBeUndefined()
})

it('takes a comment along, also if its words occur twice', () => {
  const editor = open('- a\n  - tea and tea‸\n    - tea')
  const from = editor.state.doc.toString().indexOf('tea\n')
  moveBlockUp(editor)
  const anchor = followed({ from, to: from + 3, quote: 'tea', text: 'tea' }, editor.last!.changes)
  expect(editor.state.sliceDoc(0, anchor.to)).toBe('- tea and tea')
})

it('keeps the words and the kind of every block, wherever one is dropped', () => {
  const kinds = ['W', 'W\nW', '## W', '### W\nW', '- W\n- W\n  - W\n    - W', '1. W\n2. W\n   - [ ] W', '> W', '---']
  kinds.push('```\nW\n\nW\n```', '| W |\n| - |\n| W |', fold('W'))
  const kindsOf = (text: string) => {
    const page = renderMarkdown(text)
    const around = 'li, h2, h3, blockquote, pre, table'
    const kindOf = (word: string) => [...page.querySelectorAll(around)].find((one) => one.textContent.includes(word))
    const words = (text.match(/w\d+w/g) ?? []).sort().map((word) => `${word} ${kindOf(word)?.tagName}`)
    return [...words, page.querySelectorAll('hr').length, page.querySelectorAll('details > summary').length]
  }
  const parts = fc.array(fc.constantFrom(...kinds), { minLength: 2, maxLength: 5 })
  const property = fc.property(parts, fc.nat(), fc.nat(), fc.boolean(), (chosen, from, to, after) => {
    let count = 0
    const text = chosen.join('\n\n').replaceAll('W', () => `w${count++}w`)
    const editor = open(`‸${text}`)
    const moved = movableAt(editor.state, from % text.length)
    const block = blockAt(editor.state, to % text.length, wholeTree(editor.state))
    if (moved && block) moveBlock(editor, moved, { block, after })
    expect(kindsOf(editor.state.doc.toString())).toEqual(kindsOf(text))
  })
  fc.assert(property, { numRuns: size(60, 1_000), seed: 1 })
}, 300_000)
