import { describe, expect, it } from 'vitest'
import { anchored } from './draft'

const draft = { id: '1', body: 'Which?', quote: 'laptop', selected: { from: 6, docLength: 12 } }

describe('a draft that was begun in an unsent text', () => {
  it.each([
    ['keeps its place', 'Get a laptop, a laptop', 6],
    ['follows its words if they are there once', 'Please get a laptop', 13],
  ])('%s', (_, text, from) => {
    expect(anchored(draft, text, 3).anchor).toEqual({ version: 3, from, to: from + 6 })
  })

  it.each(['Get a phone', 'A laptop or a laptop'])('is about the whole note in "%s", and loses nothing', (text) => {
    expect(anchored({ ...draft, replacement: 'tablet' }, text, 3)).toEqual({ id: '1', body: 'tablet\n\nWhich?' })
  })

  it('inserts only into the same text', () => {
    const insertion = { ...draft, quote: '', replacement: 'new ' }
    expect(anchored(insertion, 'Get a laptop', 3).anchor).toEqual({ version: 3, from: 6, to: 6 })
    expect(anchored(insertion, 'Please get a laptop', 3).anchor).toBeUndefined()
  })
})
