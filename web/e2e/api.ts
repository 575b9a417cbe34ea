import { stack } from './world'

/** Calls the REST API without a browser. An empty token sends none. */
export async function api<T>(token: string, method: string, path: string, body?: object): Promise<T> {
  const headers = { ...(token && { Authorization: `Bearer ${token}` }), ...(body && { 'Content-Type': 'application/json' }) }
  const answer = await fetch(`${stack().url}/api/v1/${path}`, { method, headers, body: body && JSON.stringify(body) })
  if (!answer.ok) throw new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`)
  return (answer.status === 204 ? undefined : await answer.json()) as T
}
