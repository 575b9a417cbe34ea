import type { Draft, DraftStore } from '../offline/drafts'

/** Milliseconds between two writes of a draft to the device. */
const [pause, longest] = [200, 1_000]
/** Within these limits, writing takes this part of the time: long texts are written less often. */
const share = 0.1

/** Keeps one session's draft on the device up to date. */
export class DraftKeeper {
  /** The browser cannot store drafts. */
  fails = false
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Milliseconds that the last write took. */
  private took = 0
  private storing: Promise<void> = Promise.resolve()

  constructor(
    private readonly store: DraftStore,
    private readonly key: string,
    /** The session's state at the time of the write; undefined if everything is saved. */
    private readonly draft: () => Draft | undefined,
    /** `fails` has changed. */
    private readonly changed: () => void,
    /** There is a draft on the device. */
    private stored = false,
  ) {}

  soon(): void {
    this.timer ??= setTimeout(() => void this.write(), this.stored ? Math.min(longest, Math.max(pause, this.took / share)) : 0)
  }

  /** Resolves when the state is on the device, or could not be stored. */
  write(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    return (this.storing = this.storing.then(() => this.put()))
  }

  private async put(): Promise<void> {
    const failed = this.fails
    const began = performance.now()
    try {
      const draft = this.draft()
      if (draft) {
        await this.store.put(draft)
        if (this.stored) this.took = performance.now() - began // the first write also opens the store
        this.stored = true
      } else if (this.stored) {
        await this.store.remove(this.key)
        this.stored = false
      }
      this.fails = false
    } catch {
      this.fails = true
    }
    if (failed !== this.fails) this.changed()
  }
}
