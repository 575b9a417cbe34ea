import { expect, onTestFinished } from 'vitest'
import type { Note, NoteList } from '@/api/gen/note'
import { startStack } from '../stack'
import { eventually } from '../world'
import { type Page, queriesFor } from './handbook'

export type Workspace = Awaited<ReturnType<typeof startWorkspace>>

/** Starts the program of a checkout, with the pages as the children of one note. */
export async function startWorkspace(pages: Page[], { checkout, site }: { checkout?: string; site?: string }) {
  const { stack, pid, stop } = await startStack({ OPS_PPROF: 'true' }, { checkout })
  onTestFinished(stop)
  let token = ''

  async function send(method: string, path: string, body?: object, as = token): Promise<Response> {
    const isFile = body instanceof Blob
    const type = isFile ? 'application/octet-stream' : 'application/json'
    const headers = { authorization: `Bearer ${as}`, 'content-type': type }
    const request = { method, headers, body: isFile ? body : JSON.stringify(body) }
    const response = await fetch(`${stack.url}/api/v1/${path}`, request)
    if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`)
    return response
  }
  const api = async <T = Note>(method: string, path: string, body?: object) =>
    JSON.parse((await (await send(method, path, body)).text()) || 'null') as T
  const search = (words: string) => api<NoteList>('GET', `notes?match=best&limit=8&q=${words}`)

  /** Waits until the search has all that was written. */
  async function settled(): Promise<void> {
    const { title } = await api('POST', 'notes', { title: `Settled${Date.now()}` })
    await eventually(async () => expect((await search(title)).items[0]?.title).toBe(title), 600_000)
  }

  /** For what an API token may not do. */
  const signIn = async () => (await api<{ accessToken: string }>('POST', 'auth/login', stack.owner)).accessToken

  token = await signIn()
  const top = await api('POST', 'notes', { title: 'Handbook' })
  if (site) await api('POST', `notes/${top.id}/links`, { role: 'viewer', site })
  token = (await api<{ token: string }>('POST', 'me/tokens', { name: 'waits', scope: 'write', expiresInDays: 1 })).token
  for (const page of pages) await api('POST', 'notes', { ...page, parentId: top.id })
  await settled()
  return { ...stack, pid, token, pages, top: top.id, queries: queriesFor(pages), send, api, search, settled, signIn }
}
