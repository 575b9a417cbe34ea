import { defineStore } from 'pinia'
import { shallowReactive, watch } from 'vue'
import type { LiveEvent } from '@/api/live/events'
import { namedAt } from '@/lib/markdown/named'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'

/** What a note, a person or a group is called. */
export interface Name {
  present: string
  /** Of a note: the titles that it had. */
  earlier?: string[]
  /** Of a person who is deactivated. */
  left?: boolean
}

type Kind = NonNullable<ReturnType<typeof namedAt>>['kind']

/** How many names one request asks for. */
const atOnce = 100
/** Milliseconds after which a name is read again when it is shown anew. Not all changes have an event. */
const maxAge = 30_000

/** Today's names of what links lead to. */
export const useNames = defineStore('names', () => {
  const { notes, people } = useRuntime()
  /** By id; null if it is gone or the person may not know it. */
  const names = shallowReactive(new Map<string, Name | null>())
  const asked = new Map<string, { kind: Kind; at: number; ids: string[]; done: Promise<void> }>()
  /** The requests that are sent when the present task ends. */
  const next = new Map<Kind, { ids: string[]; done: Promise<void> }>()

  const session = useSession()
  watch(() => session.user?.id, () => [names, asked].forEach((known) => known.clear())) // the next person may not know them

  const readers: Record<Kind, (ids: string[]) => Promise<({ id: string } & Name)[]>> = {
    n: async (ids) => (await notes.titles(ids)).map(({ id, title, earlier }) => ({ id, present: title, earlier })),
    people: async (ids) => (await people.withIds(ids)).map(({ id, name, active }) => ({ id, present: name, left: !active })),
    groups: async () => (await people.groups()).map(({ id, name }) => ({ id, present: name })),
  }

  /** Undefined while it is not known. */
  const at = (address: string): Name | null | undefined => names.get(namedAt(address)?.id ?? '')

  /** Reads a name, unless it is fresh. Never rejects. */
  async function want(address: string): Promise<void> {
    const { kind, id } = namedAt(address) ?? {}
    if (!kind || !id || id === 'everybody') return
    const last = asked.get(id)
    await (last && Date.now() - last.at < maxAge ? last.done : ask(kind, id))
  }

  function ask(kind: Kind, id: string): Promise<void> {
    let request = next.get(kind)
    if (!request || request.ids.length === atOnce) {
      const ids: string[] = []
      next.set(kind, (request = { ids, done: Promise.resolve().then(() => read(kind, ids)) }))
    }
    request.ids.push(id)
    asked.set(id, { kind, at: Date.now(), ...request })
    return request.done
  }

  async function read(kind: Kind, ids: string[]): Promise<void> {
    next.delete(kind)
    try {
      const found = new Map((await readers[kind](ids)).map((name) => [name.id, name]))
      for (const id of ids) if (asked.get(id)?.ids === ids) names.set(id, found.get(id) ?? null) // unless a later one knows more
    } catch {
      for (const id of ids) asked.delete(id) // links keep their words
    }
  }

  /** Reads the names again that events may have changed. Sharing and deleting also reach the notes below. */
  function hear(events: LiveEvent[]): void {
    const isWide = events.some(({ type }) => /^note\.v1\.(?:Note(?:Shared|Unshared|Trashed|Restored|Deleted|Moved|Restricted)|AccessChanged)$/.test(type))
    const changed = new Set(
      events.flatMap((event) => {
        if (event.type === 'note.v1.NoteChanged') return event.data.title === undefined || event.data.title === names.get(event.data.noteId)?.present ? [] : event.data.noteId
        return 'userId' in event.data ? event.data.userId : []
      }),
    )
    for (const [id, { kind }] of asked) if (changed.has(id) || (isWide && kind === 'n')) void ask(kind, id)
  }

  return { at, want, hear }
})
