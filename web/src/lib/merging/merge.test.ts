import { describe, expect, it } from 'vitest'
import { changes, diff, words, type Change } from './diff'
import { mergeTags, mergeTitle } from './merge'

function apply(text: string, edits: Change[]): string {
  return edits.toReversed().reduce((t, c) => t.slice(0, c.from) + c.insert + t.slice(c.to), text)
}

/** A random generator with a seed, to repeat a failing case. */
function randomOf(seed: number) {
  let state = seed
  const next = (below: number) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0
    return state % below
  }
  const line = () => Array.from({ length: next(4) }, () => ['a', 'b', 'ca', 'd e', 'ü'][next(5)]).join(' ')
  const text = () => Array.from({ length: next(7) }, line).join('\n')
  const edited = (from: string) => {
    const lines = from.split('\n')
    for (let i = 0; i <= next(3); i++) lines.splice(next(lines.length + 1), next(2), ...(next(2) ? [line()] : []))
    return lines.join('\n')
  }
  return { text, edited }
}

describe('diff', () => {
  it('finds the shortest way', () => {
    expect(diff([...'abcabba'], [...'cbabac']).reduce((n, h) => n + h.aTo - h.aFrom + h.bTo - h.bFrom, 0)).toBe(5)
  })

  it('gives up on texts that have nothing in common, quickly', () => {
    const a = Array.from({ length: 20_000 }, (_, i) => `a${i}`)
    const b = Array.from({ length: 20_000 }, (_, i) => `b${i}`)
    expect(diff(a, b)).toEqual([{ aFrom: 0, aTo: 20_000, bFrom: 0, bTo: 20_000 }])
  })

  it('cuts at words of any script', () => {
    expect(words('Größe, 你好 x2!')).toEqual(['Größe', ',', ' ', '你好', ' ', 'x2', '!'])
  })
})

describe('changes', () => {
  it.each([
    ['', 'a'],
    ['a', ''],
    ['a\nb', 'a'],
    ['a', 'a\nb'],
    ['a\nb\nc', 'b\nc'],
    ['b\nc', 'a\nb\nc'],
    ['one two three', 'one 2 three'],
    ['a\n', 'a'],
    ['\n\n', '\n'],
    ['x\ny\nz', 'x\nz'],
  ])('turn %j into %j', (before, after) => {
    expect(apply(before, changes(before, after))).toBe(after)
  })

  it('turn any text into any other', () => {
    for (let seed = 0; seed < 3_000; seed++) {
      const random = randomOf(seed)
      const before = random.text()
      const after = seed % 2 ? random.text() : random.edited(before)
      expect(apply(before, changes(before, after)), `seed ${seed}`).toBe(after)
    }
  })

  it('touch one word where one word changed', () => {
    expect(changes('one\ntwo three\nfour', 'one\ntwo 3\nfour')).toEqual([{ from: 8, to: 13, insert: '3' }])
  })
})

describe('two changes of a title', () => {
  it.each([
    ['Plan for May', 'Budget for May', 'Plan for June', 'Plan for June / Budget for May'],
    ['Plan', 'Plan B', 'Plan B', 'Plan B'],
    ['Plan', 'Plan B ', 'Plan B', 'Plan B'],
    ['Offer', 'Offer 20', 'Offer 200', 'Offer 200 / Offer 20'],
    ['Offer', 'Offer 200', 'Offer 20', 'Offer 20 / Offer 200'],
    ['Plan', '', 'Theirs', 'Theirs'],
    ['Plan', 'Mine', '', 'Mine'],
    ['Plan', 'Mine', 'Theirs', 'Theirs / Mine'],
  ])('of %j, %j and %j, make %j', (base, mine, theirs, want) => {
    expect(mergeTitle(base, mine, theirs)).toBe(want)
  })
})

it('two changes of the tags both count', () => {
  expect(mergeTags(['x', 'y'], ['x', 'y', 'mine'], ['y', 'theirs'])).toEqual(['y', 'theirs', 'mine'])
})
