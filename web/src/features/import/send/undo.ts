import type { Send } from '@/api/http'
import { ApiError } from '@/api/problem'
import { notesIn } from '../plan/existing'

/** Requests at the same time. */
const workers = 4

/**
 * Moves the notes that an import has created to the trash. A note would take along those below it, so it stays if
 * one of them is not from the import, also if the person cannot see that one. Returns how many stay.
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
  const refused = new Set<string>()
  let done = 0
  async function work(): Promise<void> {
    for (const id of left) {
      await send(`/api/v1/notes/${id}`, { method: 'DELETE' }).catch((err: unknown) => {
        if (err instanceof ApiError && err.code === 'hidden-notes-below') refused.add(id)
        else unlessGone(err)
      })
      progress(++done / tops.length)
    }
  }
  await Promise.all(Array.from({ length: workers }, work))
  const stays = (id = ''): boolean => refused.has(id) || (going.has(id) && stays(notes.get(id)!.parentId))
  return present - [...going].filter((id) => !stays(id)).length
}

function unlessGone(err: unknown): void {
  if (!(err instanceof ApiError) || err.status !== 404) throw err
}
