import { useQuery, useQueryClient } from '@tanstack/vue-query'
import { forgetNotes } from '@/data/offline/kept'
import { type DeviceCopy, records, storedNotes } from '@/data/offline/pinned/records'
import { syncPinned } from '@/data/offline/pinned/sync'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'
import { download } from '../files/name'

const maxBytes = 100_000_000
const maxTitles = 100
/** Milliseconds between two syncs without an event. A hidden tab follows no events. */
const interval = 10 * 60_000

/** Keeps the pinned notes on the device for as long as it is in use. */
export function useDeviceCopy() {
  const { notes, send } = useRuntime()
  const client = useQueryClient()
  /** A note that is only unpinned stays like any other that was opened. */
  async function lostOf(ids: string[]): Promise<string[]> {
    const lost = new Set(ids)
    for (let from = 0; from < ids.length; from += maxTitles) {
      for (const { id } of await notes.titles(ids.slice(from, from + maxTitles))) lost.delete(id)
    }
    return [...lost]
  }
  async function sync(signal: AbortSignal): Promise<DeviceCopy> {
    const copy = await syncPinned({
      records,
      list: () => notes.pinned(signal),
      note: (id) => notes.read(id, { signal }),
      picture: (id) => download(send, `/api/v1/files/${id}`, { signal }),
      dropped: async (ids) => forgetNotes(client, await lostOf(ids)),
      signal,
      maxBytes,
    })
    await keepDrawingCode()
    return copy
  }
  return useQuery({
    queryKey: keys.device,
    // Tabs take turns. Pages on plain http have no locks.
    queryFn: ({ signal }) => navigator.locks?.request('nw-pinned', { signal }, () => sync(signal)) ?? sync(signal),
    refetchInterval: interval,
    refetchIntervalInBackground: true,
  })
}

/** Diagrams, formulas and blocks of code load their programs when they are first shown. */
async function keepDrawingCode(): Promise<void> {
  const needsIt = (await storedNotes()).some(({ body }) => /```|~~~|\$/.test(body))
  if (needsIt) void navigator.serviceWorker?.ready.then(({ active }) => active?.postMessage({ used: 'all code' }))
}
