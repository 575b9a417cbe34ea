import { base } from './base'
import { serverClock } from './clock'
import { ApiError, problemOf, unreachable } from './problem'
import { newTrace, type Trace } from './trace'

export interface Request {
  method?: 'GET' | 'POST' | 'PATCH' | 'PUT' | 'DELETE'
  /** Empty values are left out. A list that was kept on the device has null as its first cursor. */
  query?: Record<string, string | number | boolean | null | undefined>
  /** Sent as JSON, or as it is if it is a Blob. */
  body?: unknown
  headers?: Record<string, string>
  signal?: AbortSignal
  /** Timeout in milliseconds; default 30 s. */
  timeout?: number
  /** The browser finishes a short request even when the page closes. */
  outlivesPage?: boolean
  /** The action this request belongs to; default a new one. */
  trace?: Trace
  /** The answer is a file, returned as a Blob. */
  file?: boolean
  /** Gets the headers of a successful response. */
  onHeaders?(headers: Headers): void
}

/**
 * Sends one request and returns its JSON body or file (undefined for 202 and 204). Throws ApiError, and
 * AbortError when aborted.
 */
export type Send = <T>(path: string, request?: Request) => Promise<T>

const defaultTimeout = 30_000
/** Browsers limit the bodies of all requests that outlive the page to 64 KiB. */
const maxOutliving = 16_000

/** A Send without credentials. */
export function sender(fetcher: typeof fetch = (...args) => fetch(...args)): Send {
  return async function send<T>(path: string, request: Request = {}): Promise<T> {
    const trace = request.trace ?? newTrace()
    const sent = Date.now()
    const answer = await attempt(fetcher, path, request, trace)
    const serverTime = Number(answer.headers.get('Server-Time'))
    if (serverTime && !request.file) serverClock.observe(serverTime, sent, Date.now()) // a file may come from a cache
    if (!answer.ok) throw await problemOf(answer, trace.id, request.body)
    request.onHeaders?.(answer.headers)
    if (answer.status === 202 || answer.status === 204) return undefined as T
    try {
      return (await (request.file ? answer.blob() : answer.json())) as T
    } catch (err) {
      if (request.signal?.aborted) throw err
      throw unreachable(trace.id) // the connection broke during the response, or another server than the gateway answered
    }
  }
}

async function attempt(fetcher: typeof fetch, path: string, request: Request, trace: Trace): Promise<Response> {
  const limit = AbortSignal.timeout(request.timeout ?? defaultTimeout)
  const isFile = request.body instanceof Blob
  const body = request.body === undefined || isFile ? (request.body as Blob | undefined) : JSON.stringify(request.body)
  try {
    return await fetcher(base + path + queryOf(request.query), {
      method: request.method ?? 'GET',
      headers: {
        Accept: 'application/json',
        ...(body === undefined ? {} : { 'Content-Type': isFile ? 'application/octet-stream' : 'application/json' }),
        ...request.headers,
        traceparent: trace.parent(),
      },
      body,
      keepalive: request.outlivesPage && typeof body === 'string' && body.length < maxOutliving,
      credentials: 'same-origin',
      signal: request.signal ? either(request.signal, limit) : limit,
    })
  } catch (err) {
    if (request.signal?.aborted) throw err
    throw unreachable(trace.id)
  }
}

/** In place of `AbortSignal.any`, which iOS has only from 17.4. */
function either(...signals: AbortSignal[]): AbortSignal {
  const both = new AbortController()
  for (const signal of signals) {
    if (signal.aborted) both.abort(signal.reason)
    signal.addEventListener('abort', () => both.abort(signal.reason), { signal: both.signal })
  }
  return both.signal
}

function queryOf(query: Request['query'] = {}): string {
  const params = new URLSearchParams()
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== null && value !== '') params.set(name, String(value))
  }
  const text = params.toString()
  return text && `?${text}`
}

interface Tokens {
  /** A valid access token; renewed first if it expires soon. */
  token(): Promise<string>
  /** A newer token than the rejected one. */
  renew(refused: string): Promise<string>
}

/**
 * A Send for the person who is signed in. If the server rejects the token, renews it and sends the
 * request once more.
 */
export function authorized(send: Send, tokens: Tokens): Send {
  return async function authorizedSend<T>(path: string, request: Request = {}): Promise<T> {
    const traced = { ...request, trace: request.trace ?? newTrace() }
    const bearing = (token: string) =>
      send<T>(path, { ...traced, headers: { ...traced.headers, Authorization: `Bearer ${token}` } })
    const token = await tokens.token()
    try {
      return await bearing(token)
    } catch (err) {
      if (!(err instanceof ApiError) || err.status !== 401) throw err
      return bearing(await tokens.renew(token))
    }
  }
}
