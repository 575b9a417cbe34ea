import { base } from '@/api/base'

/** What a code in a link is for, and the page that takes it. */
const pages = { invitation: '/sign-up', reset: '/reset-password', email: '/settings' }
export type CodeKind = keyof typeof pages

/**
 * The code in the fragment of a link, such as `#invitation=CODE`. Browsers do not send fragments to
 * servers.
 */
export const codeIn = (hash: string, kind: CodeKind) => new URLSearchParams(hash.replace(/^#/, '')).get(kind) ?? ''

/** The link for a code. */
export const codeLink = (kind: CodeKind, code: string, origin: string) => `${origin}${base}${pages[kind]}#${kind}=${encodeURIComponent(code)}`
