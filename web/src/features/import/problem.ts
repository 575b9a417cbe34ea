import type words from '@/i18n/import/en'

export type Why = keyof typeof words.why

/** Something that was not imported as it is, and why. */
export interface Problem {
  path: string
  why: Why
  /** More about it, in the person's language. */
  detail?: string
}

/** A file is left out, for another reason than that it cannot be read. */
export class LeftOut extends Error {
  constructor(readonly why: Why) {
    super(why)
  }
}

export const whyOf = (err: unknown): Why => (err instanceof LeftOut ? err.why : 'unreadable')
