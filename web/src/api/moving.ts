import type { Send } from './http'
import { ApiError } from './problem'

/** Milliseconds after the last refused change until a move counts as over. Saving tries again sooner. */
const quiet = 20_000

/** Whether the workspace is moving to another stack, and refuses changes meanwhile. */
export class Moving {
  private timer: ReturnType<typeof setTimeout> | undefined
  onchange: (on: boolean) => void = () => undefined

  /** A Send that learns from each response. Renewing a token works during a move, so it ends none. */
  watching(send: Send): Send {
    return async <T>(...[path, request]: Parameters<Send>) => {
      try {
        const response = await send<T>(path, request)
        if (request?.method && request.method !== 'GET' && !path.includes('/auth/')) this.set(false)
        return response
      } catch (err) {
        if (err instanceof ApiError && err.code === 'workspace-moving') this.set(true)
        throw err
      }
    }
  }

  private set(on: boolean): void {
    clearTimeout(this.timer)
    if (on) this.timer = setTimeout(() => this.set(false), quiet)
    this.onchange(on)
  }
}
