import { focusManager, hashKey, useQueryClient, type QueryClient, type QueryKey } from '@tanstack/vue-query'
import { defineStore } from 'pinia'

/** Milliseconds from the start of a request to the start of the next one of its kind. */
const gap = 2_000
/** ... and for those that somebody watches for a move or a lost note. */
const gaps: Record<string, number> = { tree: 500, path: 500, note: 500, rows: 300 }
/**
 * Values for `within`, in milliseconds: for lists that somebody else's change made incomplete, and
 * for numbers that nobody waits for.
 */
export const [soon, someday] = [2_000, 20_000]

interface Waiting {
  read: () => Promise<unknown>
  /** The time at which it may start. */
  due: number
}

/** The requests of one kind. */
interface Line {
  waiting: Map<string, Waiting>
  timer?: ReturnType<typeof setTimeout>
  busy: boolean
  gap: number
  began: number
}

export type Refresh = ReturnType<typeof createRefresh>

/**
 * Reads again what events have made stale, once for many events. Requests have kinds: the first
 * part of the query's key. Of each kind one request runs at a time, and the next one starts a gap
 * after the last one started, or later. A hidden page sends none until somebody looks at it.
 */
export function createRefresh(client: QueryClient, random = Math.random) {
  const lines = new Map<string, Line>()

  /**
   * Marks queries stale, and reads those on the screen again. Many pages may get the same event at
   * once; with `within`, each starts at a random time in so many milliseconds.
   */
  function stale(key: QueryKey, within = 0): void {
    void client.invalidateQueries({ queryKey: key, refetchType: 'none' })
    // The answer of a request that is under way may be older than the event.
    for (const query of client.getQueryCache().findAll({ queryKey: key, fetchStatus: 'fetching' })) {
      void query.promise?.catch(() => undefined).then(() => query.invalidate())
    }
    if (onScreen(key).length) ask(String(key[0]), hashKey(key), () => readQueries(key), within)
  }

  /** Calls `read` in its turn. Of several calls with the same name, only one waits. */
  function ask(kind: string, name: string, read: Waiting['read'], within = 0): void {
    const line = lines.get(kind) ?? { waiting: new Map<string, Waiting>(), busy: false, began: -gap, gap: gaps[kind] ?? gap }
    lines.set(kind, line)
    const now = performance.now()
    const earlier = line.waiting.get(name)?.due
    line.waiting.set(name, { read, due: earlier === undefined ? now + random() * within : Math.min(earlier, now + within) })
    arm(line)
  }

  function arm(line: Line): void {
    clearTimeout(line.timer)
    if (line.busy || !line.waiting.size || !focusManager.isFocused()) return
    const now = performance.now()
    const due = Math.min(...[...line.waiting.values()].map((one) => one.due))
    line.timer = setTimeout(() => void run(line), Math.max(now, due, line.began + line.gap) - now)
  }

  async function run(line: Line): Promise<void> {
    if (!focusManager.isFocused()) return
    const waiting = [...line.waiting.values()]
    line.waiting.clear()
    line.busy = true
    line.began = performance.now()
    for (const { read } of waiting) await read().catch(() => undefined)
    line.busy = false
    arm(line)
  }

  const onScreen = (key: QueryKey) => client.getQueryCache().findAll({ queryKey: key, type: 'active' })

  async function readQueries(key: QueryKey): Promise<void> {
    for (const query of onScreen(key)) {
      await settled(client, query.queryKey)
      await query.fetch().catch(() => undefined) // the page shows the error
    }
  }

  focusManager.subscribe(() => lines.forEach(arm))

  return { stale, ask }
}

/**
 * Resolves when no request for the query is under way. The answer of such a request may be older
 * than the event that made the query stale.
 */
export async function settled(client: QueryClient, key: QueryKey): Promise<void> {
  await client.getQueryCache().find({ queryKey: key })?.promise?.catch(() => undefined)
}

export const useRefresh = defineStore('refresh', () => createRefresh(useQueryClient()))
