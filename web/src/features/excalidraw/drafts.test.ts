import 'fake-indexeddb/auto'
import { describe, expect, it, vi } from 'vitest'
import { Tabs } from '@/data/saving/tabs'
import { leftDraft, newSlot } from './drafts'

vi.useFakeTimers({ toFake: ['setTimeout', 'performance'] }).setTimerTickMode('nextTimerAsync')

/** A tab without Web Locks, as on plain http. The others respond at once, unless they are silent. */
function browser() {
  const open = new Set<{ onmessage?(event: object): void }>()
  return (id: string) => {
    const channel = {
      postMessage: (data: object) => [...open].forEach((other) => other === channel || other.onmessage?.({ data })),
    }
    open.add(channel)
    return { tabs: new Tabs(id, undefined, channel as BroadcastChannel), fallSilent: () => open.delete(channel) }
  }
}

const drawing = (owner: string, above = '') => ({ owner, above, elements: [] })

describe('an unsaved drawing, on a page without locks', () => {
  it('opens in another tab only after its own tab has released it', async () => {
    const [first, second] = ['first', 'second'].map(browser())
    const slot = newSlot(first.tabs.id)
    await slot.store(drawing('released'))
    expect(await leftDraft(['released'], second.tabs)).toBeUndefined()
    slot.release()
    expect(await leftDraft(['somebody else'], second.tabs)).toBeUndefined()
    expect((await leftDraft(['released'], second.tabs))?.draft).toMatchObject(drawing('released'))
  })

  it('opens in just one of the tabs that find it', async () => {
    await newSlot('closed').store(drawing('found'))
    const both = ['first', 'second'].map(browser())
    const found = await Promise.all(both.map(({ tabs }) => leftDraft(['found'], tabs)))
    expect(found.filter(Boolean)).toHaveLength(1)
  })

  it('of a frozen tab stays when another tab discards its copy', async () => {
    const [frozen, other] = ['frozen', 'other'].map(browser())
    const slot = newSlot(frozen.tabs.id)
    await slot.store(drawing('frozen', 'before'))
    frozen.fallSilent()
    const copy = await leftDraft(['frozen'], other.tabs)
    await slot.store(drawing('frozen', 'after'))
    await copy!.slot.drop()
    expect((await leftDraft(['frozen'], other.tabs))?.draft.above).toBe('after')
  })
})
