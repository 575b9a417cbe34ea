// @vitest-environment jsdom
import { expect, it, onTestFinished } from 'vitest'
import { TestEditor } from '../testing'
import { textAbove, WithheldGuard } from './withheld'

const block = '---\nStatus: Open\n---\n'

function guarded(marked: string, { above = '', isPublic = true } = {}) {
  const asked: string[] = []
  const guard = new WithheldGuard(
    () => isPublic,
    (words) => asked.push(words),
  )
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
