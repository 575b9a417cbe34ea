// @vitest-environment jsdom
import { readFileSync } from 'node:fs'
import { Transaction } from '@codemirror/state'
import { expect, it, onTestFinished } from 'vitest'
import { findBlock } from '@/lib/markdown/frontMatter'
import { withheldIn } from '@/lib/markdown/withheld'
import { textAbove } from '../marks/withheld'
import { TestEditor } from '../testing'
import { WithheldGuard } from './withheld'

const block = '---\nStatus: Open\n---\n'

function guarded(marked: string, { above = '', isPublic = true } = {}) {
  const asked: string[] = []
  const guard = new WithheldGuard({ mayBePublic: () => isPublic, prepare() {}, ask: (words) => asked.push(words) })
  const editor = new TestEditor(
    marked,
    textAbove.of(() => above),
    guard.allows,
  )
  onTestFinished(() => editor.view.destroy())
  return { editor, guard, asked }
}

it.each([
  ['typing above a section', '‸\n----\nPay: 5\n---\nText', '', 'H', 'Pay: 5'],
  ['an empty line in an open section', '----\nPay: 5‸\nfor Ben', '', '↵', 'for Ben'],
  ['an empty line in a section below the properties', 'Pay: 5‸\n---\nText', block, '↵', 'Pay: 5'],
  ['deleting the only colon', '----\nPay:‸ 5\n---\n', '', '⌫', 'Pay 5'],
  ['a second Enter in an open section', '----\nPay: 5\n‸', '', '⏎', ''],
])('asks before %s publishes it', (_, marked, above, keys, words) => {
  const { editor, guard, asked } = guarded(marked, { above })

  expect([editor.type(keys).marked, asked]).toEqual([marked, [words]])

  guard.agree(editor.view)
  expect(editor.marked).toBe(guarded(marked, { above, isPublic: false }).editor.type(keys).marked)
  expect(editor.marked).not.toBe(marked)
})

it.each([
  ['----\nPay: 5‸\n---\nText', '00⌫'],
  ['----\nPay: 5\n---\nText‸', '⏎more'],
  ['«----\nPay: 5\n---\nText»', 'x'],
])('does not ask in %j for %s', (marked, keys) => {
  const { editor, asked } = guarded(marked)
  editor.type(keys)
  expect(asked).toEqual([])
})

it.each([
  ['breaking the fence of a view', { from: 0, to: 1 }],
  ['changing its language', { from: 6, to: 7 }],
  ['opening other code above it', { from: 0, insert: '~~~\n' }],
])('asks before %s publishes its settings', (_, changes) => {
  const { editor, asked } = guarded('```base\nfilters: Client\n```\n\nText‸')
  editor.view.dispatch({ changes, filter: false })
  expect(asked).toEqual(['filters: Client'])
})

it('asks again if a colleague has added withheld words since the person agreed', () => {
  const { editor, guard, asked } = guarded('‸\n----\nPay: 5\n---\n')
  editor.type('H')
  editor.view.dispatch({ changes: { from: 12, insert: '00' }, annotations: Transaction.remote.of(true) })
  expect(guard.agree(editor.view)).toBe(false)
  editor.type('H')
  expect(asked).toEqual(['Pay: 5', 'Pay: 500'])
})

const shapes = JSON.parse(readFileSync('../services/api/frontmatter/testdata/withheld.json', 'utf8'))
  .withheld as string[]

it.each(shapes)('a line that is added by Enter to %j stays withheld, with all the others', (shape) => {
  const front = shape.replaceAll('\r', '')
  const above = findBlock(front).text
  const ends = [...front.slice(above.length).matchAll(/[:：].*/g)].map((line) => line.index + line[0].length)
  for (const end of ends) {
    const rest = `${front.slice(above.length)}\nText`
    const { editor } = guarded(`${rest.slice(0, end)}‸${rest.slice(end)}`, { above, isPublic: false })
    const text = above + editor.type('⏎secret').text
    expect(text.replace('- secret', 'secret')).toBe(`${above}${rest.slice(0, end)}\nsecret${rest.slice(end)}`)
    expect(text.slice(withheldIn(text).at(-1)!.to)).toBe('\nText')
  }
})
