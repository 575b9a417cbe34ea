import type { ImportedNote, ImportedNotes, NewNote } from '@/api/gen/note'
import type { UserList } from '@/api/gen/user'
import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { type NewFile, upload } from '../../files/api'

/** The server does not know a field of the notes, such as the mark of a draft. */
export const tooOld = 'server-too-old'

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
    }).catch((err: unknown) => {
      throw err instanceof ApiError && err.code === 'unknown-field' ? new ApiError(err.status, tooOld, '', '') : err
    })
    // An attempt whose response was lost may have created them.
    return attempts > 1 ? response.items.map((one) => ({ ...one, existed: false })) : response.items
  }

  people(name: string): Promise<UserList> {
    return this.retried(() => this.send('/api/v1/users', { query: { q: name, limit: 100 } }))
  }

  upload(file: NewFile): Promise<void> {
    return this.retried(() => upload(this.send, file, () => undefined))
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
