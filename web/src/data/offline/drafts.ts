import type { UnsentEdit } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'

/** A version of the note from the server. */
export interface Base extends Content {
  version: number
}

/** Text that the server has not confirmed yet. */
export interface Draft {
  key: string
  userId: string
  /** Missing if the note was never sent. */
  noteId?: string
  base?: Base
  /**
   * The person's text. If there are `edits`, they say how it came from the text of `base`; a tab
   * with an older version of this app reads only the text.
   */
  mine: Content
  edits?: UnsentEdit[]
  /** The version that title and tags of `base` belong to; missing if it is that of the text. */
  fieldsVersion?: number
  /** The titles that were sent without a response. */
  sentTitles?: string[]
  /** `base` is not a version that the server has, so the edits must not be sent. */
  diverged?: boolean
  /** The person's unfinished merge of a conflict, in drafts of earlier versions of this app. */
  wanted?: Content
  /** The content of the first request to create the note; a retry must send the same. */
  first?: Content
  createKey: string
  /** The tab that has the draft open. */
  tab: string
  savedAt: number
}

/** Stores drafts on the device. */
export interface DraftStore {
  put(draft: Draft): Promise<void>
  remove(key: string): Promise<void>
  /** A person's drafts, oldest first. */
  all(userId: string): Promise<Draft[]>
}

const storeName = 'drafts'

/** Drafts in IndexedDB. Every method rejects if the browser does not allow storage. */
export function indexedDrafts(factory: IDBFactory = indexedDB, name = 'noteworks'): DraftStore {
  let opening: Promise<IDBDatabase> | undefined
  const open = () =>
    (opening ??= openDatabase(factory, name, () => (opening = undefined)).catch((err: unknown) => {
      opening = undefined
      throw err
    }))
  const run = async <T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> => {
    const tx = (await open()).transaction(storeName, mode)
    const request = work(tx.objectStore(storeName))
    return new Promise((resolve, reject) => {
      tx.oncomplete = () => resolve(request.result)
      tx.onabort = tx.onerror = () => reject(tx.error ?? new Error('the draft was not stored'))
    })
  }
  return {
    put: async (draft) => void (await run('readwrite', (store) => store.put(draft))),
    remove: async (key) => void (await run('readwrite', (store) => store.delete(key))),
    all: async (userId) => {
      const drafts = await run<Draft[]>('readonly', (store) => store.index('userId').getAll(userId))
      return drafts.sort((a, b) => a.savedAt - b.savedAt)
    },
  }
}

function openDatabase(factory: IDBFactory, name: string, closed: () => void): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = factory.open(name, 1)
    request.onupgradeneeded = () => {
      request.result.createObjectStore(storeName, { keyPath: 'key' }).createIndex('userId', 'userId')
    }
    request.onerror = () => reject(request.error ?? new Error('the device store cannot be opened'))
    request.onsuccess = () => {
      const db = request.result
      db.onclose = closed
      db.onversionchange = () => {
        db.close()
        closed()
      }
      resolve(db)
    }
  })
}
