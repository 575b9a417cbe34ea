// @vitest-environment jsdom
import { expect, it } from 'vitest'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { planFor } from '../plan/plan'
import { Import } from './run'
import type { Source } from '../read/source'

const source = (path: string, text: string): Source => ({
  path,
  size: text.length,
  read: () => Promise.resolve(new Blob([text])),
  bytes: () => Promise.resolve(new TextEncoder().encode(text)),
})

const nothingDeleted = { ids: new Set<string>(), trashedParents: new Map<string, string>() }

it('a refused note costs those beside it in a request neither their files nor their undoing', async () => {
  const paths = ['V/Plan.md']
  const sources = [source('V/Large.md', 'much'), source('V/Plan.md', '[it](plan.bin)'), source('V/plan.bin', 'a plan')]
  const plan = await planFor({ sources, problems: [] }, 'ann', new Map(), nothingDeleted, () => undefined)
  const small = paths.map((path) => plan.notes.get(path)!.flatId)
  const withFile: string[] = []
  const answer = (path: string, body: unknown) => {
    if (path === '/api/v1/import') return { items: (body as { items: { id: string }[] }).items.filter(({ id }) => small.includes(id)) }
    if (path === '/api/v1/notes') throw new ApiError(403, 'storage-limit-reached', '', 't')
    withFile.push(path.split('/')[4]!)
    return { received: (body as Blob).size }
  }
  const send: Send = <T>(path: string, { body }: Request = {}) => Promise.resolve().then(() => answer(path, body) as T)

  const run = new Import(plan, { isFlat: true }, send, () => undefined)
  await expect(run.run()).rejects.toMatchObject({ code: 'storage-limit-reached' })
  expect([...run.outcome.parents.keys()]).toEqual(small)
  expect(withFile).toEqual(small)
})

it('looking through files ends when it is cancelled', async () => {
  const cancel = new AbortController()
  const sources = [source('a.md', 'a'), source('b.md', 'b')]
  const plan = planFor({ sources, problems: [] }, 'ann', new Map(), nothingDeleted, () => cancel.abort(), cancel.signal)
  await expect(plan).rejects.toMatchObject({ name: 'AbortError' })
})
