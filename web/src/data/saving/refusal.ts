import type { ApiError } from '@/api/problem'

/** A request that the server has rejected. The record lasts until its content is sent again. */
export interface Refusal {
  error: ApiError
  /** The request was not for the title or the tags. */
  ofText: boolean
  /** The greatest length that the unsent edits gave the text. */
  length: number
  /** Nothing is sent. The person ends this by an edit, or by choosing to try again. */
  blocks: boolean
}

/** Whether other content may be accepted. */
export const isAboutContent = ({ error }: Refusal): boolean => error.full || ![403, 404].includes(error.status)

/** Whether a text of this length would be rejected for lack of room, too. */
export function lacksRoom({ error, length }: Refusal, present: number): boolean {
  const isAboutSize = error.status === 413 || error.code === 'storage-limit-reached'
  return isAboutSize ? present >= length : error.full
}
