import type { ImportedNote, ImportedNotes, ImportedThread, NewNote } from '@/api/gen/note'
import type { UserList } from '@/api/gen/user'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { type NewFile, upload } from '../../files/api'
import { idFor } from '../plan/id'

/** The requests of an import. Each is repeated while the server is busy or down, for about two minutes. */
export class Requests {
  constructor(
    private readonly send: Send,
    private readonly signal?: AbortSignal,
  ) {}

  /** Returns the notes that are there now. Throws if all are refused. */
  async create(items: NewNote[]): Promise<ImportedNote[]> {
    let attempts = 0
    const response = await this.retried(() => {
      attempts++
      return this.send<ImportedNotes>('/api/v1/import', { method: 'POST', body: { items } })
    })
    // An attempt whose response was lost may have created them.
    return attempts > 1 ? response.items.map((one) => ({ ...one, existed: false })) : response.items
  }

  people(name: string): Promise<UserList> {
    return this.request('/api/v1/users', { query: { q: name, limit: 100 } })
  }

  upload(file: NewFile): Promise<void> {
    return this.retried(() => upload(this.send, file, () => undefined))
  }

  mark(note: string, mark: 'pin' | 'archive'): Promise<void> {
    return this.request(`/api/v1/notes/${note}/${mark}`, { method: 'PUT' })
  }

  /** Adds a thread to a new note, whose body is `text`. Its ids are derived from `name`. */
  async discuss(
    note: string,
    text: string,
    name: string,
    { quote, resolved, comments }: ImportedThread,
  ): Promise<void> {
    const [first, ...replies] = comments.map((body, at) => ({ id: idFor(`${name} ${at}`), body }))
    const threads = `/api/v1/notes/${note}/threads`
    const from = quote ? text.indexOf(quote) : -1
    const anchor = quote && from >= 0 ? { version: 1, from, to: from + quote.length } : undefined
    await this.request(threads, { method: 'POST', body: { ...first, anchor } })
    for (const body of replies) await this.request(`${threads}/${first!.id}/comments`, { method: 'POST', body })
    if (resolved) await this.request(`${threads}/${first!.id}`, { method: 'PATCH', body: { resolved } })
  }

  private request<T>(path: string, request: Request): Promise<T> {
    return this.retried(() => this.send<T>(path, request))
  }

  private async retried<T>(request: () => Promise<T>): Promise<T> {
    for (let wait = 500; ; wait *= 2) {
      try {
        return await request()
      } catch (err) {
        if (!(err instanceof ApiError) || !err.temporary || wait > 60_000 || this.signal?.aborted) throw err
        await new Promise((over) => setTimeout(over, err.retryAfter ?? wait))
      }
    }
  }
}
