import { type Draft, type DraftStore, within } from '../offline/drafts'
import type { Tabs } from './tabs'

/** Milliseconds from one scan to the next. */
const interval = 2_000

export interface OwnershipOptions {
  /** Loads the code that opens a draft in this tab. */
  loadAdopter(): Promise<(draft: Draft) => void>
  /** A result of `stateOf` may have changed. */
  changed(): void
}

/**
 * Gives each draft on the device exactly one owner. A draft belongs to the tab that it names. When
 * that tab has closed, the others try to claim the draft, and the storage lets one of them succeed.
 *
 * Without Web Locks, a frozen tab is taken for closed, and two tabs may send one draft. That is
 * safe, because there a stored edit never changes, and the server applies each key once.
 */
export class DraftOwnership {
  private userId = ''
  /** The person's drafts that name other tabs, as of the last scan. */
  private foreign: Draft[] = []
  /** The records that this tab has adopted. They name another owner if the device cannot write. */
  private readonly adopted = new Set<string>()
  private reading: Promise<void> | undefined
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(
    private readonly tabs: Tabs,
    private readonly drafts: DraftStore,
    private readonly options: OwnershipOptions,
  ) {
    tabs.onChange = (closed) => (closed ? void this.scan() : options.changed())
  }

  /** Resolves when this tab has the person's drafts that had no owner. An empty id means nobody. */
  setPerson(userId: string): Promise<void> {
    this.userId = userId
    this.foreign = []
    this.reading = undefined
    this.tabs.setPerson(userId)
    return this.scan()
  }

  /** The state of a note's unsent text outside this tab; undefined if there is none. */
  stateOf(id: string): 'saving' | 'elsewhere' | undefined {
    const published = this.tabs.unsent.filter(({ noteId }) => noteId === id)
    const isStored = this.foreign.some(({ noteId, tab }) => noteId === id && !this.tabs.publishes(tab))
    if (isStored || published.some(({ sending }) => !sending)) return 'elsewhere'
    return published.length ? 'saving' : undefined
  }

  /** Adopts the drafts of closed tabs, and schedules the next scan. Never rejects. */
  async scan(): Promise<void> {
    clearTimeout(this.timer)
    if (!this.userId) return
    this.timer = setTimeout(() => void this.scan(), interval)
    this.reading ??= this.read()
    await within(interval, this.reading)

    const owners = [...this.foreign, ...this.tabs.unsent].map(({ tab }) => tab)
    const closed = await this.tabs.closedAmong(owners)
    if (owners.length) this.options.changed()
    const orphans = this.foreign.filter((draft) => closed.includes(draft.tab))
    await Promise.all(orphans.map((draft) => this.adopt(draft)))
  }

  private async read(): Promise<void> {
    const { userId, foreign } = this
    const all = await this.drafts.all(userId).catch(() => foreign)
    if (userId !== this.userId) return
    this.reading = undefined
    this.setForeign(all)
  }

  private setForeign(drafts: Draft[]): void {
    const before = this.foreign
    this.foreign = drafts.filter((draft) => draft.tab !== this.tabs.id && !this.adopted.has(recordOf(draft)))
    if (before.length || this.foreign.length) this.options.changed()
  }

  /** If the code or the storage is unavailable, the next scan tries again. */
  private async adopt(found: Draft): Promise<void> {
    const open = await this.options.loadAdopter().catch(() => undefined)
    const draft = open && (await this.drafts.claim(found, this.tabs.id).catch(() => undefined))
    if (!draft || this.adopted.has(recordOf(draft))) return
    this.adopted.add(recordOf(draft))
    open(draft)
    this.setForeign(this.foreign)
  }
}

/** A tab that was frozen may write again under a key that another tab has adopted. */
const recordOf = ({ key, savedAt }: Draft) => `${key} ${savedAt}`
