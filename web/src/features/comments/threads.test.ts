// @vitest-environment jsdom
import { ChangeSet } from '@codemirror/state'
import { describe, expect, it } from 'vitest'
import type { Thread } from '@/api/gen/note'
import { TextClient } from '@/lib/merging/client'
import { textOf } from '@/lib/merging/text'
import { threadOf, withThread } from '@/data/cache/threads'
import { Alignment } from './alignment'

const thread = (id: string, revision: number): Thread => ({ id, revision, quote: '', comments: [], createdAt: '' })

describe('threads', () => {
  it('keep their newest state, whatever arrives last', () => {
    const now = withThread([thread('a', 1)], thread('a', 3))
    expect(withThread(now, thread('a', 2))).toBe(now)
    expect(withThread(now, thread('b', 1)).map(({ id, revision }) => [id, revision])).toEqual([['a', 3], ['b', 1]])
  })

  it('come complete out of an event that omits empty values', () => {
    const event = { noteId: 'n', threadId: 't', revision: 1, thread: { anchor: { version: 2, to: 4 }, comments: [{ id: 'c', body: 'Hm' }] } }
    expect(threadOf(event)).toMatchObject({ id: 't', quote: '', anchor: { version: 2, from: 0, to: 4 }, comments: [{ id: 'c', reactions: [] }] })
    expect(threadOf({ noteId: 'n', threadId: 't', revision: 2 })).toBeUndefined()
  })

  it('follow their words through what others and this person type', () => {
    const client = new TextClient(1, textOf('one two three'))
    client.type(ChangeSet.of({ from: 0, insert: 'unsent ' }, 13))
    client.receive({ version: 2, edits: [{ key: 'k', actorId: 'b', change: [4, [0, 'and '], 9] }] })
    const now = client.follow({ from: 4, to: 7, quote: 'two', text: '' }, 1)!
    expect(now).toMatchObject({ from: 8, to: 11, text: 'two' })
    const { from, to } = client.place(now)
    expect(client.text.sliceString(from, to)).toBe('two')
    expect(client.follow(now, 3)).toBeUndefined()
    client.receive({ version: 3, edits: [{ key: 'l', actorId: 'b', change: [6, [8], 3] }] })
    const gone = client.follow(now, 2)!
    expect(gone).toMatchObject({ from: 6, to: 6, gone: true })
    client.receive({ version: 4, edits: [{ key: 'm', actorId: 'b', change: [6, [0, 'a two'], 3] }] })
    expect(client.follow(gone, 3)).toEqual({ from: 8, to: 11, quote: 'two', text: 'two', jumps: 1 })
  })
})

describe('words in a rendered text', () => {
  const source = '# A *plan*\n\n1. See [the plan](https://example.org/plan) now\n2. the **best pl**an 🎉\n- [x] the plan'
  const rendered = 'A planSee the plan nowthe best plan 🎉the plan'.replace('planSee', 'plan\nSee').replace('nowthe', 'now\nthe').replace('🎉the', '🎉\nthe')
  const both = new Alignment(source, rendered)
  const nth = (text: string, words: string, n: number) => {
    let from = -1
    for (let i = 0; i <= n; i++) from = text.indexOf(words, from + 1)
    return { from, to: from + words.length }
  }

  it('are found in the source, the right ones of several', () => {
    expect(both.inSource(nth(rendered, 'the plan', 0))).toEqual(nth(source, 'the plan', 0))
    expect(both.inSource(nth(rendered, 'the plan', 1))).toEqual(nth(source, 'the plan', 1))
    const half = both.inSource(nth(rendered, 'lan now', 0))!
    expect(source.slice(half.from, half.to)).toBe('lan](https://example.org/plan) now')
    expect(both.inSource({ from: 6, to: 7 })).toBeUndefined()
  })

  it('are found among 2,000 equal tasks whose dates are formatted', () => {
    const written = '- [ ] Call Ben 📅 2031-03-15\n'.repeat(2_000)
    const shown = 'Call Ben Mar 15, 2031\n'.repeat(2_000)
    const found = new Alignment(written, shown, false).inRendered(nth(written, 'Call Ben', 1_500))
    expect(found).toEqual(nth(shown, 'Call Ben', 1_500))
  })

  it('are found in the page', () => {
    expect(both.inRendered(nth(source, 'the plan', 1))).toEqual(nth(rendered, 'the plan', 1))
    expect(both.inRendered(nth(source, '🎉', 0))).toEqual(nth(rendered, '🎉', 0))
  })
})
