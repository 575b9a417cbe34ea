import type { PeopleApi } from '@/api/people'

/** What the dialog of an action has asked for. */
export interface Choices {
  successor: string
  days: number
}

/** What can be done with a person, by the server's names. */
export const actions = {
  'reset-password': (api, id) => api.allowPasswordReset(id),
  'make-admin': (api, id) => api.change(id, { admin: true }),
  'end-admin': (api, id) => api.change(id, { admin: false }),
  'make-owner': (api, id) => api.handOverWorkspace(id),
  'set-guest-days': (api, id, { days }) => api.change(id, { guestDays: days }),
  deactivate: (api, id) => api.deactivate(id),
  reactivate: (api, id) => api.reactivate(id),
  leave: (api, id, { successor }) => api.leave(id, successor),
  'hand-over': (api, id, { successor }) => api.handOverSealed(id, successor),
  delete: (api, id) => api.remove(id),
} satisfies Record<string, (api: PeopleApi, id: string, chosen: Choices) => Promise<unknown>>

export type Action = keyof typeof actions

/** A newer server may know more. */
export const isAction = (name: string): name is Action => name in actions
