import { useInfiniteQuery, useQuery } from '@tanstack/vue-query'
import { computed, ref, watch } from 'vue'
import type { ListNotesData, NoteItem } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { itemsOf, pageSize } from '@/data/cache/lists'
import { unique, useNote } from '@/data/cache/queries'
import type { Section } from '@/data/cache/tree'
import { useRuntime } from '@/data/runtime'
import { keys } from '@/data/runtime/keys'

const ofSection: Record<string, ListNotesData['query']> = {
  spaces: { parent: 'none', forGroup: true },
  shared: { parent: 'none', forGroup: false, view: 'shared' },
  private: { parent: 'none', forGroup: false, view: 'mine' },
} satisfies Record<Section, ListNotesData['query']>

/** The notes of a section or the children of a note, page by page. */
export function useLevel(of: () => string, enabled: () => boolean = () => true) {
  const { notes } = useRuntime()
  const query = useInfiniteQuery({
    queryKey: computed(() => keys.level(of())),
    queryFn: ({ pageParam, signal }) => notes.list({ ...(ofSection[of()] ?? { parent: of() }), cursor: pageParam, limit: pageSize }, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.nextCursor ?? undefined,
    enabled: computed(enabled),
  })
  const error = computed(() => (query.error.value instanceof ApiError ? query.error.value : undefined))
  const lost = computed(() => error.value?.status === 404)
  const items = computed<NoteItem[]>(() => (query.data.value && enabled() && !lost.value ? unique(itemsOf(query.data.value)) : []))
  return { query, items, error: computed(() => (lost.value ? undefined : error.value)) }
}

/** A note from the cache. With `fetches`, it is read if it is missing. */
export function useCachedNote(id: () => string | null | undefined, fetches: boolean) {
  const enabled = computed(() => fetches && !!id())
  return useNote(computed(() => id() ?? ''), { trashed: ref(false), enabled }).data
}

/** The notes above one, the highest first. */
export function usePath(note: () => Pick<NoteItem, 'id' | 'parentId'> | undefined) {
  const { notes } = useRuntime()
  const query = useQuery({
    queryKey: computed(() => keys.path(note()?.id ?? '')),
    queryFn: ({ signal }) => notes.path(note()!.id, signal),
    enabled: computed(() => !!note()?.parentId),
  })
  const path = computed(() => (note()?.parentId ? (query.data.value ?? []) : []))
  // The note may know of a move before its path does.
  watch(() => note()?.parentId, (parent) => parent && query.data.value && query.data.value.at(-1)?.id !== parent && query.refetch())
  return path
}

export const canEdit = ({ role }: Pick<NoteItem, 'role'>) => role === 'owner' || role === 'editor'

/** Nothing new belongs below a retired note. */
export const canAddBelow = (note: Pick<NoteItem, 'role' | 'retirement'>) => canEdit(note) && !note.retirement

/** A view offers no new rows below a locked note. */
export const canAddRows = (note?: Pick<NoteItem, 'role' | 'retirement' | 'locked'>) =>
  !!note && canAddBelow(note) && !note.locked

/** An editor may also trash a note whose parent they do not see, but the app cannot tell that it has one. */
export const canPlace = (note: Pick<NoteItem, 'role' | 'parentId' | 'restricted'>) =>
  note.role === 'owner' || (note.role === 'editor' && (!!note.parentId || note.restricted))
