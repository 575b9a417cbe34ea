import type { Send } from './http'
import { ApiError } from './problem'

/** Whether the server refuses changes for a reason that passes: the workspace is moving, or the disk is full. */
export class WritePause {
  private timer: ReturnType<typeof setTimeout> | undefined
  onchange: (on: boolean) => void = () => undefined

  constructor(
    /** The code of the refusals. */
    private readonly code: string,
    /** Milliseconds after the last refusal until the pause counts as over. Saving should try again sooner. */
    private readonly quiet: number,
  ) {}

  /** A Send that learns from each response. Renewing a token can work during a pause, so it ends none. */
  watching(send: Send): Send {
    return async <T>(...[path, request]: Parameters<Send>) => {
      try {
        const response = await send<T>(path, request)
        if (request?.method && request.method !== 'GET' && !path.includes('/auth/')) this.set(false)
        return response
      } catch (err) {
        if (err instanceof ApiError && err.code === this.code) this.set(true)
        throw err
      }
    }
  }

  private set(on: boolean): void {
    clearTimeout(this.timer)
    if (on) this.timer = setTimeout(() => this.set(false), this.quiet)
    this.onchange(on)
  }
}
