import { useQueryClient } from '@tanstack/vue-query'
import { defineStore } from 'pinia'
import { computed, markRaw, ref, shallowReactive, shallowRef, triggerRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { ours } from '@/api/base'
import type { LiveData } from '@/api/gen/live/events'
import type { MergedNote, Note } from '@/api/gen/note'
import { ApiError } from '@/api/problem'
import { randomHex } from '@/api/random'
import { t } from '@/i18n'
import { loadAhead } from '@/ui/loadAhead'
import { loadOnce } from '@/ui/loadOnce'
import { useNotices } from '@/ui/notices'
import type { Content } from '@/lib/merging/merge'
import { settled, useRefresh } from '../cache/refresh'
import { useNoteCache } from '../cache/cache'
import { keys } from '../runtime/keys'
import { usePeople } from '../people/store'
import { useRuntime } from '../runtime'
import { useSession } from '../session/store'
import { type Draft, within } from '../offline/drafts'
import { DraftOwnership } from './ownership'
import type { EditSession, SaveState, SessionOptions } from './session'
import { Tabs } from './tabs'

/** Sessions use CodeMirror's texts, which are too large for the first page. */
export const loadSession = loadOnce(() => import('./session'))

/** Notes open without their drafts if the device's storage takes more milliseconds. */
const storageTimeout = 2_000

/** Says how many late changes conflict, and with whose, if they are one person's. */
export const conflictText = (count: number, name?: string): string =>
  t(name ? 'conflict.met' : 'conflict.metOthers', { count, name })

/** The notes that are open in this tab, and the drafts that wait to be sent. */
export const useEditing = defineStore('editing', () => {
  const { notes, drafts, tab } = useRuntime()
  const client = useQueryClient()
  const refresh = useRefresh()
  const cache = useNoteCache()
  const account = useSession()
  const people = usePeople()
  const notices = useNotices()
  const router = useRouter()
  const sessions = shallowReactive(new Map<string, EditSession>())
  /** Sessions with unsent text whose person has been signed out. They continue at that person's next sign-in. */
  const suspended = new Map<EditSession, string>()
  /** Increases when any session changes. */
  const pulse = shallowRef(0)
  const watched = new Map<string, number>()
  /** The last event that a session could not take at once. The cache gets its text when the session has it. */
  const deferred = new WeakMap<EditSession, LiveData['note.v1.NoteChanged']>()
  /** Drafts from earlier visits have been opened. A note opened after this has no draft waiting. */
  const adopted = ref(false)
  /** The code for editing notes could not be loaded; `open` tries again. */
  const missing = ref(false)
  /** By the ids of notes: the person's late changes that have become suggestions, until they have dealt with them. */
  const conflicts = shallowReactive(new Map<string, { threads: string[]; name?: string }>())

  const tabs = new Tabs(tab, navigator.locks, new BroadcastChannel(ours('nw-drafts')))
  const ownership = new DraftOwnership(tabs, drafts, { loadAdopter, changed: () => triggerRef(pulse) })

  const options = (): SessionOptions => ({
    userId: account.user?.id ?? '',
    tab,
    exclusive: tabs.hasLocks,
    drafts,
    backend: notes,
  })

  function add(session: EditSession): EditSession {
    sessions.set(session.key, session)
    session.listen({
      changed: () => {
        triggerRef(pulse)
        cacheDeferred(session)
        settle(session)
        promote(session)
        publish()
      },
      confirmed: (note) => {
        if (client.getQueryData(keys.note(note.id))) cache.store(note)
        else cache.add(note)
      },
      conflicted,
      rewound: (note) => {
        client.setQueryData(keys.note(note.id), note)
        for (const key of [keys.lists, keys.threads(note.id), keys.revisions(note.id)]) refresh.stale(key)
      },
    })
    publish()
    return session
  }

  /** Tells the other tabs which notes have unsent text here. */
  function publish(): void {
    const waiting = [...sessions.values()].filter(({ id, unsent }) => id && unsent)
    tabs.publish(waiting.map(({ id, state }) => ({ noteId: id!, sending: state === 'saving' })))
  }

  /** The note's page shows the conflicts. If it is not open, a message leads there. */
  function conflicted({ note: { id, title }, conflicts: all, other }: MergedNote): void {
    const threads = [...new Set([...(conflicts.get(id)?.threads ?? []), ...all.map(({ threadId }) => threadId)])]
    conflicts.set(id, { threads, name: other?.name })
    refresh.stale(keys.threads(id))
    if (findAll(id).some(({ key }) => watched.get(key))) return
    const text = conflictText(threads.length, other?.name)
    notices.show(`${title || t('common.untitled')}: ${text}`, { label: t('conflict.show'), run: () => router.push({ name: 'note', params: { id } }) })
  }

  /**
   * A note can have several sessions: that of the page, and drafts that were found while the note
   * was open. The server merges their edits.
   */
  const findAll = (id: string) => [...sessions.values()].filter((s) => s.id === id || s.key === id)
  const find = (id: string): EditSession | undefined => findAll(id)[0]

  /** Makes the page show a draft that cannot be sent, unless its own session has unsent text. */
  function promote(session: EditSession): void {
    if (!session.id || session.state === 'saved' || session.state === 'saving') return
    const shown = find(session.id)
    if (!shown || shown === session || shown.unsent) return
    sessions.delete(shown.key)
    sessions.set(shown.key, shown)
  }

  /** The save state of a session's note on this device: it includes the other sessions and tabs. */
  function stateOf(session: EditSession): SaveState | 'elsewhere' {
    if (!session.id) return session.state
    const unsaved = [session, ...findAll(session.id)].find(({ state }) => state !== 'saved')
    return unsaved?.state ?? ownership.stateOf(session.id) ?? 'saved'
  }

  /** Opens the session of a note from the server. Each note has one. */
  async function open(note: Note): Promise<void> {
    missing.value = false
    try {
      const { EditSession } = await loadSession()
      const known = find(note.id)
      if (known) known.remote(note)
      else if (account.user) add(EditSession.of(note, options()))
      if (!client.getQueryData(keys.note(note.id))) outdated(note.id) // an event has removed it meanwhile
    } catch {
      missing.value = true
    }
  }

  /**
   * A new note. Its key serves as its id until the server assigns one. Rejects if the code for
   * editing cannot be loaded.
   */
  const compose = async (content?: Content) => add((await loadSession()).EditSession.fresh(options(), content))

  /**
   * Keeps a session while a page shows it. Call the result to release it; a session without unsent
   * changes is then closed.
   */
  function hold(session: EditSession): () => void {
    watched.set(session.key, (watched.get(session.key) ?? 0) + 1)
    return () => {
      watched.set(session.key, (watched.get(session.key) ?? 1) - 1)
      void session.flush().then(() => settle(session))
    }
  }

  function settle(session: EditSession): void {
    if (session.state !== 'saved' || (watched.get(session.key) ?? 0) > 0 || !sessions.has(session.key)) return
    cacheText(session, { actorId: account.user?.id, updatedAt: new Date().toISOString() })
    // The answer of a request that is under way may be older than the session.
    if (session.id && client.isFetching({ queryKey: keys.note(session.id) })) refresh.stale(keys.note(session.id))
    sessions.delete(session.key)
    watched.delete(session.key)
    session.close()
  }

  async function loadAdopter(): Promise<(draft: Draft) => void> {
    const { EditSession } = await loadSession()
    return (draft) => {
      const key = draft.session ?? draft.key
      const { userId } = draft
      const session = EditSession.adopt(draft, { ...options(), userId }, sessions.has(key) ? randomHex(8) : key)
      if (userId === account.user?.id) resume(session)
      else suspend(session, userId)
    }
  }

  function suspend(session: EditSession, userId: string): void {
    session.close()
    if (session.unsent) suspended.set(session, userId)
  }

  function resume(session: EditSession): void {
    suspended.delete(session)
    add(session).retry()
    triggerRef(pulse)
    if (session.id) void catchUp(session.id)
  }

  async function switchPerson(userId = '', previous = ''): Promise<void> {
    for (const session of sessions.values()) suspend(session, previous)
    sessions.clear()
    watched.clear()
    conflicts.clear()
    adopted.value = false
    const searching = ownership.setPerson(userId)
    for (const [session, owner] of suspended) if (owner === userId) resume(session)
    await within(storageTimeout, searching)
    if (account.user?.id === userId) adopted.value = true
  }

  function learnt(note: Note): void {
    for (const session of findAll(note.id)) {
      if (note.version < session.version) session.verify()
      session.remote(note)
    }
  }

  /** Takes a live event about a note that may be open, before the cached data takes it. */
  function hear(data: LiveData['note.v1.NoteChanged']): void {
    const { noteId, version = 0, title, tags, edits } = data
    const textStays = !edits && data.body === undefined && !data.bodyOmitted
    const news = {
      version,
      title,
      tags: tags && (tags.values ?? []),
      edits: textStays ? [] : edits?.map((edit) => ({ key: '', actorId: '', change: [], ...edit })),
    }
    for (const session of findAll(noteId)) {
      deferred.delete(session)
      if (session.hear(news)) {
        cacheText(session, data)
        continue
      }
      deferred.set(session, data)
      if (title !== undefined || tags) outdated(noteId) // the versions that it asks for have only the text
    }
  }

  function cacheDeferred(session: EditSession): void {
    const data = deferred.get(session)
    if (data?.version !== session.version) return
    deferred.delete(session)
    cacheText(session, data)
  }

  /** Stores an open note's text in the cache if it is newer there. */
  function cacheText(session: EditSession, { actorId = '', updatedAt = '', edits }: Pick<LiveData['note.v1.NoteChanged'], 'actorId' | 'updatedAt' | 'edits'>): void {
    const cached = session.id && client.getQueryData<Note>(keys.note(session.id))
    if (!cached || cached.version >= session.version || !session.saved) return
    const updatedBy = { id: actorId, name: people.known(actorId), assistant: edits?.at(-1)?.assistant }
    cache.store({ ...cached, ...session.saved, version: session.version, updatedAt, updatedBy })
  }

  /** Reads a note that others have changed while it is open. The server does not know the key of a new note. */
  async function catchUp(id: string): Promise<void> {
    if (find(id)?.id !== id) return
    try {
      await settled(client, keys.note(id))
      const note = await client.fetchQuery({ queryKey: keys.note(id), queryFn: ({ signal }) => notes.read(id, { signal }), staleTime: 0 })
      cache.show(note)
      for (const session of findAll(id)) session.restoreAccess()
      learnt(note)
    } catch (err) {
      if (err instanceof ApiError && err.status === 404) lost(id)
    }
  }

  /**
   * The server has a newer version of a note, or the person has a new role in it. Reads it if it is
   * open; for `within` see createRefresh.
   */
  function outdated(id: string, within = 0): void {
    if (find(id)) refresh.ask('note', id, () => catchUp(id), within)
    else refresh.stale(keys.note(id), within)
  }

  const lost = (id: string) => findAll(id).forEach((session) => session.lose())

  function retryAll(): void {
    for (const session of sessions.values()) session.retry()
    void ownership.scan()
  }

  const flushAll = () => Promise.all([...sessions.values()].map((s) => s.flush()))

  const unsent = computed(() => (pulse.value, [...sessions.values()].filter((s) => s.unsent)))

  /** The sessions of people who have been signed out, with unsent text that only this tab has. */
  const onlyInMemory = () => [...suspended.keys()].filter((session) => session.unsent && !session.isStored)

  watch(() => account.user?.id, switchPerson, { immediate: true })

  loadAhead(loadSession)
  const keepAll = () => sessions.forEach((session) => session.keep())
  addEventListener('pagehide', keepAll)
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) keepAll()
  })
  addEventListener('beforeunload', (event) => {
    if (unsent.value.length || onlyInMemory().length) event.preventDefault()
  })

  return {
    sessions, conflicts, pulse, adopted, missing, unsent, tabs: markRaw(tabs),
    find, stateOf, onlyInMemory, open, compose, hold, hear, catchUp, outdated, lost, retryAll, flushAll,
  }
})
