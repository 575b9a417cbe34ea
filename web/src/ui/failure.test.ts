// @vitest-environment jsdom
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { ApiError } from '@/api/problem'
import { reasons } from '@/i18n/locales/en/app.json'
import { explain } from './failure'

const told = (status: number, code: string, detail = '') => explain(new ApiError(status, code, detail, 't'))

/** Codes that a page explains itself, or that only other programs than the web app can cause. */
const elsewhere = `
  already-member email-domain-not-allowed email-taken group-name-taken invitation-invalid invitation-needed no-mail password-needed-once
  reset-invalid sign-up-closed password-sign-in-disabled link-not-found link-password-needed
  second-factor-needed second-factor-setup-needed not-at-top section-not-found
  foreign-origin id-taken if-match-required insufficient-scope note-deleted offset-differs session-required not-found workspace-not-found`
  .trim().split(/\s+/)

describe('a failure', () => {
  it('is told by its reason, and otherwise by what its status means', () => {
    expect(told(403, 'owner-only').text).toBe('Only the owner of the workspace can do that.')
    expect(told(403, 'something-new').text).toBe('You do not have permission to do that.')
    expect(told(503, 'upstream-unavailable').text).toBe('The service is busy or restarting. Try again in a moment.')
    expect(told(503, 'disk-full').text).toMatch('The server’s disk is full.')
    expect(told(0, 'unreachable').text).toMatch(/does not respond/)
    expect(told(400, 'invalid-reaction', 'People can react with 👍.').text).toBe('People can react with 👍.')
  })

  it('names the proxy that refuses a large request', () => {
    const refused = (proxy: string) => explain(new ApiError(413, 'http-413', '', 't', { tooLargeFor: { proxy, bytes: 1_240_000 } })).text
    expect(refused('nginx')).toMatch('The proxy in front of Noteworks (nginx) rejects a request of 1.2 MB.')
    expect(refused('')).toMatch('The proxy in front of Noteworks rejects a request')
  })

  it('has a trace to look at if the program is to blame', () => {
    expect([told(500, 'internal'), told(400, 'invalid-json'), told(403, 'owner-only'), told(0, 'unreachable'), told(503, 'busy')].map(({ fault }) => fault)).toEqual([true, true, false, false, false])
  })

  it('has a sentence for each refusal that a person can meet', () => {
    const documented = [...readFileSync('../docs/reference/errors.md', 'utf8').matchAll(/^\| (?:403|404|409) \| (`[^|]*`) \|/gm)].flatMap(([, codes]) => codes!.match(/[a-z-]+/g)!)
    const provider = ['sign-in-expired', 'sign-in-cancelled', 'sign-in-failed', 'email-not-verified', 'domain-not-allowed', 'person-deactivated', 'no-identity-provider']
    expect(documented.filter((code) => !(code in reasons) && !elsewhere.includes(code) && !provider.includes(code))).toEqual([])
  })
})
