// The note that the address names: what the server and this device know of it, as one state.
import { computed, onBeforeUnmount, type Ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import type { Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { useNoteCache } from '@/data/cache/cache'
import { useOpened } from '@/data/cache/opened'
import { useNote, useNoteReader } from '@/data/cache/queries'
import { useSeen } from '@/data/cache/seen'
import type { EditSession } from '@/data/saving/session'
import { useEditing } from '@/data/saving/store'
import { useKnownSession, useSessionView } from './view'

export type OpenNote =
  | { is: 'loading' }
  /** A draft is not on the server yet. A lost note was deleted or unshared while it was open. */
  | { is: 'draft' | 'open' | 'lost'; key: string; session: EditSession; note?: Note }
  | { is: 'trashed'; note: Note }
  /** If it may exist, the person can ask for access. */
  | { is: 'missing'; mayExist: boolean }
  | { is: 'failed'; error: ApiError; retry: () => unknown }
  | { is: 'withoutEditor'; retry: () => unknown }

export function useOpenNote(id: Ref<string>, trashed: Ref<boolean>) {
  const editing = useEditing()
  const source = useSource(id, trashed)
  const { note, error, known, isLocal, query } = source
  const session = useHeldSession(source)
  const view = useSessionView(session)
  followMoves(source, session)
  replaceLocalId(source, view)
  markSeen(note)

  function withoutSession(): OpenNote {
    const [read, status] = [note.value, error.value?.status]
    const isUnknownDraft = isLocal.value && !known.value && editing.adopted
    if (status === 404 || status === 400 || isUnknownDraft)
      return { is: 'missing', mayExist: status === 404 && !trashed.value }
    if (error.value) return { is: 'failed', error: error.value, retry: query.refetch }
    return editing.missing && read ? { is: 'withoutEditor', retry: () => editing.open(read) } : { is: 'loading' }
  }

  const state = computed((): OpenNote => {
    if (trashed.value && note.value?.trashedAt) return { is: 'trashed', note: note.value }
    if (!session.value || !view.value) return withoutSession()
    const edited = { key: view.value.key, session: session.value, note: note.value }
    if (view.value.isLost) return { is: 'lost', ...edited }
    return { is: view.value.id ? 'open' : 'draft', ...edited }
  })
  return { state, title: computed(() => view.value?.mine.title || note.value?.title) }
}

type Source = ReturnType<typeof useSource>

/** The note on the server, and its session on this device. */
function useSource(id: Ref<string>, trashed: Ref<boolean>) {
  /** Notes that were never sent have such an id; all others have UUIDs. */
  const isLocal = computed(() => /^[0-9a-f]{16}$/.test(id.value))
  const known = useKnownSession(id)
  const noteId = computed(() => known.value?.id ?? id.value)
  const enabled = computed(() => id.value !== '' && (!isLocal.value || known.value?.id !== undefined))
  const query = useNote(noteId, { trashed, enabled })
  const note = computed(() => (query.data.value?.id === noteId.value ? query.data.value : undefined))
  const error = computed(() => (query.error.value instanceof ApiError ? query.error.value : undefined))
  return { id, trashed, isLocal, known, noteId, query, note, error }
}

/** Opens a session for the note, and holds it while the page shows it. */
function useHeldSession({ id, trashed, known, noteId, query, note, error }: Source) {
  const editing = useEditing()
  const session = shallowRef<EditSession>()
  let release = () => {}

  function pass(read: Note) {
    if (known.value) known.value.remote(read)
    else if (!read.trashedAt && editing.adopted) void editing.open(read)
  }

  function update() {
    const [held, next] = [session.value, trashed.value ? undefined : known.value]
    if (!trashed.value && note.value) pass(note.value)
    // A lost note stays on the screen, so that its text can be copied.
    const stays = !next && held?.isLost && [held.id, held.key].includes(id.value)
    if (next === held || stays) return
    release()
    session.value = next
    release = next ? editing.hold(next) : () => {}
  }
  watch([id, trashed, note, known, () => editing.adopted], update, { immediate: true })
  onBeforeUnmount(() => release())

  // The editor opens with the cached text. If the note went away with its parent, only the server's response tells.
  const isGone = () => !!session.value && error.value?.status === 404 && !query.isFetching.value
  watch(isGone, (gone) => gone && editing.lost(noteId.value), { immediate: true })
  return session
}

/** A note may have moved to the trash or out of it since the last visit, or since a link was made. */
function followMoves({ id, trashed, noteId, query, note, error }: Source, session: Ref<EditSession | undefined>) {
  const editing = useEditing()
  const router = useRouter()
  const cache = useNoteCache()
  const read = useNoteReader()
  const isIdle = () => editing.adopted && !session.value

  watch(
    () => (isIdle() && !trashed.value && !note.value && error.value?.status === 404 ? noteId.value : undefined),
    (absent) => absent && void read(absent, { trashed: true }).then(cache.store, () => {}),
    { immediate: true },
  )

  // One that went to the trash with its parent is only marked stale, so the trash waits until it has been read again.
  const isElsewhere = ({ trashedAt }: Note) => (trashed.value ? !trashedAt && !query.isStale.value : !!trashedAt)
  watch(
    () => (isIdle() && note.value && isElsewhere(note.value) ? id.value : undefined),
    (moved) => moved && void router.replace({ name: trashed.value ? 'note' : 'trash', params: { id: moved } }),
    { immediate: true },
  )
}

/** Replaces the temporary id in the address when the server has created the note. */
function replaceLocalId({ id, isLocal }: Source, view: ReturnType<typeof useSessionView>) {
  const router = useRouter()
  watch(
    () => view.value?.id,
    (created) => {
      const isShown = isLocal.value && view.value?.key === id.value
      if (created && isShown) void router.replace({ name: 'note', params: { id: created } })
    },
  )
}

function markSeen(note: Ref<Note | undefined>) {
  const seen = useSeen()
  const opened = useOpened()
  watch(note, (now) => now && seen.markSeen(now.id, now.version), { immediate: true })
  watch(
    () => note.value?.id,
    (id) => id && opened.add(id),
    { immediate: true },
  )
}
