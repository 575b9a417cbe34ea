// @vitest-environment jsdom
import { beforeEach, describe, expect, it } from 'vitest'
import { ApiError } from '@/api/problem'
import type { Send } from '@/api/http'
import { comment, openLink } from './open'

/** A server that refuses with these codes, one after the other, and then answers with a note. */
function server(...refusals: [number, string][]) {
  const sent: unknown[] = []
  const send = (async (_path, request) => {
    sent.push(request?.body)
    const refusal = refusals.shift()
    if (refusal) throw new ApiError(...refusal, '', '')
    return { role: 'viewer', title: 'Plan', body: '', updatedAt: '', pass: 'the pass' }
  }) as Send
  return { send, sent }
}

beforeEach(() => sessionStorage.clear())

describe('opening a link', () => {
  it('sends the pass of a password that was given before, for this link only', async () => {
    const { send, sent } = server()
    await openLink('A', 'a password', send)
    await openLink('A', undefined, send)
    await openLink('B', undefined, send)
    expect(sent).toEqual([{ secret: 'A', password: 'a password' }, { secret: 'A', pass: 'the pass' }, { secret: 'B', pass: undefined }])
  })

  it('sends the pass with a comment, and says why it was not taken', async () => {
    const { send, sent } = server([400, 'empty-comment'], [409, 'too-many-threads'], [404, 'link-not-found'])
    sessionStorage.setItem('nw-pass-A', 'the pass')
    const draft = { name: 'Lena', body: ' ' }
    expect([await comment('A', draft, send), await comment('A', draft, send), await comment('A', draft, send)]).toEqual(['away', 'full', 'gone'])
    expect(sent[0]).toEqual({ ...draft, secret: 'A', pass: 'the pass' })
  })

  it('says why there is no note', async () => {
    const codes: [number, string][] = [
      [404, 'link-not-found'], [404, 'workspace-not-found'], [400, 'invalid-json'], [403, 'link-password-needed'], [403, 'wrong-password'],
      [429, 'rate-limited'], [429, 'requests-limit-reached'], [503, 'workspace-suspended'], [0, 'unreachable'],
    ]
    const { send } = server(...codes)
    const said = await Promise.all(codes.map(() => openLink('A', undefined, send)))
    expect(said).toEqual(['gone', 'gone', 'gone', 'protected', 'wrongPassword', 'tooMany', 'away', 'away', 'away'])
  })
})
