import type { ImportedNote, ImportedNotes, NewNote } from '@/api/gen/note'
import type { UserList } from '@/api/gen/user'
import type { Request, Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { markdownOfText } from '@/lib/paste/convert'
import { type NewFile, upload } from '../../files/api'
import type { Discussion } from '../convert/note'
import { idFor } from '../plan/id'

/** As in the API. */
const maxComment = 10_000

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

  /** Comments are now this person's, and say who wrote them. `text` is that of the note. */
  async discuss(note: string, text: string, thread: string, { on, suggests, resolved, said }: Discussion) {
    const threads = `/api/v1/notes/${note}/threads`
    const from = on ? text.indexOf(on) : -1
    const anchor = on && from >= 0 ? { version: 1, from, to: from + on.length } : undefined
    for (const [index, { by, at, text: words }] of said.entries()) {
      const suggested = !index && typeof suggests === 'string' ? `→ “${markdownOfText(suggests)}” ` : ''
      const body = `**${markdownOfText(by)}** (${at.slice(0, 10)}): ${suggested}${words}`.slice(0, maxComment)
      if (index) await this.post(`${threads}/${thread}/comments`, { id: idFor(`${thread} ${index}`), body })
      else await this.post(threads, { id: thread, body, anchor })
    }
    if (resolved) await this.request(`${threads}/${thread}`, { method: 'PATCH', body: { resolved } })
  }

  private post(path: string, body: object): Promise<unknown> {
    return this.request(path, { method: 'POST', body })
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
