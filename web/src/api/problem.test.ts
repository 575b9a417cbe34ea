import { expect, it } from 'vitest'
import { problemOf } from './problem'

it.each([
  ['notes/1/changes', 'workspace-not-found', 503],
  ['notes/1/changes', 'not-found', 404],
  ['workspace', 'workspace-not-found', 404],
])('takes a 404 for %s with %s as %d', async (path, code, status) => {
  const response = Response.json({ code }, { status: 404 })
  Object.defineProperty(response, 'url', { value: `http://localhost/api/v1/${path}` })
  expect(await problemOf(response, '')).toMatchObject({ status, code })
})
