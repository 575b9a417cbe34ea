import type { Workspace } from './gen/user'
import type { Send } from './http'
import { ApiError } from './problem'

/**
 * Milliseconds between checks whether a suspended workspace is back; with jitter, so that browsers
 * do not all return at once.
 */
const pause = 15_000

/**
 * Whether the workspace is suspended. Any response can report the suspension. While it lasts, the
 * workspace is polled until it no longer reports it.
 */
export class Suspension {
  private suspended = false
  /** Counts suspensions, to ignore responses to requests from before the current one. */
  private begun = 0
  private checking: Promise<void> | undefined
  private timer: ReturnType<typeof setTimeout> | undefined
  private readonly listeners: ((on: boolean) => void)[] = []

  constructor(
    private readonly ask: () => Promise<Workspace>,
    private readonly random: () => number = Math.random,
  ) {}

  get on(): boolean {
    return this.suspended
  }

  listen(listener: (on: boolean) => void): void {
    this.listeners.push(listener)
  }

  /** A Send that looks for a suspension in each response. */
  watching(send: Send): Send {
    return async <T>(...request: Parameters<Send>) => {
      try {
        return await send<T>(...request)
      } catch (err) {
        if (err instanceof ApiError && err.code === 'workspace-suspended') this.begin()
        throw err
      }
    }
  }

  begin(): void {
    this.begun++
    this.set(true)
  }

  /** Checks now. A failed request changes nothing. */
  check(): Promise<void> {
    this.checking ??= this.question().finally(() => (this.checking = undefined))
    return this.checking
  }

  private async question(): Promise<void> {
    const before = this.begun
    try {
      const { suspended = false, moving } = await this.ask()
      if (before === this.begun) this.set(suspended && !moving)
    } catch {
      // The server is unreachable, too; the next check finds out.
    }
    this.plan()
  }

  private set(on: boolean): void {
    if (this.suspended === on) return
    this.suspended = on
    this.plan()
    for (const listener of this.listeners) listener(on)
  }

  private plan(): void {
    clearTimeout(this.timer)
    if (this.suspended) this.timer = setTimeout(() => void this.check(), pause * (0.7 + 0.6 * this.random()))
  }
}
