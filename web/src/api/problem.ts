import type { Note, Problem } from './gen/note'
import type { FactorQuestion } from './gen/user'

/** What only some problems have. */
type Members = Pick<ApiError, 'current' | 'secondFactor' | 'received'>

/** A failed request: an error response, or no response at all. */
export class ApiError extends Error {
  override readonly name = 'ApiError'
  readonly field?: string
  /** The current note, if the change was based on an old version. */
  readonly current?: Note
  /** What to answer, if a password is not enough. */
  readonly secondFactor?: FactorQuestion
  /** Milliseconds the server asks to wait. */
  readonly retryAfter?: number
  /** How many bytes of a file have arrived, if a part of it began elsewhere. */
  readonly received?: number
  /** A proxy in front of the server refused a request of so many bytes. Some tell their name. */
  readonly tooLargeFor?: { proxy: string; bytes: number }
  /** The id of the trace, if the server failed and recorded it. */
  readonly recordedTrace?: string

  constructor(
    /** The HTTP status; 0 without a response. */
    readonly status: number,
    /** The stable code of the problem; `unreachable` without a response. */
    readonly code: string,
    readonly detail: string,
    readonly traceId: string,
    more: Members & Pick<ApiError, 'field' | 'retryAfter' | 'tooLargeFor' | 'recordedTrace'> = {},
  ) {
    super(detail || code)
    Object.assign(this, more)
  }

  /** The workspace or a proxy has reached a limit. The same request can succeed once there is room. */
  get full(): boolean {
    return (this.status === 403 && this.code.endsWith('-limit-reached')) || !!this.tooLargeFor
  }

  /** The same request may succeed later. */
  get temporary(): boolean {
    return this.status === 0 || this.status === 408 || this.status === 429 || this.status >= 500
  }
}

export const unreachable = (traceId: string) => new ApiError(0, 'unreachable', '', traceId)

/**
 * The error of an unsuccessful response. Responses without a problem document get the code
 * `http-<status>`. `sent` is the body of the request.
 */
export async function problemOf(answer: Response, traceId: string, sent?: unknown): Promise<ApiError> {
  const body = await problemBody(answer)
  const refusedByProxy = answer.status === 413 && !body.code
  const wait = Number(answer.headers.get('Retry-After'))
  // A database that has lost the workspace says nothing about the note, so the page keeps it and tries again.
  const outage = body.code === 'workspace-not-found' && /\/api\/v1\/notes\b/.test(answer.url)
  const status = outage ? 503 : answer.status
  return new ApiError(status, body.code ?? `http-${answer.status}`, body.detail ?? '', body.traceId ?? traceId, {
    field: body.field,
    current: body.current,
    secondFactor: body.secondFactor,
    retryAfter: Number.isFinite(wait) && wait > 0 ? wait * 1000 : undefined,
    received: body.received,
    recordedTrace: body.traceRecorded ? body.traceId : undefined,
    tooLargeFor: refusedByProxy ? { proxy: answer.headers.get('Server') ?? '', bytes: new Blob([sent instanceof Blob ? sent : JSON.stringify(sent)]).size } : undefined,
  })
}

async function problemBody(answer: Response): Promise<Partial<Problem> & Members> {
  if (!answer.headers.get('Content-Type')?.includes('json')) return {}
  try {
    const body: unknown = await answer.json()
    return typeof body === 'object' && body !== null ? body : {}
  } catch {
    return {}
  }
}

/** Whether an error means that the server is down or cannot be reached. */
export const isOutage = (err: unknown): boolean =>
  err instanceof ApiError && (err.status === 0 || err.status >= 500) && err.code !== 'workspace-suspended'
