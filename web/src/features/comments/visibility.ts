import type { Thread } from '@/api/gen/note'

/** Whether a thread has nothing that was written by or for visitors. A reply there stays among the team. */
export const isTeamOnly = ({ replacement, comments }: Thread): boolean =>
  replacement !== undefined || !comments.some((one) => one.public || one.guest)
