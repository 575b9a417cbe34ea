import { expect, it, onTestFinished, vi } from 'vitest'
import { invitationCookie, providerFailure, startAddress } from './provider'

it('explains every error with which the server leads back', () => {
  expect(providerFailure('sign-in-cancelled')).toBe('cancelled')
  expect(providerFailure('a-new-code')).toBe('failed')
  for (const none of [undefined, null, '', ['a', 'b']]) expect(providerFailure(none)).toBeUndefined()
})

it('takes the page to open along to the provider', () => {
  expect(startAddress('/n/1?x=2&y')).toBe('/api/v1/auth/oidc/start?to=%2Fn%2F1%3Fx%3D2%26y')
  expect(startAddress(undefined)).toBe('/api/v1/auth/oidc/start')
})

it.each([
  ['https:', true],
  ['http:', false],
])('on %s, the cookie with an invitation is secure: %s', (protocol, secure) => {
  vi.stubGlobal('location', { protocol })
  onTestFinished(() => void vi.unstubAllGlobals())
  expect(invitationCookie('code').endsWith('; secure')).toBe(secure)
})
