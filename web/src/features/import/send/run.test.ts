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

it('looking through files ends when it is cancelled', async () => {
  const cancel = new AbortController()
  const sources = [source('a.md', 'a'), source('b.md', 'b')]
  const plan = planFor({ sources, problems: [] }, {}, () => cancel.abort(), cancel.signal)
  await expect(plan).rejects.toMatchObject({ name: 'AbortError' })
})
