import 'fake-indexeddb/auto'
import { describe, expect, it, vi } from 'vitest'
import { Tabs } from '@/data/saving/tabs'
import { leftDraft, newSlot } from './drafts'

vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] }).setTimerTickMode('nextTimerAsync')

/** Two tabs without Web Locks, as on plain http. Each responds at once, unless it is frozen. */
function twoTabs() {
  const awake = new Set<BroadcastChannel>()
  function open(id: string) {
    const postMessage = (data: object) =>
      awake.forEach((other) => other === channel || other.onmessage?.({ data } as MessageEvent))
    const channel = { postMessage } as BroadcastChannel
    awake.add(channel)
    return { tabs: new Tabs(id, undefined, channel), freeze: () => awake.delete(channel) }
  }
  return [open('first'), open('second')] as const
}

const drawing = (owner: string, above = '') => ({ owner, above, elements: [] })

describe('an unsaved drawing, on a page without locks', () => {
  it('opens in another tab only after its own tab has released it', async () => {
    const [first, second] = twoTabs()
    const slot = newSlot(first.tabs.id)
    await slot.store(drawing('released'))
    expect(await leftDraft(['released'], second.tabs)).toBeUndefined()
    slot.release()
    expect(await leftDraft(['somebody else'], second.tabs)).toBeUndefined()
    expect((await leftDraft(['released'], second.tabs))?.draft).toMatchObject(drawing('released'))
  })

  it('opens in just one of the tabs that find it', async () => {
    await newSlot('closed').store(drawing('found'))
    const both = twoTabs()
    const found = await Promise.all(both.map(({ tabs }) => leftDraft(['found'], tabs)))
    expect(found.filter(Boolean)).toHaveLength(1)
  })

  it('of a frozen tab stays when another tab discards its copy', async () => {
    const [frozen, other] = twoTabs()
    const slot = newSlot(frozen.tabs.id)
    await slot.store(drawing('frozen', 'before'))
    frozen.freeze()
    const copy = await leftDraft(['frozen'], other.tabs)
    await slot.store(drawing('frozen', 'after'))
    await copy!.slot.drop()
    expect((await leftDraft(['frozen'], other.tabs))?.draft.above).toBe('after')
  })
})
