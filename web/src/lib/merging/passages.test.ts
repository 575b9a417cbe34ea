import { readFileSync } from 'node:fs'
import { ChangeSet, Text } from '@codemirror/state'
import { expect, it } from 'vitest'
import { type Anchor, followed } from './words'

const shared = new URL('../../../../services/api/edit/testdata/passages.json', import.meta.url)
const cases = JSON.parse(readFileSync(shared, 'utf8')) as { name: string; text: string; from: number; to: number; changes: [number, number, string][]; stands?: string }[]

it.each(cases)('the words of a suggestion: $name', ({ text, from, to, changes, stands }) => {
  let doc = Text.of([text])
  let anchor: Anchor = { from, to, quote: text.slice(from, to), text: '', exact: true }
  for (const [from, to, insert] of changes) {
    const change = ChangeSet.of({ from, to, insert }, doc.length)
    doc = change.apply(doc)
    anchor = followed(anchor, change)
  }
  const there = !anchor.gone && doc.sliceString(anchor.from, anchor.to) === anchor.quote
  expect(there ? `${doc.sliceString(0, anchor.from)}[${anchor.quote}]${doc.sliceString(anchor.to)}` : undefined).toBe(stands)
})
