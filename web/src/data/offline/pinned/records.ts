// What the device has of the pinned notes. Each note and each picture is a record of its own.
import { clear, createStore, delMany, entries, get, set } from 'idb-keyval'
import { ours } from '@/api/base'
import type { NoteItem, NoteRef } from '@/api/gen/note'

/** Milliseconds without the server after which nothing on the device is shown any more. */
export const maxAge = 14 * 24 * 3_600_000

export interface StoredNote {
  /** Its version is that of `body`. */
  item: NoteItem
  body: string
  /** The ids of the files that `body` shows. */
  pictures: string[]
  /** Its place in the server's list, which has siblings in their order. */
  order: number
  /** When the server last listed it. */
  listedAt: number
}

/** A picture that did not fit has only its size, so that it is not downloaded again and again. */
export type StoredPicture = File | { size: number }

/** What the last complete sync has left. */
export interface DeviceCopy {
  syncedAt: number
  ids: string[]
  pictures: number
  bytes: number
  /** The pinned notes of which some part is missing. */
  incomplete: NoteRef[]
  missingPictures: number
}

const storeOf = (name: string) => createStore(ours(`noteworks-pinned-${name}`), name)
const stores = { notes: storeOf('notes'), pictures: storeOf('pictures'), summary: storeOf('summary') }

function table<Value>(store: typeof stores.notes) {
  return {
    all: async () => new Map(await entries<string, Value>(store)),
    get: (id: string) => get<Value>(id, store),
    put: (id: string, value: Value) => set(id, value, store),
    remove: (ids: string[]) => delMany(ids, store),
  }
}

export const records = {
  notes: table<StoredNote>(stores.notes),
  pictures: table<StoredPicture>(stores.pictures),
  summary: table<DeviceCopy>(stores.summary),
}
export type Records = typeof records

export const forgetPinned = (): Promise<unknown> => Promise.all(Object.values(stores).map((store) => clear(store)))

/** The notes on the device, in their order. It deletes all of them if the server has been away for too long. */
export async function storedNotes(): Promise<StoredNote[]> {
  const all = [...(await records.notes.all()).values()]
  const fresh = all.filter(({ listedAt }) => Date.now() - listedAt < maxAge)
  if (all.length && !fresh.length) await forgetPinned()
  return fresh.sort((a, b) => a.order - b.order)
}

export async function storedPicture(id: string): Promise<File | undefined> {
  const picture = await records.pictures.get(id).catch(() => undefined)
  return picture instanceof File ? picture : undefined
}
