import type { AppTexts } from '@/i18n'

/** Programs read these reasons, so there are no new ones. A `Cause` says more to people. */
export type Why = keyof AppTexts['import']['why']
export type Cause = keyof AppTexts['import']['cause']

/** Something that was not imported as it is, and why. */
export interface Problem {
  path: string
  why: Why
  cause?: Cause
  /** What the sentence names; for `refused`, the sentence itself. */
  detail?: string
}

/** A file is left out, for a known reason. */
export class LeftOut extends Error {
  constructor(
    readonly why: Why,
    readonly explanation?: Pick<Problem, 'cause' | 'detail'>,
  ) {
    super(why)
  }
}

export const whyOf = (err: unknown): Why => (err instanceof LeftOut ? err.why : 'unreadable')

/** The first few of a list, for the report. */
export function someOf(all: Iterable<string>): string {
  const [list, shown] = [[...new Set(all)], 8]
  return list.slice(0, shown).map((one) => one.slice(0, 120)).join(', ') + (list.length > shown ? ` (+${list.length - shown})` : '')
}
