// What the tabs of a browser share: Web Locks, broadcast channels and the drafts. Every call takes
// time, and a closed tab gets no results. e2e/imitation.test.ts compares this with Chromium.
import type { Draft, DraftRef, DraftStore } from '../../data/offline/drafts'

/** A storage that is `full` can be read, and one that `hangs` goes on when it works again. */
export type StorageHealth = 'works' | 'full' | 'fails' | 'hangs'

interface LockRequest {
  tab: BrowserTab
  grant(): void
}

interface Channel {
  tab: BrowserTab
  name: string
  onmessage?: (event: { data: unknown }) => void
}

export class Browser {
  readonly records = new Map<string, Draft>()
  /** By name. The first request holds the lock. */
  readonly locks = new Map<string, LockRequest[]>()
  readonly channels = new Set<Channel>()
  health: StorageHealth = 'works'
  private transactions: Promise<unknown> = Promise.resolve()

  /** `latency` returns the milliseconds that a transaction takes. */
  constructor(private readonly latency: () => number = () => 1) {}

  open(): BrowserTab {
    return new BrowserTab(this)
  }

  /** Transactions run in the order in which they were begun. Those of a closed tab are aborted. */
  transact<T>(tab: BrowserTab, work: () => T): Promise<T> {
    const result = this.transactions.then(async () => {
      await sleep(this.latency())
      while (this.health === 'hangs') await sleep(1_000)
      if (tab.closed || this.health === 'fails') throw new DOMException('aborted', 'AbortError')
      return structuredClone(work())
    })
    this.transactions = result.catch(() => undefined)
    return tab.whileOpen(result)
  }

  release(name: string, request: LockRequest): void {
    const before = this.locks.get(name)!
    const queue = before.filter((one) => one !== request)
    this.locks.set(name, queue)
    if (queue[0] !== before[0]) queue[0]?.grant()
  }
}

export class BrowserTab {
  closed = false
  /** Until this time, the tab's messages wait, as if it were frozen. */
  silentUntil = 0

  constructor(private readonly browser: Browser) {}

  readonly locks = {
    request: async <T>(name: string, use: () => T): Promise<T> => {
      const { browser } = this
      const request: LockRequest = { tab: this, grant: () => undefined }
      const granted = new Promise<void>((resolve) => (request.grant = resolve))
      const queue = [...(browser.locks.get(name) ?? []), request]
      if (!this.closed) browser.locks.set(name, queue)
      if (queue.length === 1) request.grant()
      await this.whileOpen(granted.then(() => sleep(1)))
      try {
        return await use()
      } finally {
        browser.release(name, request)
      }
    },
    query: async () => {
      await this.whileOpen(sleep(1))
      return { held: [...this.browser.locks].filter(([, queue]) => queue.length).map(([name]) => ({ name })) }
    },
  } as LockManager

  readonly drafts: DraftStore = {
    put: (draft, replaces) => {
      const record = structuredClone(draft)
      return this.browser.transact(this, () => {
        if (this.browser.health === 'full') throw new DOMException('full', 'QuotaExceededError')
        this.browser.records.set(record.key, record)
        if (replaces) this.remove(replaces)
      })
    },
    remove: (draft) => this.browser.transact(this, () => this.remove(draft)),
    claim: (draft, tab) =>
      this.browser.transact(this, () => {
        const stored = this.find(draft)
        if (stored && this.browser.health !== 'full') stored.tab = tab
        return stored
      }),
    all: (userId) =>
      this.browser.transact(this, () =>
        [...this.browser.records.values()].filter((one) => one.userId === userId).sort((a, b) => a.savedAt - b.savedAt),
      ),
  }

  channel(name: string): BroadcastChannel {
    const { channels } = this.browser
    const postMessage = (message: unknown) => {
      const data = structuredClone(message)
      const receivers = [...channels].filter((other) => !this.closed && other !== own && other.name === name)
      for (const other of receivers) {
        const delay = Math.max(1, Math.max(this.silentUntil, other.tab.silentUntil) - performance.now())
        setTimeout(() => other.tab.closed || other.onmessage?.({ data }), delay)
      }
    }
    const own: Channel & { postMessage: unknown } = { tab: this, name, postMessage }
    channels.add(own)
    return own as unknown as BroadcastChannel
  }

  close(): void {
    this.closed = true
    for (const channel of this.browser.channels) if (channel.tab === this) this.browser.channels.delete(channel)
    for (const [name, queue] of this.browser.locks) {
      for (const request of queue) if (request.tab === this) this.browser.release(name, request)
    }
  }

  /** Never settles if the tab has closed meanwhile. */
  whileOpen<T>(result: Promise<T>): Promise<T> {
    return result.finally(() => this.closed && new Promise(() => undefined))
  }

  private find({ key, tab }: DraftRef): Draft | undefined {
    const stored = this.browser.records.get(key)
    return stored?.tab === tab ? stored : undefined
  }

  private remove(draft: DraftRef): void {
    if (this.find(draft)) this.browser.records.delete(draft.key)
  }
}

export const sleep = (time: number) => new Promise<void>((resolve) => setTimeout(resolve, time))
