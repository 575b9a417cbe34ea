/** A note with text that the server lacks. */
export interface UnsentNote {
  noteId: string
  /** No request has failed. */
  sending: boolean
}

/** What a tab tells the others. */
interface Status {
  tab: string
  userId: string
  unsent: UnsentNote[]
  /** The others respond with theirs. */
  asks?: boolean
}

/** Milliseconds that a tab without Web Locks waits for responses. */
const responseTime = 500
/** A tab that has not responded for so many milliseconds is frozen or closed. */
const maxSilence = 5_000
/** Milliseconds from the end of a tab until it counts as closed. After a reload, it gets its own drafts back. */
const reloadTime = 2_000

const lockOf = (tab: string) => `nw-tab-${tab}`

/**
 * The other tabs of this browser: which are open, and which notes have unsent text there. Each tab
 * holds a Web Lock for as long as it is open. Pages on plain http have no locks, and ask instead.
 */
export class Tabs {
  /** Another tab has closed, or its unsent notes have changed. */
  onChange: (closed: boolean) => void = () => undefined
  private own: Status
  private readonly others = new Map<string, Status & { receivedAt: number }>()
  /** The tabs whose locks were seen held, and whether they are still open. */
  private readonly watched = new Map<string, boolean>()

  constructor(
    readonly id: string,
    private readonly locks: LockManager | undefined,
    private readonly channel: BroadcastChannel,
  ) {
    this.own = { tab: id, userId: '', unsent: [] }
    void locks?.request(lockOf(id), () => new Promise(() => undefined))
    channel.onmessage = ({ data }: MessageEvent<Status>) => {
      this.others.set(data.tab, { ...data, receivedAt: performance.now() })
      if (data.asks) channel.postMessage(this.own)
      this.onChange(false)
    }
  }

  get hasLocks(): boolean {
    return this.locks !== undefined
  }

  setPerson(userId: string): void {
    this.own = { tab: this.id, userId, unsent: [] }
    this.ask()
  }

  publish(unsent: UnsentNote[]): void {
    if (JSON.stringify(unsent) === JSON.stringify(this.own.unsent)) return
    this.own = { ...this.own, unsent }
    this.channel.postMessage(this.own)
  }

  /** Whether a tab publishes this person's unsent notes. */
  publishes(tab: string): boolean {
    return this.others.get(tab)?.userId === this.own.userId
  }

  /** This person's unsent notes in the other tabs. */
  get unsent(): (UnsentNote & { tab: string })[] {
    return [...this.others.values()]
      .filter(({ tab }) => this.publishes(tab))
      .flatMap(({ tab, unsent }) => unsent.map((note) => ({ ...note, tab })))
      .map((note) => ({ ...note, sending: note.sending && this.responds(note.tab) }))
  }

  /** Returns those of the tabs that are closed. Without Web Locks, that includes frozen ones. */
  async closedAmong(tabs: string[]): Promise<string[]> {
    if (!tabs.length) return []
    this.ask()
    const isOpen = await (this.locks ? this.byLocks(this.locks) : this.byResponses())
    const closed = tabs.filter((tab) => !isOpen(tab))
    for (const tab of closed) this.others.delete(tab)
    return closed
  }

  private ask(): void {
    this.channel.postMessage({ ...this.own, asks: true })
  }

  private responds(tab: string): boolean {
    return performance.now() - (this.others.get(tab)?.receivedAt ?? -Infinity) < maxSilence
  }

  private async byResponses(): Promise<(tab: string) => boolean> {
    await new Promise((resolve) => setTimeout(resolve, responseTime))
    return (tab) => this.responds(tab)
  }

  private async byLocks(locks: LockManager): Promise<(tab: string) => boolean> {
    const { held = [] } = await locks.query()
    return (tab) => {
      if (!this.watched.has(tab) && held.some(({ name }) => name === lockOf(tab))) void this.watch(tab, locks)
      return this.watched.get(tab) ?? false
    }
  }

  /** Waits until a tab has closed, which frees its lock. */
  private async watch(tab: string, locks: LockManager): Promise<void> {
    this.watched.set(tab, true)
    await locks.request(lockOf(tab), () => undefined)
    await new Promise((resolve) => setTimeout(resolve, reloadTime))
    this.watched.set(tab, false)
    this.onChange(true)
  }
}
