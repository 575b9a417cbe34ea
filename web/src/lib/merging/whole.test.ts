import { ChangeSet, Text } from '@codemirror/state'
import { describe, expect, it } from 'vitest'
import { wholeCharacters } from './whole'

const text = Text.of(['a😀b😂', 'c'])

describe('a change that cuts characters', () => {
  it.each([
    ['the second half of an emoji', [{ from: 2, to: 3, insert: '\ude01' }], [1, [2, '😁'], 5]],
    ['the first half', [{ from: 1, to: 2, insert: '\ud83e' }], [1, [2, '\ud83e\ude00'], 5]],
    ['two emoji', [{ from: 2, to: 3, insert: '\ude01' }, { from: 5, to: 6, insert: '\ude03' }], [1, [2, '😁'], 1, [2, '😃'], 2]],
    ['from one emoji into another', [{ from: 2, to: 5, insert: '' }], [1, [5, '😂'], 2]],
    ['half a character alone', [{ from: 0, insert: '\ud83d' }], [[0, '\ufffd'], 8]],
  ])('is made whole: %s', (_, specs, want) => {
    const change = ChangeSet.of(specs, text.length)
    const whole = wholeCharacters(change, text)
    expect(whole.toJSON()).toEqual(want)
    expect(whole.newLength).toBe(change.newLength)
  })

  it('is left as it is when it cuts none', () => {
    const change = ChangeSet.of([{ from: 1, to: 3, insert: '😁\n' }, { from: 4, insert: 'x' }], text.length)
    expect(wholeCharacters(change, text)).toBe(change)
  })
})
