import { useQueryClient, type QueryClient, type QueryKey } from '@tanstack/vue-query'
import { defineStore } from 'pinia'
import type { Note, NoteItem } from '@/api/gen/note'
import type { View } from '@/api/notes'
import { excerptOf } from '@/lib/markdown/plain'
import { someday, soon, useRefresh, type Refresh } from './refresh'
import { filterOf, keys } from '../runtime/keys'
import { itemsOf, needsReading, placed, without, type Pages } from './lists'
import { recounted, type TagCount } from './tags'
import { createTreeCache } from './tree'

/** An event arrives at most this many milliseconds after its change was saved, outages aside. */
const eventDelay = 5_000
/** Milliseconds after which the lists are asked again for a note that they did not contain. */
const seekAgain = 60_000
/** How many trashed notes are remembered. */
const maxTrashed = 100

export type NoteCache = ReturnType<typeof createNoteCache>

/** What this page knows of notes: single notes, lists, trees, search results and the numbers of tags. */
export function createNoteCache(client: QueryClient, refresh: Refresh) {
  const queries = client.getQueryCache()
  /** When the lists were last read for a note that none of them contained. */
  const sought = new Map<string, number>()
  const tree = createTreeCache(client, edit, refresh)

  /**
   * Changes cached data, which stays stale if it was. If a request is under way, its answer may be
   * older than the change, so the change is repeated after it.
   */
  function edit<T>(queryKey: QueryKey, change: (data: T, key: QueryKey) => T): void {
    for (const query of queries.findAll({ queryKey })) {
      const apply = () => {
        const data = query.state.data as T | undefined
        const next = data && change(data, query.queryKey)
        if (next !== data) query.setState({ data: next })
      }
      apply()
      void query.promise?.then(apply, apply)
    }
  }

  function editLists(change: (list: Pages, key: QueryKey) => Pages): void {
    edit(keys.lists, change)
    for (const { state, queryKey } of queries.findAll({ queryKey: keys.lists })) {
      if (state.data && needsReading(state.data as Pages)) refresh.stale(queryKey, soon)
    }
    refresh.stale(keys.searches, soon)
  }

  /** A note's entry from any cached list, preferably one that is not stale. */
  function known(id: string): NoteItem | undefined {
    const lists = queries.findAll({ queryKey: keys.lists }).sort((a, b) => Number(a.state.isInvalidated) - Number(b.state.isInvalidated))
    for (const { state } of lists) {
      const item = itemsOf((state.data as Pages | undefined) ?? { pages: [] }).find((one) => one.id === id)
      if (item) return item
    }
    return undefined
  }

  /**
   * Shows a note's entry in the lists that contain it, and in no others. Counts its tags: a note
   * that is in no cached list must be new to the person. Ignores an entry that is older than the
   * known one.
   */
  function put(item: NoteItem): void {
    const before = known(item.id)
    if (before && before.version > item.version) return
    editLists((list, key) => placed(list, filterOf(key), item))
    count(before, item)
  }

  /** Changes a note's entry if it is in a cached list. */
  function update(id: string, change: Partial<NoteItem>): void {
    if (change.shared !== undefined) tree.change(id, { shared: change.shared })
    const item = known(id)
    const isNews = ([field, value]: [string, unknown]) => item?.[field as keyof NoteItem] !== value
    if (item && Object.entries(change).some(isNews)) put({ ...item, ...change })
  }

  /** Stores a note as the server returned it. Ignores older versions. */
  function store(note: Note): void {
    client.setQueryData<Note>(keys.note(note.id), (old) => (old && old.version > note.version ? old : note))
    show(note)
  }

  /** Shows a note that its query already has in trees and lists. Unlike `store`, it leaves a stale query stale. */
  function show(note: Note): void {
    const { title, role, restricted, hasChildren } = client.getQueryData<Note>(keys.note(note.id)) ?? note
    tree.change(note.id, { title, role, restricted, hasChildren })
    update(note.id, entryOf(note))
  }

  /** Stores a note that this person has saved for the first time on this page. */
  function add(note: Note): void {
    store(note)
    if (known(note.id)) return
    if (note.version === 1) return created({ ...entryOf(note), shared: false })
    refresh.stale(keys.lists) // not created just now; others may see it
    tree.stale()
  }

  /** Shows a new note. A child has the owner and the roles of its parent. */
  function created(item: NoteItem): void {
    const { parentId } = item
    const parent = parentId ? (known(parentId) ?? tree.known(parentId)) : undefined
    if (parentId) edit<Note>(keys.note(parentId), (note) => ({ ...note, hasChildren: true }))
    if (parentId && !parent) {
      refresh.stale(keys.level(parentId))
      return refresh.stale(keys.lists, soon)
    }
    const entry = parent ? { ...item, owner: parent.owner, role: parent.role, shared: parent.shared } : item
    put(entry)
    tree.add(entry)
  }

  /** Stores the person's marks for a note. */
  function mark(id: string, marks: Partial<Pick<Note, 'pinned' | 'archived'>>): void {
    edit<Note>(keys.note(id), (note) => ({ ...note, ...marks }))
    if (marks.archived !== undefined) tree.stale()
    if (known(id)) return update(id, marks)
    refresh.stale(keys.lists)
    if (marks.archived !== undefined) refresh.stale(keys.tags)
  }

  /**
   * Removes a note that the person can no longer see, except from one view. Returns its entry if it
   * was in a list.
   */
  function drop(id: string, except?: View): NoteItem | undefined {
    const item = known(id)
    editLists((list, key) => (filterOf(key).view === except ? list : without(list, id)))
    edit<NoteItem[]>(keys.searches, (found) => (found.some((one) => one.id === id) ? found.filter((one) => one.id !== id) : found))
    refresh.stale(keys.results, soon)
    for (const key of [keys.note(id), keys.shares(id), keys.readers(id), keys.revisions(id)]) client.removeQueries({ queryKey: key })
    count(item, undefined)
    tree.remove(id)
    return item
  }

  /** Removes a note that was moved to the trash, and remembers its entry. */
  function trash(id: string): void {
    const item = drop(id, 'trash')
    if (item && !item.trashedAt) rememberTrashed((items) => [item, ...items].slice(0, maxTrashed))
    else if (!item && !trashed(id)) refresh.stale(keys.tags, soon)
    refresh.stale(keys.list({ view: 'trash' }))
  }

  /** Shows a note again that was moved out of the trash. `change` is what is new in its entry. */
  function restore(id: string, change?: Partial<NoteItem>): void {
    const item = known(id) ?? trashed(id)
    if (item && change) put({ ...item, ...change, trashedAt: null })
    else for (const key of [keys.lists, keys.tags]) refresh.stale(key, soon)
    rememberTrashed((items) => items.filter((one) => one.id !== id))
    tree.stale()
  }

  const trashed = (id: string) => client.getQueryData<NoteItem[]>(keys.trashed)?.find((item) => item.id === id)

  const rememberTrashed = (change: (items: NoteItem[]) => NoteItem[]) =>
    client.setQueryData<NoteItem[]>(keys.trashed, (items = []) => change(items))

  /**
   * Finds a changed note that is in no cached list: reads those again that have not been read to
   * their end, and if the note has other tags, those of tags. The note may belong to none of them,
   * so this happens at most once a minute for each note, unless its tags change.
   */
  function seek(id: string, retagged: boolean): void {
    const now = performance.now()
    if (!retagged && now - (sought.get(id) ?? -seekAgain) < seekAgain) return
    if (sought.size > 1_000) sought.clear()
    sought.set(id, now)
    for (const { queryKey, state } of queries.findAll({ queryKey: keys.lists })) {
      const hasMore = (state.data as Pages | undefined)?.pages.at(-1)?.nextCursor
      if (hasMore || (retagged && filterOf(queryKey).tag)) refresh.stale(queryKey, soon)
    }
  }

  /**
   * Corrects the numbers of tags. The server may have counted the change already if it answered a
   * moment ago. Then the numbers are read once more.
   */
  function count(before?: NoteItem, after?: NoteItem): void {
    const query = queries.find<TagCount[]>({ queryKey: keys.tags })
    const tags = query?.state.data
    if (!tags) return
    const next = recounted(tags, before, after)
    if (next === tags) return
    query.setState({ data: next })
    if (query.promise || Date.now() - query.state.dataUpdatedAt < eventDelay) refresh.stale(keys.tags, someday)
  }

  return { edit, known, put, update, store, show, add, created, tree, mark, drop, trash, restore, seek }
}

/** What lists show of a note, except whether others can see it. */
export function entryOf({ body, ...note }: Note): Omit<NoteItem, 'shared'> {
  return { ...note, excerpt: excerptOf(body) }
}

export const useNoteCache = defineStore('noteCache', () => createNoteCache(useQueryClient(), useRefresh()))
