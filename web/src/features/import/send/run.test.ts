// @vitest-environment jsdom
import { expect, it } from 'vitest'
import type { NewNotes } from '@/api/gen/note'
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

it.each([
  [413, 'body-too-large'],
  [400, 'unknown-field'],
])('after %i %s, the pin and the comments follow the note', async (status, code) => {
  const plan = await planFor({ sources: [source('Plan.md', exported)], problems: [] }, {}, () => undefined)
  const steps = await placeNotes(plan, await Existing.read(new Workspace().send, 'ann'), {})
  const accepted: unknown[] = []
  const answer = (path: string, body: unknown) => {
    const { items } = (body ?? {}) as NewNotes
    if (items?.[0]!.extras) throw new ApiError(status, code, '', 't')
    accepted.push(body ?? path.split('/').at(-1))
    return { items }
  }
  const send: Send = <T>(path: string, { body }: Request = {}) => Promise.resolve().then(() => answer(path, body) as T)

  await new Import(plan, steps, send, { progress: () => undefined }).run()
  expect(accepted).toMatchObject([
    { items: [{ title: 'Plan' }] },
    'pin',
    { body: '**Ann** (2026-01-02): Which?', anchor: { from: 4, to: 10 } },
    { resolved: true },
  ])
})

it('looking through files ends when it is cancelled', async () => {
  const cancel = new AbortController()
  const sources = [source('a.md', 'a'), source('b.md', 'b')]
  const plan = planFor({ sources, problems: [] }, {}, () => cancel.abort(), cancel.signal)
  await expect(plan).rejects.toMatchObject({ name: 'AbortError' })
})
