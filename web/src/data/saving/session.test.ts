import { ChangeSet, type ChangeSpec } from '@codemirror/state'
import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { comesFirst } from '@/lib/merging/client'
import type { Changes, LateChange, MergedNote, NewEdit, NewNote, Note, NoteChange, TextVersion } from '@/api/gen/note'
import { ApiError, unreachable } from '@/api/problem'
import { checksumOf } from '@/lib/merging/checksum'
import type { Origin, Previous } from '@/api/notes'
import { changeBetween, textOf } from '@/lib/merging/text'
import { type Content, sameTags } from '@/lib/merging/merge'
import { indexedDrafts, type Draft, type DraftStore } from '../offline/drafts'
import type { Backend } from './sender'
import { EditSession } from './session'

const ann = { id: 'ann', name: 'Ann' }
const bob = { id: 'bob', name: 'Bob' }

function noteOf(version: number, content: Partial<Content> = {}, by = ann): Note {
  return {
    id: 'n1',
    title: 'Plan',
    body: 'one\ntwo\nthree',
    tags: [],
    ...content,
    version,
    owner: ann,
    role: 'owner',
    pinned: false,
    archived: false,
    createdAt: '2026-01-01T00:00:00Z',
    updatedAt: '2026-01-01T00:00:00Z',
    updatedBy: by,
    restricted: false,
    hasChildren: false,
    createdBy: ann,
    trashedAt: null,
  }
}

const error = (status: number, code: string, retryAfter?: number) => new ApiError(status, code, '', 't', { retryAfter })

/** A server with one note. */
class Server implements Backend {
  note = noteOf(1)
  /** The versions that are kept. */
  log: TextVersion[] = []
  requests: string[] = []
  created = new Set<string>()
  /** Idempotency keys have expired. */
  forgetsKeys = false
  failing: ApiError | undefined
  /** The server does the work, but its responses are lost. */
  deaf = false
  hold: Promise<void> | undefined

  async create({ id, ...content }: NewNote, key?: string): Promise<Note> {
    await this.begin('create')
    if (!this.created.size) this.note = noteOf(1, content)
    this.created.add(id ?? (this.forgetsKeys ? String(this.created.size) : key!))
    return this.answer(this.note)
  }

  async read(): Promise<Note> {
    await this.begin('read')
    return this.answer(this.note)
  }

  async change(_: string, { title, tags }: Previous, change: NoteChange): Promise<Note> {
    await this.begin(`change ${Object.keys(change).join(' ')}`)
    const isStale = this.note.title !== title || !sameTags(this.note.tags, tags)
    if (isStale) throw new ApiError(412, 'stale', '', 't', { current: this.note })
    this.commit([], change)
    return this.answer(this.note)
  }

  async type(_: string, { version, key, change: json }: NewEdit, origin: Origin): Promise<Changes> {
    await this.begin('type')
    this.check(version, origin.checksum)
    const missed = this.since(version).flatMap((v) => v.edits)
    if (ChangeSet.fromJSON(json).length !== this.length(version)) throw error(422, 'change-invalid')
    if (!missed.some((edit) => edit.key === key)) {
      if (this.isLate(origin)) throw error(409, 'edit-late')
      const after = (mine: ChangeSet, theirs: unknown) => mine.map(ChangeSet.fromJSON(theirs), comesFirst(key))
      const change = missed.reduce((mine, edit) => after(mine, edit.change), ChangeSet.fromJSON(json))
      this.commit([{ key, actorId: 'ann', change: change.toJSON() as unknown[] }])
    }
    return this.answer({ version: this.note.version, versions: this.since(version) })
  }

  private savedAt = new Map<number, number>()

  /** The age up to which edits are merged by characters. The rule itself is tested in the note service. */
  lateAfter = 3_000

  private isLate({ seen, typedAt }: Origin): boolean {
    const unseen = this.since(seen).filter(({ edits }) => edits.length)
    return unseen.some(({ version }) => Date.now() - Math.min(typedAt, this.savedAt.get(version)!) > this.lateAfter)
  }

  /** Holds the following requests on their way here, until the result is called. */
  stall(): () => void {
    let release = () => {}
    this.hold = new Promise((resolve) => (release = resolve))
    return release
  }

  /** What the next merge makes of the late text. The rule itself is tested in the note service. */
  merging: (late: string) => { body: string; conflicts?: MergedNote['conflicts'] } = (body) => ({ body })
  late: LateChange[] = []

  async merge(_: string, late: LateChange): Promise<MergedNote> {
    await this.begin('merge')
    this.late.push(late)
    const { body, conflicts = [] } = this.merging(late.edits.reduce((text, { change }) => ChangeSet.fromJSON(change).apply(text), textOf(late.base)).toString())
    const { key } = late.edits.at(-1)!
    if (!this.log.some(({ edits }) => edits.some((edit) => edit.key === key))) {
      this.commit([{ key, actorId: 'ann', change: changeBetween(textOf(this.note.body), textOf(body)).toJSON() as unknown[] }])
    }
    return this.answer({ note: this.note, conflicts, other: bob })
  }

  async changes(_: string, since: number, checksum: string): Promise<Changes> {
    await this.begin('changes')
    this.check(since, checksum)
    return this.answer({ version: this.note.version, versions: this.since(since) })
  }

  async verify(_: string, version: number, checksum: string): Promise<{ version: number }> {
    await this.begin('verify')
    this.check(version, checksum)
    return this.answer({ version: this.note.version })
  }

  /** The texts in the history, by version. */
  revisions = new Map<number, string>()

  async revision(_: string, version: number): Promise<{ body: string }> {
    await this.begin('revision')
    const body = this.revisions.get(version)
    if (body === undefined) throw error(404, 'revision-not-found')
    return this.answer({ body })
  }

  /** A server of version 0.4 ignores checksums. */
  knowsChecksums = true

  private check(version: number, checksum?: string): void {
    if (!checksum || !this.knowsChecksums) return
    if (version > this.note.version) throw error(409, 'text-differs')
    const [next] = this.since(version).flatMap(({ edits }) => edits)
    if (checksum !== (next?.baseChecksum ?? checksumOf(textOf(this.note.body)))) throw error(409, 'text-differs')
  }

  /** Somebody else changes the text. */
  byBob(...specs: ChangeSpec[]): TextVersion {
    const change = ChangeSet.of(specs, textOf(this.note.body).length)
    return this.commit([{ key: `b${this.note.version}`, actorId: 'bob', change: change.toJSON() as unknown[] }])
  }

  commit(edits: TextVersion['edits'], change: NoteChange = {}): TextVersion {
    const text = edits.reduce((t, edit) => ChangeSet.fromJSON(edit.change).apply(t), textOf(this.note.body))
    if (edits[0] && this.knowsChecksums) edits[0].baseChecksum = checksumOf(textOf(this.note.body))
    const made = { version: this.note.version + 1, edits }
    this.note = { ...this.note, ...change, body: text.toString(), version: made.version }
    this.log.push(made)
    this.savedAt.set(made.version, Date.now())
    return made
  }

  /** The length of the text in this version. */
  private length(version: number): number {
    const next = this.since(version)[0]?.edits[0]
    return next ? ChangeSet.fromJSON(next.change).length : textOf(this.note.body).length
  }

  private since(version: number): TextVersion[] {
    const missed = this.note.version - version
    if (missed > this.log.length) throw error(410, 'changes-gone')
    return missed ? this.log.slice(-missed) : []
  }

  private async begin(request: string): Promise<void> {
    this.requests.push(request)
    await this.hold
    if (this.failing) throw this.failing
  }

  private answer<T>(answer: T): T {
    if (this.deaf) throw unreachable('t')
    return answer
  }
}

let server: Server
let drafts: DraftStore

const options = () => ({ userId: 'ann', tab: 't1', exclusive: true, backend: server, drafts, random: () => 1 })
const open = () => EditSession.of(server.note, options())
const wait = (time: number) => vi.advanceTimersByTimeAsync(time)
const settle = () => wait(5_000)
const stored = async () => (await drafts.all('ann'))[0]

/** Types words at the end of a session's text, or at the end of a line. */
function type(session: EditSession, insert: string, line = session.doc.lines): void {
  session.type(ChangeSet.of({ from: session.doc.line(line).to, insert }, session.doc.length))
}
function rewrite(session: EditSession, insert: string): void {
  session.type(ChangeSet.of({ from: 0, to: session.doc.length, insert }, session.doc.length))
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'] })
  server = new Server()
  drafts = indexedDrafts(new IDBFactory())
})
afterEach(() => vi.useRealTimers())

describe('saving', () => {
  it('sends what was typed within a second, once', async () => {
    const session = open()
    for (const letter of ' more') {
      type(session, letter)
      await wait(100)
    }
    expect(session.state).toBe('saving')
    await settle()
    expect(server.requests).toEqual(['type'])
    expect(server.note.body).toBe('one\ntwo\nthree more')
    expect(session.state).toBe('saved')
    await vi.waitFor(async () => expect(await stored()).toBeUndefined())
  })

  it('sends each letter at once while somebody else has the note open, at most every 50 ms', async () => {
    const session = open()
    session.setCollaborators(true)
    type(session, 'a')
    await wait(0)
    expect(server.note.body).toBe('one\ntwo\nthreea')
    for (let i = 0; i < 20; i++) {
      type(session, 'b')
      await wait(10)
    }
    await wait(50)
    expect(server.note.body).toBe(`one\ntwo\nthreea${'b'.repeat(20)}`)
    expect(server.requests.length).toBeLessThanOrEqual(6)
  })

  it('sends what is typed during a request with the next one', async () => {
    let release = () => {}
    server.hold = new Promise((r) => (release = r))
    const session = open()
    type(session, ' a')
    await wait(1_000)
    type(session, 'b')
    await settle()
    expect(server.requests).toEqual(['type'])
    release()
    await settle()
    expect(server.requests).toEqual(['type', 'type'])
    expect(server.note.body).toBe('one\ntwo\nthree ab')
    expect(session.version).toBe(3)
  })

  it('sends at once when the page is left', async () => {
    const session = open()
    type(session, '!')
    session.keep()
    await wait(0)
    expect(server.note.body).toBe('one\ntwo\nthree!')
  })

  it('creates a note only when something is written, and only once though the answer was lost', async () => {
    const session = EditSession.fresh(options())
    await settle()
    expect(session.state).toBe('saved')
    expect(server.requests).toEqual([])
    server.deaf = true
    session.edit({ title: 'New' })
    await wait(700)
    type(session, 'more')
    await vi.waitFor(() => expect(session.state).toBe('local'))
    server.deaf = false
    await wait(60_000)
    await vi.waitFor(() => expect(session.state).toBe('saved'))
    expect(server.created.size).toBe(1)
    expect(server.note).toMatchObject({ title: 'New', body: 'more', version: 2 })
    expect(session.id).toBe('n1')
  })

  it('goes on with what is typed while a note is created', async () => {
    const session = EditSession.fresh(options())
    type(session, 'first')
    let release = () => {}
    server.hold = new Promise((r) => (release = r))
    await wait(700)
    await vi.waitFor(() => expect(server.requests).toEqual(['create']))
    type(session, ' second')
    session.edit({ title: 'Late' })
    release()
    await settle()
    await vi.waitFor(() => expect(session.state).toBe('saved'))
    expect(server.note).toMatchObject({ title: 'Late', body: 'first second' })
  })

  it('creates a note once, however late its draft is opened', async () => {
    server.deaf = server.forgetsKeys = true
    const session = EditSession.fresh(options(), { title: 'New', body: 'text', tags: [] })
    await session.flush()
    session.close()
    server.deaf = false
    const again = EditSession.adopt((await stored())!, options())
    await again.flush()
    expect([again.state, server.created.size, server.note.body]).toEqual(['saved', 1, 'text'])
  })

  it('keeps what is typed into a draft whose note was created after its last write', async () => {
    const session = EditSession.fresh(options(), { title: 'New', body: '', tags: [] })
    await vi.waitFor(async () => expect(await stored()).toBeDefined())
    const draft = (await stored())!
    await session.flush()
    const again = EditSession.adopt(draft, options())
    type(again, 'more')
    await again.flush()
    expect([again.state, server.created.size, server.note.body]).toEqual(['saved', 1, 'more'])
  })

  it('repeats the request of a released version for a new note unchanged', async () => {
    const first = { title: 'Plan', body: 'new', tags: [] }
    const create = vi.spyOn(server, 'create')
    const draft: Draft = { key: 'k', userId: 'ann', createKey: 'c', tab: 'old', savedAt: 1, first, mine: first }
    await EditSession.adopt(draft, options()).flush()
    expect(create.mock.calls).toEqual([[first, 'c']])
  })

  it('sends a new note, and warns, if the storage hangs', async () => {
    drafts = { ...drafts, put: () => new Promise(() => undefined) }
    const session = EditSession.fresh(options(), { title: 'New', body: 'text', tags: [] })
    await wait(1_000)
    const flushed = session.flush()
    await wait(10_000)
    await flushed
    expect([session.state, server.note.body, session.deviceFails]).toEqual(['saved', 'text', true])
  })

  it('sends many stored edits in few requests', async () => {
    const session = EditSession.of(server.note, { ...options(), exclusive: false })
    server.failing = unreachable('t')
    for (let i = 0; i < 120; i++) {
      type(session, 'a')
      await session.flush()
    }
    server.failing = undefined
    server.requests = []
    await wait(60_000)
    expect([session.state, server.note.body]).toEqual(['saved', `one\ntwo\nthree${'a'.repeat(120)}`])
    expect(server.late.map(({ edits }) => edits.length)).toEqual([100, 21])
  })

  it('takes up what the server made of a title', async () => {
    const session = open()
    server.change = () => Promise.resolve(noteOf(2, { title: 'Plan B' }))
    session.edit({ title: ' Plan B ' })
    await settle()
    expect(session.mine.title).toBe('Plan B')
    expect(session.state).toBe('saved')
  })
})

describe('title and tags', () => {
  it('are sent again, without a question, when only somebody else’s typing was in the way', async () => {
    const session = open()
    session.edit({ title: 'Plan B' })
    server.byBob({ from: 0, insert: 'zero ' })
    await settle()
    expect(server.note).toMatchObject({ title: 'Plan B', body: 'zero one\ntwo\nthree' })
    expect(session.mine.body).toBe('zero one\ntwo\nthree')
    expect(session.state).toBe('saved')
  })

  it.each(['somebody else', 'the same person'])('are saved on a slow connection while %s keeps typing', async (who) => {
    const session = open()
    session.setCollaborators(true)
    session.edit({ title: 'Plan B' })
    for (let keystroke = 0; keystroke < 50; keystroke++) {
      server.hold = new Promise((resolve) => setTimeout(resolve, 300))
      if (who === 'the same person') type(session, 'a')
      else session.hear(server.byBob({ from: 0, insert: 'b' }))
      await wait(100)
    }
    expect(server.note.title).toBe('Plan B')
    expect(server.requests.filter((request) => request.startsWith('change '))).toHaveLength(1)
  })

  it('that two people change at once contain what both wrote', async () => {
    const session = open()
    session.edit({ title: 'Plan of Ann', tags: ['a'] })
    server.commit([], { title: 'Plan of Bob', tags: ['b'] })
    await settle()
    expect(server.note).toMatchObject({ title: 'Plan of Bob / Plan of Ann', tags: ['b', 'a'] })
  })

  it.each(['this tab', 'the next tab'])('do not meet themselves in %s after a lost response', async (tab) => {
    const session = open()
    server.deaf = true
    session.edit({ title: 'Plan B' })
    await session.flush()
    server.deaf = false
    server.failing = unreachable('t')
    session.edit({ title: 'Plan Be' })
    await session.flush()
    server.failing = undefined
    if (tab === 'the next tab') {
      session.close()
      EditSession.adopt((await stored())!, options())
    }
    await settle()
    expect(server.note.title).toBe('Plan Be')
  })

  it('do not meet themselves when a live event is faster than the answer', async () => {
    const session = open()
    let release = () => {}
    server.hold = new Promise((r) => (release = r))
    session.edit({ title: 'Plan B' })
    await wait(700)
    session.edit({ title: 'Plan Be' })
    session.hear({ version: 2, title: 'Plan B', edits: [] })
    release()
    await settle()
    expect(server.note.title).toBe('Plan Be')
  })
})

describe('offline', () => {
  it('keeps the draft on the device and sends it when the network is back', async () => {
    server.failing = unreachable('t')
    const session = open()
    type(session, ' offline')
    await wait(1_100)
    expect(session.state).toBe('local')
    await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('one\ntwo\nthree offline'))
    server.failing = undefined
    session.retry()
    await settle()
    expect(session.state).toBe('saved')
    expect(server.note.body).toBe('one\ntwo\nthree offline')
  })

  it('waits as long as the server asks, whatever is typed meanwhile', async () => {
    const session = open()
    server.failing = error(429, 'requests-limit-reached', 20_000)
    type(session, 'a')
    await wait(1_100)
    server.failing = undefined
    for (let i = 0; i < 18; i++) {
      type(session, 'a')
      expect(session.state).toBe('local')
      await wait(1_000)
    }
    expect(server.requests).toHaveLength(1)
    await settle()
    expect(session.state).toBe('saved')
    expect(server.note.body).toBe(`one\ntwo\nthree${'a'.repeat(19)}`)
  })

  it('resends the draft of a tab that is gone, between what others have typed since', async () => {
    server.note = noteOf(1, { body: 'We met.' })
    server.failing = unreachable('t')
    const session = open()
    type(session, ' Ann came.')
    await session.flush()
    session.close()
    server.failing = undefined
    server.byBob({ from: 7, insert: ' Bob left.' })
    server.byBob({ from: 0, insert: 'It rained. ' })
    server.merging = (late) => ({ body: late.replace('We met.', 'It rained. We met. Bob left.') })
    const again = EditSession.adopt((await stored())!, options())
    expect(again.mine.body).toBe('We met. Ann came.')
    await settle()
    expect(server.note.body).toBe('It rained. We met. Bob left. Ann came.')
    expect(again.mine.body).toBe(server.note.body)
    expect(again.state).toBe('saved')
    await vi.waitFor(async () => expect(await stored()).toBeUndefined())
  })

  it('applies an edit once though its answer was lost and the tab crashed', async () => {
    const session = open()
    type(session, ' once')
    await vi.waitFor(async () => expect(await stored()).toBeDefined())
    const draft = await stored()
    server.deaf = true
    await wait(1_100)
    expect(server.note.body).toBe('one\ntwo\nthree once')
    server.deaf = false
    session.close()
    const again = EditSession.adopt(draft!, options())
    await settle()
    expect(server.note.body).toBe('one\ntwo\nthree once')
    expect(again.state).toBe('saved')
  })

  it.each([
    ['a note', { noteId: 'n1', base: { ...noteOf(1), tags: [] }, mine: { title: 'Plan', body: 'one\ntwo\nthree!', tags: [] } }, 'one\ntwo\nthree!'],
    ['a new note', { mine: { title: 'Plan', body: 'new', tags: [] } }, 'new'],
    [
      'a new note whose creation was under way',
      { first: { title: 'Plan', body: 'ne', tags: [] }, mine: { title: 'Plan', body: 'new', tags: [] } },
      'new',
    ],
  ])('opens the drafts of versions that sent whole texts: %s', async (_, part, want) => {
    const draft: Draft = { key: 'k', userId: 'ann', createKey: 'c', tab: 'old', savedAt: 1, ...part }
    const session = EditSession.adopt(draft, options())
    expect(session.mine.body).toBe(want)
    await settle()
    await vi.waitFor(() => expect(session.state).toBe('saved'))
    expect(server.note.body).toBe(want)
  })

  it('shows one person nothing of another', async () => {
    server.failing = unreachable('t')
    const session = open()
    type(session, 'private')
    await session.flush()
    expect(await drafts.all('bob')).toEqual([])
  })

  it('waits for signing in again after the session ended', async () => {
    server.failing = error(401, 'session-ended')
    const session = open()
    type(session, ' kept')
    await wait(120_000)
    expect(session.state).toBe('local')
    server.failing = undefined
    session.retry()
    await settle()
    expect(server.note.body).toBe('one\ntwo\nthree kept')
  })

  it('says when the device keeps nothing', async () => {
    drafts = { ...drafts, put: () => Promise.reject(new Error('quota')) }
    server.failing = unreachable('t')
    const session = open()
    type(session, 'x')
    await session.flush()
    expect(session.deviceFails).toBe(true)
  })
})

describe('others', () => {
  it('take effect at once, under their name', () => {
    const session = open()
    const edited = vi.fn()
    session.listen({ edited })
    const version = server.byBob({ from: 0, insert: 'zero ' })
    expect(session.hear(version)).toBe(true)
    expect(session.hear(version)).toBe(true)
    expect(edited).toHaveBeenCalledOnce()
    expect(edited.mock.lastCall?.[1]).toBe('bob')
    expect(session.mine.body).toBe('zero one\ntwo\nthree')
    expect(session.saved?.body).toBe('zero one\ntwo\nthree')
  })

  it('and oneself write into the same word, and both texts stay', async () => {
    const session = open()
    type(session, ' mine', 2)
    session.hear(server.byBob({ from: 7, insert: ' theirs' }))
    await settle()
    expect(server.note.body).toBe('one\ntwo theirs mine\nthree')
    expect(session.mine.body).toBe(server.note.body)
    expect(server.requests).toEqual(['type'])
  })

  it('and oneself tick the same box, and that counts once', async () => {
    server.note = noteOf(1, { body: '- [ ] milk' })
    const session = open()
    session.type(ChangeSet.of({ from: 3, to: 4, insert: 'x' }, session.doc.length))
    session.hear(server.byBob({ from: 3, to: 4, insert: 'x' }))
    await settle()
    expect([session.mine.body, server.note.body, session.state]).toEqual(['- [x] milk', '- [x] milk', 'saved'])
  })

  it('are asked for when an event was missed or does not say what changed', async () => {
    const session = open()
    server.byBob({ from: 0, insert: 'a' })
    expect(session.hear(server.byBob({ from: 0, insert: 'b' }))).toBe(false)
    await settle()
    expect(session.mine.body).toBe('baone\ntwo\nthree')
    server.byBob({ from: 0, insert: 'c' })
    session.hear({ version: 4 })
    await settle()
    expect(session.mine.body).toBe('cbaone\ntwo\nthree')
    expect(server.requests).toEqual(['changes', 'changes'])
  })

  it('do not come back from the past', () => {
    server.note = noteOf(7)
    const session = open()
    session.remote(noteOf(6, { body: 'old' }))
    expect(session.mine.body).toBe('one\ntwo\nthree')
  })
})

describe('a late change', () => {
  const conflicts = [{ threadId: 't', saved: '120', late: '150' }]
  const replace = (session: EditSession, from: number, to: number, insert: string) => session.type(ChangeSet.of({ from, to, insert }, session.doc.length))

  /** Both sides change the figure while the session cannot reach the server. */
  async function late() {
    server.note = noteOf(1, { body: 'Price: 100 EUR' })
    const session = open()
    const conflicted = vi.fn()
    session.listen({ conflicted })
    server.failing = unreachable('t')
    replace(session, 7, 10, '1')
    await wait(1_100)
    replace(session, 8, 8, '50')
    await wait(15_000)
    server.failing = undefined
    server.merging = (text) => ({ body: text.replace('150', '120'), conflicts })
    server.requests = []
    return { session, conflicted, bobs: server.byBob({ from: 7, to: 10, insert: '120' }) }
  }

  it('is merged by the server, and never by characters', async () => {
    const { session, conflicted, bobs } = await late()
    session.hear(bobs)
    expect(session.mine.body).toBe('Price: 150 EUR')
    session.retry()
    await settle()
    expect(server.requests).toEqual(['type', 'merge'])
    expect(server.late).toMatchObject([{ version: 1, base: 'Price: 100 EUR', edits: { length: 2 } }])
    expect([session.mine.body, session.state]).toEqual(['Price: 120 EUR', 'saved'])
    expect(conflicted.mock.lastCall?.[0]).toMatchObject({ conflicts })
    type(session, '!')
    await settle()
    expect([server.note.body, server.requests.at(-1)]).toEqual(['Price: 120 EUR!', 'type'])
  })

  it('includes what is typed during the merge, and is repeated if the response is lost', async () => {
    const { session } = await late()
    const { merging } = server
    server.merging = (text) => {
      if (server.late.length === 1) type(session, '\n\nNet')
      server.deaf = server.late.length === 2
      setTimeout(() => (server.deaf = false))
      return merging(text)
    }
    session.retry()
    await settle()
    expect(server.late.map(({ edits }) => edits.length)).toEqual([2, 2, 2])
    const merged = 'Price: 120 EUR\n\nNet'
    expect([session.mine.body, server.note.body, session.state]).toEqual([merged, merged, 'saved'])
  })

  describe('whose base is older than the edits that the server keeps', () => {
    async function old(present: string, revision?: string): Promise<EditSession> {
      const { session } = await late()
      server.note = noteOf(5_000, { body: present }, bob)
      if (revision) server.revisions.set(1, revision)
      session.retry()
      await settle()
      return session
    }

    it.each([
      ['the history has the base', 'Price: 120 EUR', 'Price: 100 EUR'],
      ['the note has the base', 'Price: 100 EUR', undefined],
      ['the note has the change', 'Price: 150 EUR', undefined],
    ])('is merged if %s', async (_, present, revision) => {
      const session = await old(present, revision)
      expect([session.mine.body, session.version, session.state]).toEqual(['Price: 120 EUR', 5_001, 'saved'])
    })

    it.each([
      ['lacks its version', undefined],
      ['has another text', 'Price: 90 EUR'],
    ])('stays on the device if the history %s', async (_, revision) => {
      const before = await old('Price: 120 EUR', revision)
      type(before, '!')
      await settle()
      expect([before.state, before.serverNote?.body, before.canMerge]).toEqual(['refused', 'Price: 120 EUR', true])
      before.close()
      await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('Price: 150 EUR!'))
      const session = EditSession.adopt((await stored())!, options())
      await settle()
      expect([session.state, session.mine.body, session.canMerge]).toEqual(['refused', 'Price: 150 EUR!', true])
      expect(server.note.version).toBe(5_000)
    })

    it('is merged when the person decides so', async () => {
      const session = await old('Price: 120 EUR')
      session.merge()
      await settle()
      expect([session.mine.body, session.version, session.state]).toEqual(['Price: 120 EUR', 5_001, 'saved'])
    })

    it('is dropped when the person chooses the text of the server', async () => {
      const session = await old('Price: 120 EUR')
      await session.discard()
      type(session, '!')
      await settle()
      expect([server.note.body, session.state, server.late]).toEqual(['Price: 120 EUR!', 'saved', []])
    })

    it('stays on the device if the person types while the page loads the note', async () => {
      const session = open()
      server.note = noteOf(5_000, { body: 'other' }, bob)
      const read = server.read.bind(server)
      server.read = () => (session.unsent || type(session, '!'), read())
      session.hear({ version: 5_000 })
      await settle()
      expect([session.state, session.mine.body, server.note.body]).toEqual(['refused', 'one\ntwo\nthree!', 'other'])
    })
  })

  it('stays on the device if no suggestion can be made', async () => {
    const { session } = await late()
    server.merge = () => Promise.reject(error(400, 'suggestion-too-long'))
    session.retry()
    await wait(60_000)
    expect([session.mine.body, session.state, ...server.requests]).toEqual(['Price: 150 EUR', 'refused', 'type'])
    await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('Price: 150 EUR'))
  })

  it('is also one that is typed after live events have been missing for a while', async () => {
    const session = open()
    session.setConnected(false)
    server.byBob({ from: 0, to: 3, insert: '1' })
    await wait(15_000)
    type(session, '!')
    await settle()
    expect(server.requests).toEqual(['type', 'merge'])
  })

  it('is merged when a server without checksums has another text than this page', async () => {
    server.knowsChecksums = false
    const session = open()
    server.note = noteOf(1, { body: 'restored\n\none\ntwo\nthree' }, bob)
    server.merging = (text) => ({ body: `restored\n\n${text}` })
    type(session, '!')
    await settle()
    expect([session.mine.body, session.state]).toEqual(['restored\n\none\ntwo\nthree!', 'saved'])
  })
})

describe('on a connection that stalls', () => {
  const body = 'Price: 100 EUR\n\nAsk'
  const figure = (insert: string) => ({ from: 7, to: 10, insert })
  const bases = () => server.late.map(({ base }) => base)
  let session: EditSession
  /** The texts that the server was asked to merge. */
  let merged: string[]

  beforeEach(() => {
    server.note = noteOf(1, { body })
    merged = []
    server.merging = (text) => {
      merged.push(text)
      return { body: text.replace(/\d+/, '120') }
    }
    session = open()
    session.setCollaborators(true)
  })

  describe.each([4_000, 15_000, 45_000])('for %i ms', (time) => {
    it.each(['arrives', 'hangs'])('an edit is merged as it was typed, while the other’s event %s', async (event) => {
      const release = server.stall()
      session.type(ChangeSet.of(figure('150'), body.length))
      await wait(100)
      const bobs = server.byBob(figure('120'))
      if (event === 'arrives') session.hear(bobs)
      await wait(time)
      expect(session.mine.body).toBe('Price: 150 EUR\n\nAsk')
      release()
      await settle()
      expect([bases(), merged]).toEqual([[body], ['Price: 150 EUR\n\nAsk']])
      expect([session.mine.body, session.state]).toEqual(['Price: 120 EUR\n\nAsk', 'saved'])
    })
  })

  it.each(['hangs', 'fails'])('a phrase is typed like any other if its request %s for 20 s', async (how) => {
    server.lateAfter = 30_000
    const release = server.stall()
    if (how === 'fails') {
      server.failing = unreachable('t')
      release()
    }
    type(session, ' ')
    await wait(100)
    type(session, 'Anm')
    session.type(ChangeSet.of({ from: session.doc.length - 1, to: session.doc.length }, session.doc.length))
    type(session, 'n')
    session.hear(server.byBob({ from: body.length - 3, insert: 'Then ' }))
    await wait(20_000)
    server.failing = undefined
    release()
    session.retry()
    await settle()
    expect([session.mine.body, session.state, merged]).toEqual(['Price: 100 EUR\n\nThen Ask Ann', 'saved', []])
  })

  /** The figure is typed during a request whose response has Bob's. The next request stalls. */
  async function stallsAfterMapping(): Promise<() => void> {
    const releaseFirst = server.stall()
    type(session, ' Ann')
    await wait(100)
    session.type(ChangeSet.of(figure('150'), session.doc.length))
    server.byBob(figure('120'))
    const release = server.stall()
    releaseFirst()
    await wait(4_000)
    return release
  }

  it('each edit is merged with the text that it was typed into', async () => {
    const release = await stallsAfterMapping()
    const screen = session.mine.body
    type(session, '!')
    release()
    await settle()
    expect(bases()[0]).toBe('Price: 100 EUR\n\nAsk Ann')
    expect(merged).toEqual(['Price: 150 EUR\n\nAsk Ann', `${screen}!`])
    expect(server.late[1]!.edits[0]!.key).toBe(server.late[0]!.edits[0]!.key)
    expect([session.mine.body, session.state]).toEqual(['Price: 120 EUR\n\nAsk Ann!', 'saved'])
  })

  it('what is typed during a merge waits for a pause, because each merge may add a suggestion', async () => {
    const merge = server.merge.bind(server)
    server.merge = (...request) => new Promise((resolve) => setTimeout(() => resolve(merge(...request)), 200))
    server.byBob(figure('120'))
    await wait(4_000)
    for (const letter of ' on any day') {
      type(session, letter)
      await wait(100)
    }
    await settle()
    expect([merged.length, server.note.body]).toEqual([2, 'Price: 120 EUR\n\nAsk on any day'])
  })

  it('the draft has the edit as it was typed', async () => {
    await stallsAfterMapping()
    session.close()
    await vi.waitFor(async () => expect((await stored())?.base?.version).toBe(3))
    server.hold = undefined
    const again = EditSession.adopt((await stored())!, options())
    await settle()
    expect([bases(), merged]).toEqual([['Price: 100 EUR\n\nAsk Ann'], ['Price: 150 EUR\n\nAsk Ann']])
    expect([again.mine.body, again.state]).toEqual(['Price: 120 EUR\n\nAsk Ann', 'saved'])
  })

  it('events that overtake a response cost no further request', async () => {
    const respond = server.type.bind(server)
    server.type = async (...request) => {
      const response = await respond(...request)
      server.byBob({ from: 0, insert: '# ' })
      for (const version of server.log) session.hear(version)
      return response
    }
    type(session, '!')
    server.byBob(figure('120'))
    await settle()
    expect([session.mine.body, ...server.requests]).toEqual(['# Price: 120 EUR\n\nAsk!', 'type'])
  })
})

describe('after a recovery of the database', () => {
  const setRent = (insert: string) => server.byBob({ from: 6, to: 9, insert })

  /** A page at version 4, and a server that went back to version 1 and has reached this one. */
  async function recovered(version: number): Promise<EditSession> {
    server.note = noteOf(3, { body: 'Rent: 90' })
    const session = open()
    type(session, '0')
    await settle()
    server.note = noteOf(1, { body: 'Rent: 800' })
    server.log = []
    while (server.note.version < version) setRent('953')
    return session
  }

  const occasions: Record<string, (session: EditSession) => unknown> = {
    'it reads the note': (session) => session.remote(server.note),
    'an event arrives': (session) => session.hear(server.log.at(-1)!),
    'the person types': (session) => type(session, '!'),
    'its socket is back': (session) => {
      session.setConnected(false)
      session.setConnected(true)
    },
    'it sends late edits': async (session) => {
      server.failing = unreachable('t')
      type(session, '!')
      await wait(15_000)
      server.failing = undefined
      session.retry()
    },
  }

  describe.each([2, 4, 5, 7])('to version %i', (version) => {
    it.each(Object.keys(occasions))('a page keeps its text and changes nothing when %s', async (occasion) => {
      const session = await recovered(version)
      await occasions[occasion]!(session)
      await settle()
      expect([session.state, session.serverNote?.body]).toEqual(['refused', 'Rent: 953'])
      expect(session.mine.body).toMatch(/^Rent: 900!?$/)
      expect(server.note.version).toBe(version)
    })

    it('a draft is not sent', async () => {
      const before = await recovered(version)
      type(before, '!')
      before.close()
      await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('Rent: 900!'))
      const session = EditSession.adopt((await stored())!, options())
      await settle()
      expect([session.state, session.mine.body, server.note.version]).toEqual(['refused', 'Rent: 900!', version])
    })

    it('the text stays on the device until the person goes on with that of the server', async () => {
      const before = await recovered(version)
      before.verify()
      await settle()
      before.close()
      await vi.waitFor(async () => expect((await stored())?.diverged).toBe(true))
      const session = EditSession.adopt((await stored())!, options())
      await settle()
      session.hear(setRent('960'))
      expect([session.state, session.mine.body]).toEqual(['refused', 'Rent: 900'])

      await session.discard()
      await settle()
      expect(session.mine.body).toBe('Rent: 960')
      type(session, '!')
      session.edit({ title: 'Flat' })
      await settle()
      expect([session.state, server.note.title, server.note.body]).toEqual(['saved', 'Flat', 'Rent: 960!'])
      await vi.waitFor(async () => expect(await stored()).toBeUndefined())
    })
  })

  it('a page goes on by itself if only the version differs', async () => {
    const session = await recovered(1)
    setRent('900')
    type(session, '!')
    await settle()
    expect([session.state, session.version, server.note.body]).toEqual(['saved', 3, 'Rent: 900!'])
  })

  it('the event of a lost version does not bring it back', async () => {
    const before = (server.note = noteOf(1, { body: 'Rent: 800' }))
    const lost = setRent('900')
    const session = open()
    server.note = before
    server.log = []
    session.verify()
    await settle()
    await session.discard()
    session.hear(lost)
    await settle()
    expect([session.state, session.mine.body]).toEqual(['saved', 'Rent: 800'])
    session.hear(setRent('953'))
    await settle()
    expect([session.state, session.mine.body]).toEqual(['saved', 'Rent: 953'])
  })

  it('a page stops asking for a version that the server has lost', async () => {
    const session = open()
    session.hear({ version: 9 })
    await settle()
    expect([session.state, ...server.requests]).toEqual(['saved', 'changes', 'read', 'verify'])
  })

  it.each(['kept', 'gone'])('a page that has lost nothing takes the newer note, whose edits are %s', async (edits) => {
    const session = open()
    server.byBob({ from: 0, to: 3, insert: '1' })
    if (edits === 'gone') server.log = []
    session.remote(server.note)
    await settle()
    expect([session.state, session.mine.body, ...server.requests]).toEqual(['saved', '1\ntwo\nthree', 'verify'])
  })
})

describe('a refusal', () => {
  it('keeps the text and tries again when it is changed', async () => {
    const session = open()
    server.failing = error(400, 'title-too-long')
    session.edit({ title: 'x'.repeat(301) })
    await settle()
    expect(session.state).toBe('refused')
    expect(await drafts.all('ann')).toHaveLength(1)
    server.failing = undefined
    session.edit({ title: 'short' })
    await settle()
    expect(session.state).toBe('saved')
  })

  it('for want of room is not tried again by itself, and never loses the text', async () => {
    const session = open()
    server.failing = error(403, 'storage-limit-reached')
    type(session, ' much')
    await settle()
    type(session, ' more')
    await wait(600_000)
    session.retry() // the network was down
    await settle()
    expect(session.state).toBe('refused')
    expect(server.requests).toHaveLength(1)
    await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('one\ntwo\nthree much more'))

    session.retryNow()
    expect(session.state).toBe('saving')
    await settle()
    expect(session.state).toBe('refused')
    server.failing = undefined
    session.retryNow()
    await settle()
    expect(session.state).toBe('saved')
    expect(server.note.body).toBe('one\ntwo\nthree much more')
    await vi.waitFor(async () => expect(await drafts.all('ann')).toEqual([]))
  })

  it('for want of room passes when the text is made to fit', async () => {
    const session = open()
    server.failing = error(403, 'storage-limit-reached')
    type(session, ' too much')
    await settle()
    server.failing = undefined
    session.edit({ title: 'Another' })
    await settle()
    expect(session.state).toBe('refused')
    rewrite(session, 'fits')
    await settle()
    expect(session.state).toBe('saved')
    expect(server.note).toMatchObject({ title: 'Another', body: 'fits' })
  })

  describe('of an oversized paste', () => {
    const paste = 'x'.repeat(2_000)
    function undo(session: EditSession): void {
      const { length } = session.doc
      session.type(ChangeSet.of({ from: length - paste.length, to: length }, length))
    }
    function limit<Request extends unknown[], Response>(send: (...request: Request) => Promise<Response>) {
      return async (...request: Request) => {
        if (!JSON.stringify(request).includes(paste)) return send(...request)
        server.requests.push('too large')
        await server.hold
        throw error(413, 'body-too-long')
      }
    }
    beforeEach(() => {
      server.type = limit(server.type.bind(server))
      server.merge = limit(server.merge.bind(server))
    })

    it.each(['this tab', 'the next tab'])('passes in %s if it was undone before the response', async (tab) => {
      let session = open()
      const release = server.stall()
      type(session, `!${paste}`)
      await wait(1_100)
      undo(session)
      if (tab === 'the next tab') {
        session.close()
        await vi.waitFor(async () => expect((await stored())?.edits).toHaveLength(2))
        session = EditSession.adopt((await stored())!, options())
      }
      release()
      await settle()
      expect([session.state, server.note.body]).toEqual(['saved', 'one\ntwo\nthree!'])
    })

    it('passes after undo although it follows a late change whose response was lost', async () => {
      const session = open()
      type(session, '!')
      server.byBob({ from: 0, insert: '# ' })
      await wait(900)
      vi.setSystemTime(Date.now() + 4_000)
      server.merging = (text) => {
        server.deaf = server.late.length === 1
        return { body: `# ${text}` }
      }
      await session.flush()
      server.deaf = false
      type(session, paste)
      await settle()
      expect(session.state).toBe('refused')
      undo(session)
      await settle()
      expect([session.state, server.note.body]).toEqual(['saved', '# one\ntwo\nthree!'])
    })

    it('stays, without further requests, if too little was removed', async () => {
      const session = open()
      const release = server.stall()
      type(session, paste + paste)
      await wait(1_100)
      undo(session)
      release()
      await wait(60_000)
      expect([session.state, ...server.requests]).toEqual(['refused', 'too large', 'changes', 'too large'])
    })
  })

  it('of a title passes if that was corrected before the response', async () => {
    const session = open()
    const release = server.stall()
    server.failing = error(400, 'title-too-long')
    session.edit({ title: 'x'.repeat(301) })
    await wait(700)
    session.edit({ title: 'short' })
    release()
    await wait(0)
    server.failing = undefined
    await settle()
    expect([session.state, server.note.title]).toEqual(['saved', 'short'])
  })

  it('of an edit that the server had stored before does not store it twice', async () => {
    const session = open()
    server.deaf = true
    type(session, '!')
    await wait(1_100)
    server.deaf = false
    server.failing = error(403, 'role-too-low')
    await settle()
    expect(session.state).toBe('refused')
    server.failing = undefined
    type(session, '?')
    await settle()
    expect(server.note.body).toBe('one\ntwo\nthree!?')
    expect(session.state).toBe('saved')
  })

  it('of a new note for want of room is made good by whoever takes the draft up', async () => {
    const is = (session: EditSession, state: string) => vi.waitFor(() => expect(session.state).toBe(state))
    server.failing = error(403, 'notes-limit-reached')
    const session = EditSession.fresh(options(), { title: 'New', body: '', tags: [] })
    await settle()
    await is(session, 'refused')
    type(session, 'x')
    await settle()
    await is(session, 'refused')
    session.close()
    await vi.waitFor(async () => expect((await stored())?.mine.body).toBe('x'))
    const again = EditSession.adopt((await stored())!, options())
    await settle()
    await is(again, 'refused')
    server.failing = undefined
    again.retryNow()
    await settle()
    await is(again, 'saved')
    expect(server.note).toMatchObject({ title: 'New', body: 'x' })
    expect(server.created.size).toBe(1)
  })

  it('stays when the note was taken away, with the draft', async () => {
    const session = open()
    type(session, ' unsent')
    session.lose()
    await settle()
    expect(server.requests).toEqual([])
    expect(session.state).toBe('refused')
    await vi.waitFor(async () => expect(await drafts.all('ann')).toHaveLength(1))
    await session.discard()
    expect(session.mine.body).toBe('one\ntwo\nthree')
    expect(await drafts.all('ann')).toEqual([])
  })
})
