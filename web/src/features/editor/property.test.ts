// @vitest-environment jsdom
// After any gesture on any note, the visible text is the old one with that gesture. The reader's parser
// is the judge. Each letter of a note is another one, so that it can be found again.
import { forceParsing } from '@codemirror/language'
import type { StateCommand } from '@codemirror/state'
import * as fc from 'fast-check'
import type { Token } from 'markdown-it'
import { expect, it } from 'vitest'
import { markdown } from '@/lib/markdown/render'
import { notesWith } from '@/testing/notes'
import { size } from '@/testing/size'
import { changeBullets, changeHeading, changeNumbers, changeTasks, tick } from './format/lines'
import { toggleLink } from './format/link'
import { toggleFormat } from './format/toggle'
import { moveItemIn, moveItemOut } from './lists/indent'
import { formats } from './marks/pieces'
import { moveBlockDown, moveBlockUp } from './move/commands'
import * as tables from './table/commands'
import { sortAscending } from './table/sort'
import { TestEditor } from './testing'

const note = notesWith()

const isLetter = /[\u0100-\u0200]/

interface Character {
  sign: string
  formats: string
  /** The kind of block, without the depth of a list. */
  block: string
}

/** The characters on the page, without spaces. A picture is one. */
function read(source: string): Character[] {
  const found: Character[] = []
  const blocks: string[] = []
  const formats: string[] = []
  function add(text: string, format?: string, block?: string): void {
    const kind = [...new Set([...blocks, block ?? ''])].filter((name) =>
      /^(?:h\d|li|blockquote|t[dh]|summary|pre)$/.test(name),
    )
    const own = [...new Set([...formats, format ?? ''])].filter(Boolean).sort().join()
    for (const sign of text.replace(/\s/g, '')) found.push({ sign, formats: own, block: kind.sort().join() })
  }
  function visit(token: Token, open: string[]): void {
    if (token.tag === 'details') return
    if (token.nesting > 0) open.push(token.tag + (token.attrGet('href') ?? ''))
    else if (token.nesting < 0) open.pop()
    else if (token.type === 'image') add('▣')
    else if (token.children) token.children.forEach((child) => visit(child, formats))
    else if (token.type === 'code_inline') add(token.content, 'code')
    else add(token.content, undefined, token.tag === 'code' ? 'pre' : undefined)
  }
  for (const token of markdown.parse(source, {})) visit(token, blocks)
  return found
}

const textOf = (characters: Character[]) => characters.map(({ sign }) => sign).join('')

/** The characters that Write shows. */
function shown({ view }: TestEditor): string {
  forceParsing(view, view.state.doc.length, 10_000) // a busy machine would do it later
  const page = view.contentDOM.cloneNode(true) as Element
  page.querySelectorAll('.nw-code-tools, .nw-item-mark').forEach((element) => element.remove())
  page.querySelectorAll('.nw-picture').forEach((picture) => picture.replaceWith('▣'))
  return page.textContent.replace(/\s/g, '')
}

const punctuation = fc.constantFrom(...'!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~', ...'*_`\\')
/** Signs that complete no shortcut: alone, or inside a word. */
const typed = fc
  .tuple(fc.constantFrom('%', 'A%', 'A%B%C', 'A%%B%%C'), punctuation)
  .map(([keys, sign]) => keys.replaceAll('%', () => sign))
const plainText = fc
  .array(fc.oneof(punctuation, fc.constantFrom('A', ' ', '**A**', '[A](/u)', '&lt;', '$A$', '- ', '1. ')), {
    maxLength: 4,
  })
  .map((parts) => parts.join(''))

const commands: Record<string, StateCommand> = {
  ...Object.fromEntries(Object.entries(formats).map(([name, format]) => [name, toggleFormat(format)])),
  changeBullets,
  changeHeading,
  changeNumbers,
  changeTasks,
  tick,
  toggleLink,
  moveItemIn,
  moveItemOut,
}

/** A place before or behind a letter. */
const place = fc.record({ letter: fc.nat(), behind: fc.boolean() })
const gesture = fc.record({
  action: fc.oneof(
    fc.record({ keys: fc.constantFrom('A', ' ', 'A B', '.', '⏎', '⏎A', '↵', '⌫', '⌦', 'ⓧ', 'ⓧⓥ', 'ⓒⓥ') }),
    fc.record({ keys: typed }),
    fc.record({ text: plainText, userEvent: fc.constantFrom('input.replace', 'input.paste.text') }),
    fc.record({ command: fc.constantFrom(...Object.keys(commands)) }),
  ),
  anchor: place,
  head: fc.option(place, { freq: 3 }),
  target: place,
})
type Gesture = typeof gesture extends fc.Arbitrary<infer Value> ? Value : never

/** Whether keys could complete a shortcut with a sign that is there. */
const mayComplete = (text: string, keys: string) => /[*_~=`$]$/.test(keys) && text.includes(keys.at(-1)!)

function check(editor: TestEditor, { action, anchor, head, target }: Gesture): void {
  const keys = 'keys' in action ? action.keys : ''
  const source = editor.text
  const before = read(source)
  const letters = before.filter(({ sign }) => isLetter.test(sign)).map(({ sign }) => sign)
  if (!letters.length || new Set(letters).size < letters.length) return
  const locate = ({ letter, behind }: Gesture['anchor']) => {
    const sign = letters[letter % letters.length]!
    return { sign, at: source.indexOf(sign) + Number(behind), index: textOf(before).indexOf(sign) + Number(behind) }
  }
  const [from, to] = [locate(anchor), locate(head ?? anchor)].sort((a, b) => a.at - b.at) as [
    ReturnType<typeof locate>,
    ReturnType<typeof locate>,
  ]
  const isCursor = from.index === to.index
  editor.select(from.at, isCursor ? from.at : to.at)
  const old = textOf(before)
  const selected = old.slice(from.index, to.index)
  const without = (start: number, end: number, insert = '') => old.slice(0, start) + insert + old.slice(end)
  const neighbours = [from.index - 1, from.index, to.index - 1, to.index].map((index) => before[index])
  const touchesTable = neighbours.some((character) => /t[dh]/.test(character?.block ?? ''))
  let story = `${JSON.stringify(action)} in ${JSON.stringify(editor.marked)}`
  let expected = [without(from.index, to.index, ('text' in action ? action.text : keys).replace(/[^!-~]/g, ''))]

  if ('command' in action) {
    if (action.command === 'toggleLink' && isCursor) return // a link without words shows its address
    commands[action.command]!(editor.view)
    expected = [old]
  } else if ('text' in action) {
    editor.view.dispatch(editor.view.state.replaceSelection(action.text), { userEvent: action.userEvent })
  } else if (keys.endsWith('ⓥ')) {
    const drop = locate(target)
    const isCut = keys.startsWith('ⓧ')
    // A table is copied with its headings, and code and cells take pasted Markdown as text.
    const isLiteral =
      /pre|t[dh]|summary/.test(before[old.indexOf(drop.sign)]!.block) ||
      before[old.indexOf(drop.sign)]!.formats.includes('code')
    if (isCursor || isLiteral || selected.includes(drop.sign) || touchesTable) return
    editor.type(keys[0]!)
    editor.select(editor.text.indexOf(drop.sign) + Number(target.behind))
    story += `, pasted in ${JSON.stringify(editor.marked)}`
    editor.type('ⓥ')
    const rest = isCut ? without(from.index, to.index) : old
    const at = rest.indexOf(drop.sign) + Number(target.behind)
    expected = [rest.slice(0, at) + selected + rest.slice(at)]
  } else {
    if (/[⏎↵]/.test(keys) && touchesTable) return // there, Enter moves between cells
    if (mayComplete(old, keys)) return
    editor.type(keys)
  }
  // Beside its letter, a key deletes that letter. On the other side may be a space, a wall or a line break.
  if (isCursor && keys === '⌫')
    expected = [without(Math.max(0, from.index - 1), from.index), ...(source[from.at - 1] === from.sign ? [] : [old])]
  if (isCursor && keys === '⌦')
    expected = [without(from.index, from.index + 1), ...(source[from.at] === from.sign ? [] : [old])]
  // Enter in the title of a fold goes into the fold.
  if (/[⏎↵]/.test(keys) && before[old.indexOf(from.sign)]!.block.includes('summary')) return

  story += ` gave ${JSON.stringify(editor.text)}`
  const after = read(editor.text)
  expect(expected, story).toContain(textOf(after))
  expect(shown(editor), `what Write shows: ${story}`).toBe(textOf(after))
  if ('command' in action) return

  const lineOf = (at: number) => source.slice(source.lastIndexOf('\n', at - 1) + 1).split('\n')[0]!
  const joins = isCursor ? /[⌫⌦]/.test(keys) : source.slice(from.at, to.at).includes('\n')
  const nextLine =
    keys === '⌦' && isCursor
      ? lineOf(source.indexOf('\n', to.at) + (/^[^\n]*\n\n/.test(source.slice(to.at)) ? 2 : 1))
      : ''
  const joined = joins ? lineOf(to.at) + nextLine : ''
  for (const { sign, formats, block } of before) {
    if (!isLetter.test(sign) || selected.includes(sign)) continue
    const now = after.find((character) => character.sign === sign)
    if (!now) continue
    expect(now.formats, `the format of ${sign}: ${story}`).toBe(formats)
    if (joined.includes(sign)) continue
    // The further lines of an item leave the list when its marker goes.
    const isFurtherLine =
      joins && source.indexOf(sign) >= to.at && /^ +(?! |- |\d+\. )/.test(lineOf(source.indexOf(sign)))
    const kind = (block: string) => (isFurtherLine ? block.replace(/li,?/, '') : block)
    expect(kind(now.block), `the block of ${sign}: ${story}`).toBe(kind(block))
  }
}

it('a gesture changes the visible text as it says, and nothing else', { timeout: 600_000 }, () => {
  const property = fc.property(note, fc.array(gesture, { minLength: 1, maxLength: 3 }), (text, gestures) => {
    const editor = new TestEditor(text)
    try {
      for (const each of gestures) check(editor, each)
    } finally {
      editor.view.destroy()
    }
  })
  fc.assert(property, { numRuns: size(200, 1200), seed: 1 })
})

/** The lines and cells that Write draws, with their classes. */
function drawn({ view }: TestEditor): string[] {
  forceParsing(view, view.state.doc.length, 10_000)
  const parts = [...view.contentDOM.querySelectorAll('.cm-line, .nw-cell')]
  return parts.map(({ classList, textContent }) => `${[...classList].sort().join(' ')}: ${textContent}`)
}

it('after any command, and a word, Write shows what it would show after a reload', { timeout: 600_000 }, () => {
  const { addRow, addColumn, removeRow, removeColumn, moveRowDown, moveColumnRight, nextCell } = tables
  const ofTables = { addRow, addColumn, removeRow, removeColumn, moveRowDown, moveColumnRight, nextCell, sortAscending }
  const all: Record<string, StateCommand> = { ...commands, ...ofTables, moveBlockUp, moveBlockDown }
  const steps = fc.array(fc.constantFrom(...Object.keys(all)), { minLength: 1, maxLength: 3 })
  const texts = fc.oneof(note, fc.constant('| Ā | ā |\n| - | - |\n| Ă | ă |\n| Ą | ą |\n\nĆ'))
  const property = fc.property(texts, fc.nat(), steps, (text, letter, names) => {
    const editor = new TestEditor(text)
    const places = [...text.matchAll(new RegExp(isLetter, 'g'))]
    editor.select((places[letter % places.length]?.index ?? -1) + 1)
    for (const name of names) {
      all[name]!(editor.view)
      editor.type('Cost')
    }
    const shownNow = drawn(editor)
    const reloaded = new TestEditor(editor.marked)
    const afterReload = drawn(reloaded)
    editor.view.destroy()
    reloaded.view.destroy()
    expect(shownNow, editor.marked).toEqual(afterReload)
  })
  fc.assert(property, { numRuns: size(150, 1000), seed: 1 })
})
