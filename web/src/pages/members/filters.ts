import type { User } from '@/api/gen/user'

/** The filters of the list of people, in the order of its menu. */
export const filters = {
  all: () => true,
  admins: ({ role, admin }) => role === 'owner' || !!admin,
  guests: ({ guest }) => !!guest,
  deactivated: ({ active }) => !active,
  waiting: ({ leaving }) => leaving === 'started',
} satisfies Record<string, (person: User) => boolean>

export type Filter = keyof typeof filters
