import type { InfiniteData, QueryClient, QueryKey } from '@tanstack/vue-query'
import type { NoteItem, NoteList, NoteRef } from '@/api/gen/note'
import { keys } from '../runtime/keys'
import { itemsOf, pageSize } from './lists'
import { soon, type Refresh } from './refresh'

/** The parts of the rail. Each lists notes without a parent that the person sees. */
export const sections = ['spaces', 'shared', 'private'] as const
export type Section = (typeof sections)[number]

/** The notes of a section or the children of a note, as far as they have been read. */
export type Level = InfiniteData<NoteList, string | undefined>

/** More changes than this within two seconds come from a program, and nobody waits for each. */
const burst = 20

type Edit = <T>(queryKey: QueryKey, change: (data: T, key: QueryKey) => T) => void

/** Keeps the open levels of trees and the paths of notes up to date. */
export function createTreeCache(client: QueryClient, edit: Edit, refresh: Refresh) {
  let recent: number[] = []

  /** Reads them again after a change whose event does not say where a note is. */
  function stale(): void {
    const now = performance.now()
    recent = [...recent.slice(-burst).filter((at) => now - at < 2_000), now]
    for (const key of [keys.tree, keys.paths]) refresh.stale(key, recent.length > burst ? 4 * soon : 0)
  }

  const known = (id: string): NoteItem | undefined =>
    client.getQueriesData<Level>({ queryKey: keys.tree }).flatMap(([, level]) => (level ? itemsOf(level) : [])).find((item) => item.id === id)

  /** Levels without the note stay the same objects. */
  function replace(id: string, by: (item: NoteItem) => NoteItem[]): void {
    edit<Level>(keys.tree, (level) => {
      if (!level.pages.some(({ items }) => items.some((item) => item.id === id))) return level
      return { ...level, pages: level.pages.map((page) => ({ ...page, items: page.items.flatMap((item) => (item.id === id ? by(item) : [item])) })) }
    })
  }

  function change(id: string, values: Partial<NoteItem>): void {
    const was = known(id)
    if (was && Object.entries(values).some(([field, value]) => was[field as keyof NoteItem] !== value)) replace(id, (item) => [{ ...item, ...values }])
    const { title } = values
    if (title === undefined) return
    edit<NoteRef[]>(keys.paths, (path) => (path.some((one) => one.id === id && one.title !== title) ? path.map((one) => (one.id === id ? { id, title } : one)) : path))
  }

  /** Shows a new note as the last of its siblings, if they have been read to their end. */
  function add(item: NoteItem): void {
    if (item.parentId) change(item.parentId, { hasChildren: true })
    edit<Level>(keys.level(item.parentId ?? 'private'), (level, key) => {
      const last = level.pages.at(-1)!
      if (last.nextCursor || level.pages.some(({ items }) => items.some(({ id }) => id === item.id))) return level
      if (last.items.length < 2 * pageSize) return { ...level, pages: [...level.pages.slice(0, -1), { ...last, items: [...last.items, item] }] }
      refresh.stale(key, soon)
      return level
    })
  }

  function remove(id: string): void {
    replace(id, () => [])
    stale() // its parent may have no child left, and notes below it may have come to the top
  }

  return { known, stale, change, add, remove }
}
