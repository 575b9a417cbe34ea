import type { Verification } from '@/api/gen/note'

/** The values of the API's filters. */
export const verificationStates = ['verified', 'overdue', 'changed'] as const
export type VerificationState = (typeof verificationStates)[number]

export function stateOf({ dueAt, changed }: Verification, now = Date.now()): VerificationState {
  if (dueAt && Date.parse(dueAt) <= now) return 'overdue'
  return changed ? 'changed' : 'verified'
}
