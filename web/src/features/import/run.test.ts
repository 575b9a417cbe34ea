// @vitest-environment jsdom
import { expect, it } from 'vitest'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { planFor } from './plan'
import { Import } from './run'
import type { Source } from './source'

const source = (path: string, text: string): Source => ({
  path,
  size: text.length,
  read: () => Promise.resolve(new Blob([text])),
  bytes: () => Promise.resolve(new TextEncoder().encode(text)),
})

it('a refused note costs those beside it in a request neither their files nor their undoing', async () => {
  // Four requests go at the same time, each with a note that is refused and one that has a file.
  const paths = [1, 2, 3, 4].map((number) => `V/Plan ${number}.md`)
  const sources = [...paths.map((path) => source(path.replace('Plan', 'Large'), 'much')), ...paths.map((path) => source(path, '[it](plan.bin)')), source('V/plan.bin', 'a plan')]
  const plan = await planFor(sources, 'ann', new Map(), () => undefined)
  const small = paths.map((path) => plan.ids.get(path)!)
  const withFile: string[] = []
  const answer = (path: string, body: unknown) => {
    if (path === '/api/v1/import') return { items: (body as { items: { id: string }[] }).items.filter(({ id }) => small.includes(id)) }
    if (path === '/api/v1/notes') throw new ApiError(403, 'storage-limit-reached', '', 't')
    withFile.push(path.split('/')[4]!)
    return { received: (body as Blob).size }
  }
  const send: Send = <T>(path: string, { body }: Request = {}) => Promise.resolve().then(() => answer(path, body) as T)

  const run = new Import(plan, send, () => undefined, new AbortController().signal)
  await expect(run.run()).rejects.toMatchObject({ code: 'storage-limit-reached' })
  expect(run.outcome.made.toSorted()).toEqual(small.toSorted())
  expect(withFile.toSorted()).toEqual(small.toSorted())
})
