import { ChangeSet, type ChangeSpec, Text } from '@codemirror/state'
import { describe, expect, it } from 'vitest'
import type { NewEdit, TextVersion } from '@/api/gen/note'
import { randomOf } from '@/testing/random'
import { size } from '@/testing/size'
import { comesFirst, TextClient, type UnsentEdit } from './client'
import { textOf } from './text'

/** The server's side of the protocol: edits that arrive together become one version. */
class Service {
  version = 1
  text: Text
  private log: TextVersion[] = []
  private queue: { edit: NewEdit; by: string; answer: (versions: TextVersion[]) => void }[] = []

  constructor(text: string) {
    this.text = textOf(text)
  }
  since(version: number): TextVersion[] {
    return this.log.slice(version - 1)
  }
  post(edit: NewEdit, by: string, answer: (versions: TextVersion[]) => void): void {
    this.queue.push({ edit, by, answer })
  }
  commit(): TextVersion | undefined {
    const waiting = this.queue.splice(0)
    const edits: TextVersion['edits'] = []
    for (const { edit, by } of waiting) {
      const missed = [...this.since(edit.version).flatMap((v) => v.edits), ...edits]
      if (missed.some(({ key }) => key === edit.key)) continue
      let change = ChangeSet.fromJSON(edit.change)
      for (const one of missed) change = change.map(ChangeSet.fromJSON(one.change), comesFirst(edit.key))
      this.text = change.apply(this.text)
      edits.push({ key: edit.key, actorId: by, change: change.toJSON() as unknown[] })
    }
    const made = edits.length ? { version: ++this.version, edits } : undefined
    if (made) this.log.push(made)
    for (const { edit, answer } of waiting) answer(this.since(edit.version))
    return made
  }
}

const pieces = ['x', '\n', '😀', '😁', '中', 'é', '- [ ] ', '']

/** What a client looks like after a reload from a draft. */
interface Draft {
  version: number
  saved: Text
  edits: UnsentEdit[]
}

/** Some people type over a network that delays, repeats and loses answers. Their tabs crash. */
function run(seed: number): void {
  const upTo = randomOf(seed)
  const service = new Service(Array.from({ length: upTo(40) }, () => 'abcdefgh 😀\n'[upTo(12)]).join('').replace(/[\ud800-\udfff]/gu, ''))
  let keys = 0
  const open = ({ version, saved, edits }: Draft) => new TextClient(version, saved, edits, () => `k${++keys}`)
  const people = Array.from({ length: 2 + upTo(4) }, (_, i) => {
    const draft: Draft = { version: 1, saved: service.text, edits: [] }
    return { name: `p${i}`, client: open(draft), shown: service.text, draft, inbox: [] as TextVersion[] }
  })
  const step = (typing: boolean) => {
    const person = people[upTo(people.length)]!
    const { client, inbox, name } = person
    // With a backlog, a person only reads. Each repeated request would add more duplicates than a step takes.
    const what = inbox.length > 100 ? 1 : upTo(typing ? 7 : 4)
    if (what === 0) {
      const edit = client.request()
      if (edit) service.post(edit, name, (versions) => upTo(5) && inbox.push(...versions))
    } else if (what === 1 && inbox.length) {
      const news = client.receive(inbox.splice(upTo(Math.min(3, inbox.length)), 1)[0]!)
      if (!news) inbox.push(...service.since(client.version))
      for (const { change } of news ?? []) person.shown = change.apply(person.shown)
    } else if (what === 2) {
      if (!upTo(5)) inbox.push(...service.since(client.version))
    } else if (what === 3) {
      const made = service.commit()
      if (made) for (const one of people) if (upTo(10)) one.inbox.push(made)
    } else if (what === 4 && upTo(4)) {
      person.draft = { version: client.version, saved: client.saved, edits: client.unsent }
    } else if (what === 4) {
      person.client = open(person.draft)
      person.shown = person.client.text
    } else if (what > 4) {
      const from = upTo(client.text.length + 1)
      const to = Math.min(client.text.length, from + (upTo(2) ? upTo(6) : 0))
      const change = ChangeSet.of({ from, to, insert: pieces[upTo(pieces.length)]! + name[1] }, client.text.length)
      client.type(change)
      person.shown = change.apply(person.shown)
    }
  }
  for (let n = 20 + upTo(200); n > 0; n--) step(true)
  for (let n = 0; people.some(({ client }) => !client.isSaved || client.version < service.version); n++) {
    if (n > 100_000) throw new Error('does not settle')
    step(false)
  }
  const want = service.text.toString()
  for (const { name, client, shown } of people) {
    expect(client.text.toString(), name).toBe(want)
    expect(client.saved.toString(), name).toBe(want)
    expect(shown.length, `the screen of ${name}`).toBe(want.length)
  }
}

describe('people who type into one text', () => {
  const firstSeeds = Array.from({ length: size(3, 10) }, (_, i) => 1 + i * 40)
  it.each(firstSeeds)('end with the same text: 40 runs from seed %i', (first) => {
    for (let seed = first; seed < first + 40; seed++) {
      try {
        run(seed)
      } catch (err) {
        throw new Error(`seed ${seed}`, { cause: err })
      }
    }
  })
})

it('two people who begin a paragraph at one place each keep their letters together', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const upTo = randomOf(seed)
    const service = new Service('One')
    const people = ['Anna', 'Bert'].map((name) => {
      const client = new TextClient(1, service.text)
      client.type(ChangeSet.of({ from: 3, insert: '\n\n' }, 3))
      return { name, client, cursor: 5, keys: [...name] }
    })
    while (people.some(({ keys, client }) => keys.length || !client.isSaved)) {
      const one = people[upTo(2)]!
      const steps = [
        () => {
          const insert = one.keys.shift() ?? ''
          one.client.type(ChangeSet.of({ from: one.cursor, insert }, one.client.text.length))
          one.cursor += insert.length
        },
        () => {
          const edit = one.client.request()
          if (edit) service.post(edit, one.name, () => {})
        },
        () => service.commit(),
        () => {
          const [next] = service.since(one.client.version)
          for (const { change } of (next && one.client.receive(next)) ?? []) one.cursor = change.mapPos(one.cursor)
        },
      ]
      steps[upTo(steps.length)]!()
    }
    expect(service.text.toString().split('\n\n').sort(), `seed ${seed}`).toEqual(['Anna', 'Bert', 'One'])
  }
})

const change = (text: Text, spec: ChangeSpec) => ChangeSet.of(spec, text.length)

describe('an edit', () => {
  const text = textOf('one')
  const edited = (client: TextClient, insert: string) => client.type(change(client.text, { from: client.text.length, insert }))

  it('takes up what is typed until it is sent', () => {
    const client = new TextClient(1, text)
    edited(client, '!')
    edited(client, '?')
    expect(client.request()?.change).toEqual([3, [0, '!?']])
    edited(client, '.')
    expect(client.request()?.change).toEqual([3, [0, '!?']])
    expect(client.unsent.map((edit) => edit.change)).toEqual([[3, [0, '!?']], [5, [0, '.']]])
  })

  it('that is taken back before it is sent leaves nothing to send', () => {
    const client = new TextClient(1, text)
    edited(client, '!')
    client.type(change(client.text, { from: 3, to: 4 }))
    expect(client.isSaved).toBe(true)
  })

  it('that was sent with more text before a crash is completed by the server', () => {
    const client = new TextClient(1, text)
    edited(client, 'a')
    const draft = client.unsent
    edited(client, 'b')
    const { key, change: json } = client.request()!
    const again = new TextClient(1, text, draft)
    edited(again, 'c')
    const news = again.receive({ version: 2, edits: [{ key, actorId: 'me', change: json }] })
    expect(news).toHaveLength(1)
    expect([...again.text.toString()].sort().join('')).toBe('abceno')
    expect(again.unsent).toHaveLength(1)
  })

  it('that was rejected is sent with what was typed since, under another key', () => {
    const client = new TextClient(1, text)
    edited(client, '!')
    const { key } = client.request()!
    edited(client, '?')
    client.regroup()
    const again = client.request()!
    expect(again.change).toEqual([3, [0, '!?']])
    expect(again.key).not.toBe(key)
  })
})

describe('versions', () => {
  it('are taken once, in order', () => {
    const client = new TextClient(4, textOf('a'))
    const version = { version: 5, edits: [{ key: 'k', actorId: 'ben', change: [1, [0, 'b']] }] }
    expect(client.receive({ version: 6, edits: [] })).toBeUndefined()
    expect(client.receive(version)).toMatchObject([{ by: 'ben' }])
    expect(client.receive(version)).toEqual([])
    expect(client.text.toString()).toBe('ab')
  })
})
