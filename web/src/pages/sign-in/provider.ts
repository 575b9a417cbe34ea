import { base } from '@/api/base'

const failures: Record<string, string> = {
  'password-needed-once': 'link',
  'sign-in-expired': 'expired',
  'sign-in-cancelled': 'cancelled',
  'identity-provider-unavailable': 'unavailable',
  'email-not-verified': 'unverified',
  'domain-not-allowed': 'domain',
  'email-domain-not-allowed': 'invitation',
  'invitation-needed': 'invitation',
  'invitation-invalid': 'invitation',
  'sign-up-closed': 'closed',
  'members-limit-reached': 'full',
  'person-deactivated': 'deactivated',
}

/** The text for an error code with which the server led back to the sign-in page. */
export const providerFailure = (code: unknown) => (typeof code === 'string' && code ? (failures[code] ?? 'failed') : undefined)

/** Leads to the identity provider, and from there to the page `to` of the app. */
export const startAddress = (to: unknown) => base + '/api/v1/auth/oidc/start' + (typeof to === 'string' ? `?${new URLSearchParams({ to }).toString()}` : '')

/** Keeps the code of a join link until the provider leads back. In an address, proxies would log it. */
export function invitationCookie(code: string): string {
  const secure = location.protocol === 'https:' ? '; secure' : ''
  return `nw_invitation=${encodeURIComponent(code)}; path=${base}/api/v1/auth/oidc; max-age=600; samesite=lax${secure}`
}
