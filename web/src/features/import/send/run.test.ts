// @vitest-environment jsdom
import { expect, it } from 'vitest'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { Existing } from '../plan/existing'
import { placeNotes } from '../plan/placement'
import { Workspace } from '../testdata/workspace'
import { planFor } from '../plan/plan'
import { Import } from './run'
import type { Source } from '../read/source'

const source = (path: string, text: string): Source => ({
  path,
  size: text.length,
  read: () => Promise.resolve(new Blob([text])),
  bytes: () => Promise.resolve(new TextEncoder().encode(text)),
})

it('a refused note costs those beside it in a request neither their files nor their undoing', async () => {
  const sources = [source('V/Large.md', 'much'), source('V/Plan.md', '[it](plan.bin)'), source('V/plan.bin', 'a plan')]
  const plan = await planFor({ sources, problems: [] }, {}, () => undefined)
  const steps = await placeNotes(plan, await Existing.read(new Workspace().send, 'ann'), { isFlat: true })
  const small = steps.filter(({ note }) => note.title === 'Plan').map(({ id }) => id)
  const withFile: string[] = []
  const answer = (path: string, body: unknown) => {
    const items = (body as { items?: { id: string }[] }).items?.filter(({ id }) => small.includes(id))
    if (items?.length) return { items }
    if (items) throw new ApiError(403, 'storage-limit-reached', '', 't')
    withFile.push(path.split('/')[4]!)
    return { received: (body as Blob).size }
  }
  const send: Send = <T>(path: string, { body }: Request = {}) => Promise.resolve().then(() => answer(path, body) as T)

  const run = new Import(plan, steps, send, { isFlat: true, progress: () => undefined })
  await expect(run.run()).rejects.toMatchObject({ code: 'storage-limit-reached' })
  expect([...run.outcome.created]).toEqual(small)
  expect(withFile).toEqual(small)
})

const exported = `---
id: 0190a5b4-0000-7000-8000-000000000001
title: "Plan"
pinned: true
created: 2026-01-01T10:00:00Z
updated: 2026-01-01T10:00:00Z
comments:
  - on: "herons"
    resolved: true
    said: [{ by: "Ann", at: "2026-01-02T10:00:00Z", text: "Which?" }]
---
Two herons
`

it('the one request that creates a note brings its pin and its comments', async () => {
  const workspace = new Workspace()
  workspace.accepts = 1
  await workspace.imports({ 'Plan.md': exported })
  const threads = [{ quote: 'herons', resolved: true, comments: ['**Ann** (2026-01-02): Which?'] }]
  expect(workspace.note('Plan')!.extras).toMatchObject({ pinned: true, threads })
})

it('a comment that is no valid text does not keep its note out', async () => {
  const workspace = new Workspace()
  await workspace.imports({ 'Plan.md': exported.replace('Which?', String.raw`Which\0?`) })
  expect(workspace.note('Plan')!.extras!.threads![0]!.comments).toEqual(['**Ann** (2026-01-02): Which\ufffd?'])
})

it('a server that cannot save comments with their note ends the import', async () => {
  const plan = await planFor({ sources: [source('Plan.md', exported)], problems: [] }, {}, () => undefined)
  const steps = await placeNotes(plan, await Existing.read(new Workspace().send, 'ann'), {})
  const send: Send = () => Promise.reject(new ApiError(400, 'unknown-field', '', 't'))
  const run = new Import(plan, steps, send, { progress: () => undefined })
  await expect(run.run()).rejects.toMatchObject({ code: 'server-too-old' })
})

const words = Array.from({ length: 400 }, (_, at) => `word${at}.`)
const said = words.map((word) => `{ by: "Ann", at: "2026-01-02T10:00:00Z", text: "${word}${'ü'.repeat(5_000)}" }`)
const discussed = { 'Plan.md': exported.replace(/said: .*/, `said: [${said.join()}]`) }

it('comments that do not fit into one request arrive once, also after an interruption', async () => {
  const workspace = new Workspace()
  workspace.accepts = 2
  await expect(workspace.imports(discussed)).rejects.toThrow('interrupted')
  workspace.accepts = Infinity
  await workspace.imports(discussed)

  expect(workspace.tree).toEqual(['Plan', 'Plan / Plan (2)', 'Plan / Plan (3)'])
  const requests = workspace.notes.map((note) => JSON.stringify(note))
  expect(requests.join().match(/word\d+\./g)).toEqual(words)
  for (const request of requests) {
    expect(new Blob([request]).size).toBeLessThan(2 << 20)
    expect(request).toContain('herons')
  }
})

it('the report says where such comments are, and the original of the export gets none of them again', async () => {
  expect((await new Workspace().imports(discussed)).report).toEqual(['Plan.md: partly manyComments'])
  const original = new Workspace()
  original.write('Plan', { id: '0190a5b4-0000-7000-8000-000000000001' })
  expect((await original.imports(discussed)).made).toBe(0)
})

it('looking through files ends when it is cancelled', async () => {
  const cancel = new AbortController()
  const sources = [source('a.md', 'a'), source('b.md', 'b')]
  const plan = planFor({ sources, problems: [] }, {}, () => cancel.abort(), cancel.signal)
  await expect(plan).rejects.toMatchObject({ name: 'AbortError' })
})
