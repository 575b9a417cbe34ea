import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { notesIn } from '../plan/existing'

/** Requests at the same time. */
const workers = 4

/**
 * Moves the notes that an import has created to the trash. A note would take along those below it, so it stays if
 * one of them is not from the import. Returns how many stay.
 */
export async function undo(
  send: Send,
  created: ReadonlySet<string>,
  progress: (share: number) => void,
): Promise<number> {
  const notes = await notesIn(send)
  const going = new Set([...created].filter((id) => notes.has(id)))
  const present = going.size
  for (const { id, parentId } of notes.values()) {
    if (created.has(id)) continue
    for (let above = parentId; above && going.has(above); above = notes.get(above)!.parentId) going.delete(above)
  }
  const tops = [...going].filter((id) => !going.has(notes.get(id)!.parentId ?? ''))
  const left = tops.values()
  let done = 0
  async function work(): Promise<void> {
    for (const id of left) {
      await send(`/api/v1/notes/${id}`, { method: 'DELETE' }).catch(unlessGone)
      progress(++done / tops.length)
    }
  }
  await Promise.all(Array.from({ length: workers }, work))
  return present - going.size
}

function unlessGone(err: unknown): void {
  if (!(err instanceof ApiError) || err.status !== 404) throw err
}
