import { readFileSync } from 'node:fs'
import { ChangeSet } from '@codemirror/state'
import { expect, it } from 'vitest'
import { textOf } from './text'
import { type Anchor, followed } from './words'

const shared = new URL('../../../../services/note/internal/thread/testdata/follow.json', import.meta.url)
const cases = JSON.parse(readFileSync(shared, 'utf8')) as { name: string; before: string; changes: unknown[][]; after: string }[]

it.each(cases)('follows words as the server does: $name', ({ before, changes, after }) => {
  const [start = '', quote = '', end = ''] = before.split(/[«»]/)
  let text = textOf(start + quote + end)
  let anchor: Anchor = { from: start.length, to: start.length + quote.length, quote, text: quote }
  for (const change of changes.map((one) => ChangeSet.fromJSON(one))) [anchor, text] = [followed(anchor, change), change.apply(text)]
  expect(anchor.gone ? text.toString() : `${text.sliceString(0, anchor.from)}«${anchor.text}»${text.sliceString(anchor.to)}`).toBe(after)
})
