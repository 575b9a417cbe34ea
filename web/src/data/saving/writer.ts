import { randomHex } from '@/api/random'
import { type Draft, type DraftRef, type DraftStore, within } from '../offline/drafts'

/**
 * Milliseconds between two writes of a draft to the device. Without exclusive ownership, each write
 * ends an edit and so costs a request.
 */
const pause = { exclusive: 200, shared: 500, longest: 1_000 }
/** Within these limits, writing takes this part of the time: long texts are written less often. */
const share = 0.1
/** A write that takes more milliseconds counts as failed until it ends. */
const timeout = 5_000

export interface WriterOptions {
  /** No other tab opens the draft. Otherwise each write gets a new key, because that tab may use the last one. */
  exclusive: boolean
  /** The stored draft that the session continues. */
  adopted?: DraftRef
  /** The session's state at the time of the write; undefined if everything is saved. */
  draft(): Omit<Draft, 'key'> | undefined
  /** `fails` has changed. */
  changed(): void
}

/** Keeps one session's draft on the device up to date. */
export class DraftWriter {
  /** The browser cannot store drafts. */
  fails = false
  private key = randomHex(8)
  private stored: DraftRef | undefined
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Milliseconds that the last write took. */
  private took = 0
  private running = 0
  private queue: Promise<void> = Promise.resolve()

  constructor(
    private readonly store: DraftStore,
    private readonly options: WriterOptions,
  ) {
    this.stored = options.adopted
  }

  /** Whether the last write has ended, and succeeded. */
  get isDone(): boolean {
    return !this.fails && this.running === 0
  }

  soon(): void {
    const least = this.options.exclusive ? pause.exclusive : pause.shared
    const delay = this.stored || this.fails ? Math.min(pause.longest, Math.max(least, this.took / share)) : 0
    this.timer ??= setTimeout(() => void this.write(), delay)
  }

  /** Resolves when the state is on the device, or could not be stored in time. */
  async write(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    this.queue = this.queue.then(() => this.put()).then(() => this.setFails(false), () => this.setFails(true))
    this.running++
    const ended = await within(timeout, this.queue.then(() => true))
    this.running--
    if (!ended) this.setFails(true)
  }

  private async put(): Promise<void> {
    const began = performance.now()
    const { stored } = this
    const draft = this.options.draft()
    if (!draft) {
      if (stored) await this.store.remove(stored)
      this.stored = undefined
      return
    }
    if (!this.options.exclusive) this.key = randomHex(8)
    const { key } = this
    await this.store.put({ ...draft, key }, stored?.key === key ? undefined : stored)
    if (stored) this.took = performance.now() - began // the first write also opens the store
    this.stored = { key, tab: draft.tab }
  }

  private setFails(fails: boolean): void {
    if (this.fails === fails) return
    this.fails = fails
    this.options.changed()
  }
}
