import type { UnsentEdit } from '@/lib/merging/client'
import type { Content } from '@/lib/merging/merge'

/** A version of the note from the server. */
export interface Base extends Content {
  version: number
}

/** Text that the server has not confirmed yet. */
export interface Draft {
  /** Names the record. Each owner writes under keys of its own, so that no tab overwrites another's text. */
  key: string
  /** The key of the session, which is the address of a note that was never sent. Up to 0.5.0, `key` was both. */
  session?: string
  userId: string
  /** Missing if the note was never sent. */
  noteId?: string
  base?: Base
  /** The person's text. If there are `edits`, they say how it came from the text of `base`. */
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
  first?: Content & { id?: string }
  createKey: string
  /** The tab that owns the draft. */
  tab: string
  savedAt: number
}

/** Refers to a stored draft for as long as it has this owner. */
export type DraftRef = Pick<Draft, 'key' | 'tab'>

/** Stores drafts on the device. Each call is one transaction. */
export interface DraftStore {
  put(draft: Draft, replaces?: DraftRef): Promise<void>
  remove(draft: DraftRef): Promise<void>
  /**
   * Makes a tab the owner, and returns the draft as it is stored now; undefined if another tab was
   * faster. If the device can read but not write, the draft still names the previous owner.
   */
  claim(draft: DraftRef, tab: string): Promise<Draft | undefined>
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
  async function run<T>(mode: IDBTransactionMode, work: (store: IDBObjectStore) => T): Promise<T> {
    const tx = (await open()).transaction(storeName, mode)
    const result = work(tx.objectStore(storeName))
    return new Promise((resolve, reject) => {
      tx.oncomplete = () => resolve(result)
      tx.onabort = tx.onerror = () => reject(tx.error ?? new Error('the draft was not stored'))
    })
  }
  return {
    put: (draft, replaces) =>
      run('readwrite', (store) => {
        store.put(draft)
        if (replaces) withDraft(store, replaces, ({ key }) => store.delete(key))
      }),
    remove: (draft) => run('readwrite', (store) => withDraft(store, draft, ({ key }) => store.delete(key))),
    async claim(draft, tab) {
      let found: Draft | undefined
      try {
        await run('readwrite', (store) => withDraft(store, draft, (stored) => store.put({ ...(found = stored), tab })))
        return found && { ...found, tab }
      } catch (err) {
        if (!found) throw err
        return found
      }
    },
    async all(userId) {
      const request = await run('readonly', (store) => store.index('userId').getAll(userId))
      return (request.result as Draft[]).sort((a, b) => a.savedAt - b.savedAt)
    },
  }
}

function withDraft(store: IDBObjectStore, { key, tab }: DraftRef, use: (stored: Draft) => void): void {
  const request = store.get(key) as IDBRequest<Draft | undefined>
  request.onsuccess = () => request.result?.tab === tab && use(request.result)
}

/** The result of a call to the device's storage, which can hang; undefined after `timeout` milliseconds. */
export function within<T>(timeout: number, call: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, timeout)
    void call.then(resolve, reject).finally(() => clearTimeout(timer))
  })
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
