// A drawing that is not saved yet stays on the device. Its record names the tab that has it open.
import { createStore, del, entries, promisifyRequest, set } from 'idb-keyval'
import { ours } from '@/api/base'
import { randomUUID } from '@/api/random'
import type { Tabs } from '@/data/saving/tabs'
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

type Stored = Draft & { tab: string }

/** The place of one drawing's draft, which no other tab opens until it is released or its tab has closed. */
export interface Slot {
  store(draft: Draft): Promise<void>
  drop(): Promise<void>
  release(): void
}

const device = createStore(ours('noteworks-drawings'), 'drafts')
const noTab = ''

// Without storage, a drawing lasts as long as the page.
const ignore = () => undefined

export const newSlot = (tab: string, key: string = randomUUID()): Slot => ({
  store: (draft) => set(key, { ...draft, tab }, device).catch(ignore),
  drop: () => del(key, device).catch(ignore),
  release: () => void handOver(key, noTab),
})

/**
 * Gives a record to a tab, under a new key. So only one tab succeeds, and a frozen tab that was taken
 * for closed cannot overwrite or delete the other's work.
 */
function handOver(key: string, tab: string): Promise<{ draft: Draft; key: string } | undefined> {
  return device('readwrite', async (store) => {
    const draft = await promisifyRequest<Stored | undefined>(store.get(key))
    if (!draft) return undefined
    const newKey = randomUUID()
    store.delete(key)
    store.put({ ...draft, tab }, newKey)
    await promisifyRequest(store.transaction)
    return { draft, key: newKey }
  }).catch(ignore)
}

/** A draft of one of these owners that no tab has open. */
export async function leftDraft(owners: string[], tabs: Tabs): Promise<{ draft: Draft; slot: Slot } | undefined> {
  for (const [key, { owner, tab }] of (await entries<string, Stored>(device).catch(ignore)) ?? []) {
    if (!owners.includes(owner)) continue
    const isLeft = tab === noTab || tab === tabs.id || (await tabs.closedAmong([tab])).length > 0
    const taken = isLeft && (await handOver(key, tabs.id))
    if (taken) return { draft: taken.draft, slot: newSlot(tabs.id, taken.key) }
  }
  return undefined
}
