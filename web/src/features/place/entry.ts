import { randomHex } from '@/api/random'

/** A key for the current entry of the browser's history. Only Back and Forward return to a key. */
export function historyEntry(): string {
  const state = history.state as { entry?: string } | null
  const entry = state?.entry ?? randomHex(8)
  if (!state?.entry) history.replaceState({ ...state, entry }, '')
  return entry + location.href
}
