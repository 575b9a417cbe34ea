// A drawing that is not saved yet stays on the device. While it is open, its tab holds a lock on it.
import { createStore, del, entries, set } from 'idb-keyval'
import { ours } from '@/api/base'
import { randomUUID } from '@/api/random'
import type { Elements } from './board'

export interface Draft {
  /** Names the person and the note. */
  owner: string
  /** The address of the picture that it replaces; none for a new one. */
  address?: string
  /** The end of the text above its place. */
  above: string
  elements: Elements
}

/** The place of one drawing's draft, which no other tab opens until it is released. */
export interface Slot {
  store(draft: Draft): Promise<void>
  drop(): Promise<void>
  release(): void
}

const device = createStore(ours('noteworks-drawings'), 'drafts')

// Without storage, a drawing lasts as long as the page.
const ignore = () => undefined

/** A page without HTTPS has no locks, and always gets the slot. */
function claim(key: string): Promise<Slot | undefined> {
  return new Promise((claimed) => {
    const store = (draft: Draft) => set(key, draft, device).catch(ignore)
    const drop = () => del(key, device).catch(ignore)
    const hold = () => new Promise<void>((release) => claimed({ store, drop, release }))
    if (!navigator.locks) return void hold()
    void navigator.locks.request(ours(key), { ifAvailable: true }, (lock) => (lock ? hold() : claimed(undefined)))
  })
}

export const newSlot = async (): Promise<Slot> => (await claim(`drawing ${randomUUID()}`))!

/** A draft of one of these owners that no tab has open. */
export async function leftDraft(owners: string[]): Promise<{ draft: Draft; slot: Slot } | undefined> {
  for (const [key, draft] of (await entries<string, Draft>(device).catch(ignore)) ?? []) {
    const slot = owners.includes(draft.owner) && (await claim(key))
    if (slot) return { draft, slot }
  }
  return undefined
}
