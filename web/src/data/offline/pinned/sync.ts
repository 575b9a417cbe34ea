// Brings the device's copy of the pinned notes up to date. It never touches drafts, which have a store of their own.
import type { Note, NoteItem, PinnedList } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import type { DeviceCopy, Records, StoredNote, StoredPicture } from './records'

export interface Sync {
  records: Records
  list(): Promise<PinnedList>
  note(id: string): Promise<Note>
  picture(id: string): Promise<File>
  /** These notes are no longer listed. */
  dropped(ids: string[]): Promise<unknown>
  /** Nothing is stored after it has aborted, because the person may have signed out. */
  signal: AbortSignal
  maxBytes: number
}

/** The ids of the files that a text shows as pictures. */
async function picturesIn(body: string): Promise<string[]> {
  if (!body.includes('/files/')) return []
  const { markdown } = await import('@/lib/markdown/render')
  const images = markdown.parse(body, {}).flatMap(({ children }) => children?.filter(isImage) ?? [])
  return images.flatMap((image) => /^\/files\/([0-9a-f-]{36})/.exec(String(image.attrGet('src')))?.[1] ?? [])
}
const isImage = ({ type }: { type: string }) => type === 'image'

/** Lists first, so a failed list deletes nothing. What has arrived before a later failure stays. */
export async function syncPinned(sync: Sync): Promise<DeviceCopy> {
  const { items, incomplete } = await sync.list()
  const stored = await sync.records.notes.all()
  const listed = new Set(items.map(({ id }) => id))
  const dropped = [...stored.keys()].filter((id) => !listed.has(id))
  await sync.dropped(dropped)
  await sync.records.notes.remove(dropped)
  const stillShown = items.flatMap(({ id }) => stored.get(id)?.pictures ?? [])
  await removePicturesExcept(sync, stillShown)

  const copy: DeviceCopy = { syncedAt: Date.now(), ids: [], pictures: 0, bytes: 0, incomplete, missingPictures: 0 }
  const pictures = new Set<string>()
  for (const [order, item] of items.entries()) {
    const shown = await addNote(sync, copy, { item, order, listedAt: copy.syncedAt }, stored.get(item.id))
    for (const id of shown) pictures.add(id)
  }
  await removePicturesExcept(sync, [...pictures])
  for (const id of pictures) await addPicture(sync, copy, id)
  sync.signal.throwIfAborted()
  await sync.records.summary.put('', copy)
  return copy
}

async function removePicturesExcept({ records }: Sync, needed: string[]): Promise<void> {
  const unused = await records.pictures.all()
  for (const id of needed) unused.delete(id)
  await records.pictures.remove([...unused.keys()])
}

/** Undefined if it has gone since the list was made. */
const unlessGone = <Value>(request: Promise<Value>): Promise<Value | undefined> =>
  request.catch((err: unknown) => {
    if (err instanceof ApiError && err.status === 404) return undefined
    throw err
  })

type Listed = Omit<StoredNote, 'body' | 'pictures'>

/** Returns the pictures of the text that is on the device then. */
async function addNote(sync: Sync, copy: DeviceCopy, listed: Listed, stored?: StoredNote): Promise<string[]> {
  const { item } = listed
  const hasRoom = copy.bytes < sync.maxBytes
  const isCurrent = stored?.item.version === item.version
  const text = !hasRoom ? undefined : isCurrent ? { ...item, body: stored.body } : await unlessGone(sync.note(item.id))
  const pictures = isCurrent ? stored.pictures : await picturesIn(text?.body ?? '')
  sync.signal.throwIfAborted()
  if (!text) {
    await sync.records.notes.remove([item.id])
    if (!hasRoom) leaveOut(copy, item)
    return []
  }
  const { body, version, title, tags } = text // it may be newer than the list
  await sync.records.notes.put(item.id, { ...listed, item: { ...item, version, title, tags }, body, pictures })
  copy.ids.push(item.id)
  copy.bytes += new Blob([body]).size
  return pictures
}

function leaveOut(copy: DeviceCopy, item: NoteItem): void {
  const { id, title } = item.path?.findLast((above) => copy.ids.includes(above.id)) ?? item
  if (!copy.incomplete.some((other) => other.id === id)) copy.incomplete.push({ id, title })
}

async function addPicture(sync: Sync, copy: DeviceCopy, id: string): Promise<void> {
  const fits = ({ size }: StoredPicture) => copy.bytes + size <= sync.maxBytes
  const stored = await sync.records.pictures.get(id)
  const isSettled = copy.bytes >= sync.maxBytes || stored instanceof File || (stored && !fits(stored))
  const found = isSettled ? stored : await sync.picture(id).catch(() => undefined) // it counts as missing
  sync.signal.throwIfAborted()
  if (found && fits(found)) {
    if (found !== stored) await sync.records.pictures.put(id, found)
    copy.pictures++
    copy.bytes += found.size
    return
  }
  if (found) await sync.records.pictures.put(id, { size: found.size })
  copy.missingPictures++
}
