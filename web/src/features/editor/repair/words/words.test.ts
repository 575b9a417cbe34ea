// @vitest-environment jsdom
// The steps of an edit of words, each with its cases. «» is the range, and ‸ the cursor.
import { describe, expect, it } from 'vitest'
import { TestEditor } from '../../testing'
import type { Edit } from '../edit'
import { replaceWords } from './replace'
import { splitWords } from './split'

type Case = [before: string, gesture: Edit['gesture'], insert: string, after: string]

function step(name: string, run: typeof replaceWords, cases: Case[]): void {
  describe(name, () => {
    it.each(cases)('%j, %s %j', (before, gesture, insert, after) => {
      const { view } = new TestEditor(before)
      const { from, to } = view.state.selection.main
      const { changes, cursor } = run(view.state, { from, to, gesture, insert })
      const text = changes.apply(view.state.doc).toString()
      view.destroy()
      expect(`${text.slice(0, cursor)}‸${text.slice(cursor)}`).toBe(after)
    })
  })
}

step('a date stays apart', replaceWords, [['- [ ] a 📅 2031-01-02‸', 'type', 'b', '- [ ] a 📅 2031-01-02 b‸']])
step('marks go with the last of their content', replaceWords, [
  ['a **«b»** c', 'delete', '', 'a ‸ c'],
  ['a **b«c»** d', 'delete', '', 'a **b‸** d'],
  ['«a **b»c**', 'delete', '', '‸**c**'],
])
step('typing over words keeps their format, but not their link', replaceWords, [
  ['a **«b»** c', 'type', 'x', 'a **x‸** c'],
  ['a [«b»](/u) c', 'type', 'x', 'a x‸ c'],
])
step('the halves of a link become one', replaceWords, [['[a](/u)« »[b](/u)', 'delete', '', '[a‸b](/u)']])
step('the rest of the paragraph looks as it did', replaceWords, [['**a «b»**', 'delete', '', '**a** ‸']])
step('pairs end and begin again', splitWords, [
  ['**a‸b**', 'newline', '\n\n', '**a**\n\n‸**b**'],
  ['[a‸b](/u)', 'newline', '\n', '[a](/u)\n‸[b](/u)'],
])
step('no empty pair is left, and no space begins the line', splitWords, [['**a‸** b', 'newline', '\n', '**a**\n‸b']])
