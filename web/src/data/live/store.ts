import { notifyManager, useQueryClient, type Query } from '@tanstack/vue-query'
import { defineStore } from 'pinia'
import { computed, nextTick, onScopeDispose, ref, shallowRef, watch } from 'vue'
import type { NotificationList } from '@/api/gen/note'
import { base } from '@/api/base'
import { LiveClient, type LiveState } from '@/api/live/client'
import type { LiveEvent, PersonSelection, Selection } from '@/api/live/events'
import { watchFaults } from '@/api/live/faults'
import { socketOpener } from '@/api/live/opening'
import { t } from '@/i18n'
import { useNotices } from '@/ui/notices'
import { useEditing } from '../saving/store'
import { useNoteCache } from '../cache/cache'
import { useNames } from '../cache/names'
import { useSeen } from '../cache/seen'
import { usePeople } from '../people/store'
import { useRuntime } from '../runtime'
import { keys } from '../runtime/keys'
import { useSession } from '../session/store'
import { useSuspension } from '../session/suspension'
import { applyEvent, type Audience, type News } from './apply'
import { inBatches } from './batches'
import {
  changesDeviceNotes,
  changesDeviceTexts,
  changesHome,
  changesNotifiedTasks,
  changesRows,
  changesTasks,
} from './lists'
import { afterLoading } from './loading'
import { checkEvery, unsavedCheck } from './unsaved'
import type { DeviceCopy } from '../offline/pinned/records'
import { someday, useRefresh } from '../cache/refresh'

/** Milliseconds without a connection before the app shows it. */
const reconnectGrace = 2_500
/** After the tab was hidden for this many milliseconds, the socket may be dead without an error. */
const staleAfter = 60_000
/**
 * Events that arrive within so many milliseconds are shown together. Drawing the rows of a list takes time,
 * and nobody can read them while a program adds hundreds a second.
 */
const renderPause = (events: number) => Math.min(Math.max(100, 25 * events), 2_000)
/**
 * Milliseconds over which pages spread their requests when the server is back, so that they do not
 * all come in the same second. The open note comes first.
 */
const spread = { note: 1_000, rest: 6_000 }
/** The first parts of the keys of all queries whose data events change. */
const changing = [
  'notes', 'tree', 'path', 'tags', 'note', 'shares', 'groupShares', 'accessRequests', 'revisions', 'people', 'groups',
  'tasks', 'rows', 'threads', 'notifications', 'home', 'device',
]

/** The live socket, and whether the server can be reached. */
export const useLive = defineStore('live', () => {
  const { keeper } = useRuntime()
  const client = useQueryClient()
  const refresh = useRefresh()
  const cached = { client, refresh, notes: useNoteCache() }
  const session = useSession()
  const suspension = useSuspension()
  const people = usePeople()
  const editing = useEditing()
  const notices = useNotices()
  const seen = useSeen()
  const names = useNames()
  const state = ref<LiveState>('off')
  /** A connection of this page has failed or ended. */
  const wasInterrupted = ref(false)
  const online = ref(navigator.onLine)
  const overdue = ref(false)
  /** A proxy passes no WebSockets, so others' changes come late. */
  const lacking = ref(false)
  /** The note on the screen. `present` lists the other people who have it open. */
  const note = ref('')
  const present = ref<string[]>([])
  /** The cursors that other people have just moved in that note. */
  const selections = shallowRef<PersonSelection[]>([])

  /** The ids of the events that wait for their batch, each with its confirmation if the server wants one. */
  const unapplied = new Map<string, (() => void) | undefined>()
  const later = afterLoading(client, inBatches(applyAndConfirm, renderPause))
  /** Changes of notes that were not open. A note may open before their batch. */
  const unheard = new WeakSet<LiveEvent>()
  const socket = new LiveClient({
    url: `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${base}/api/v1/live`,
    token: (refused) => (refused ? keeper.renew(refused).catch(() => keeper.token()) : keeper.token()),
    event: (event) => {
      if (event.type === 'note.v1.NoteChanged') editing.hear(event.data) // letters must not wait for the lists
      if (event.type !== 'note.v1.NoteChanged' || event.data.noteId !== note.value) unapplied.set(event.id, undefined)
      if (event.type === 'note.v1.NoteChanged' && !editing.find(event.data.noteId)) unheard.add(event)
      later.add(event)
    },
    whenApplied: (id, done) => void (unapplied.has(id) ? unapplied.set(id, done) : nextTick(done)),
    viewers: (people) => (present.value = people.filter((id) => id !== session.user?.id)),
    selections: (people) => (selections.value = people.filter(({ person }) => person !== session.user?.id)),
    resync: (together) => {
      readAgain(({ queryKey }) => together || changing.includes(String(queryKey[0])), together)
      for (const { id } of editing.sessions.values()) if (id) editing.outdated(id, together ? spread.note : 0)
    },
    state: (next) => {
      if (state.value !== 'off' && next !== 'live') wasInterrupted.value = true
      state.value = next
      if (next === 'live') void later.hold()
      if (next === 'off') later.clear()
    },
    ended: () => session.end('ended'),
    suspended: suspension.begin,
    open: socketOpener((yes) => (lacking.value = yes)),
  })

  const report = watchFaults((fault) => socket.report(fault))
  const staysUnsaved = unsavedCheck()
  const checking = setInterval(() => {
    const canSave = state.value === 'live' && !suspension.moving && !suspension.diskFull
    if (staysUnsaved(canSave ? editing.unsent.filter((one) => one.state !== 'refused') : [])) report('unsaved')
  }, checkEvery)
  onScopeDispose(() => clearInterval(checking))

  function applyAndConfirm(events: LiveEvent[]): void {
    applyAll(events)
    for (const done of unapplied.values()) if (done) void nextTick(done)
    unapplied.clear()
  }

  function applyAll(events: LiveEvent[]): void {
    const me = session.user?.id
    if (!me) return
    const audience: Audience = {
      me,
      nameOf: people.known,
      rename: people.remember,
      isOpen: (id) => editing.find(id) !== undefined,
      noteStale: (id) => editing.outdated(id),
      noteLost: (id) => editing.lost(id),
      told: (news) => void announce(news),
    }
    names.hear(events)
    if (events.some(changesTasks)) refresh.stale(keys.tasks, spread.note)
    if (events.some(changesRows)) refresh.stale(keys.rows)
    if (events.some(changesHome)) refresh.stale(keys.home, spread.note)
    const onDevice = new Set(client.getQueryData<DeviceCopy>(keys.device)?.ids)
    if (events.some((event) => changesDeviceNotes(event, onDevice))) refresh.stale(keys.device, spread.note)
    else if (events.some((event) => changesDeviceTexts(event, onDevice))) refresh.stale(keys.device, someday)
    const inbox = client.getQueryData<{ pages: NotificationList[] }>(keys.notifications)?.pages
    if (events.some((event) => changesNotifiedTasks(event, inbox))) refresh.stale(keys.notifications, spread.note)
    notifyManager.batch(() => {
      for (const event of events) {
        try {
          if (event.type === 'note.v1.NoteChanged' && unheard.has(event)) editing.hear(event.data)
          applyEvent(cached, audience, event)
        } catch (err) {
          reportError(err) // a defect of this program; the other events count
        }
      }
    })
  }

  keeper.subscribe({ renewed: (token) => socket.renewed(token), ended: () => undefined })

  async function announce({ kind, noteId, by, title, role }: News): Promise<void> {
    if (kind === 'shared') seen.neverSeen(noteId)
    const name = (await people.nameOf(by)) || t('common.someone')
    const words = { name, title: title || t('common.untitled') }
    if (kind === 'shared') notices.show(t('share.sharedWithYou', words))
    else if (kind === 'unshared') notices.show(t('share.unsharedYou', words))
    else if (kind === 'asked') notices.show(t('share.asksFor', words))
    else if (role) notices.show(t(`share.roleChanged.${role}`, words))
  }

  watch(() => session.user?.id, (id) => (id ? socket.start(keeper.liveStart) : socket.stop()), { immediate: true })

  let late: ReturnType<typeof setTimeout> | undefined
  watch(state, (now) => {
    clearTimeout(late)
    if (now === 'live') {
      overdue.value = false
      goOn()
    } else if (now !== 'off') {
      late = setTimeout(() => {
        overdue.value = true
        void suspension.check() // a rejected handshake gives no reason
      }, reconnectGrace)
    }
  })
  watch(
    () => suspension.on,
    (on) => {
      if (on) return
      socket.nudge()
      goOn()
    },
  )

  /** Retries failed requests. Unsent text goes at once. */
  function goOn(): void {
    editing.retryAll()
    readAgain(({ state }) => state.status === 'error' || !!state.fetchFailureReason, true)
  }

  /** Reads data again that may be old. `together` means that other pages do so, too. */
  function readAgain(predicate: (query: Query) => boolean, together: boolean): void {
    for (const { queryKey } of client.getQueryCache().findAll({ predicate })) {
      if (queryKey[0] === 'note') editing.outdated(String(queryKey[1]), together ? spread.note : 0)
      else refresh.stale(queryKey, together ? spread.rest : 0)
    }
  }

  addEventListener('online', () => {
    online.value = true
    nudge()
  })
  addEventListener('offline', () => {
    online.value = false
    socket.reconnect()
  })
  let hiddenAt = 0
  document.addEventListener('visibilitychange', () => {
    socket.showNote(document.hidden ? '' : note.value) // a hidden tab does not count as a reader
    if (document.hidden) hiddenAt = Date.now()
    else if (state.value === 'live' && Date.now() - hiddenAt > staleAfter) socket.reconnect()
    else nudge()
  })

  function nudge(): void {
    socket.nudge()
    if (suspension.on) void suspension.check()
  }

  function showNote(id: string): void {
    if (id !== note.value) present.value = []
    note.value = id
    socket.showNote(document.hidden ? '' : id)
  }

  /** The reason for the banner; undefined without a problem. */
  const trouble = computed(() => {
    if (state.value === 'off') return undefined
    if (!online.value) return 'offline'
    if (suspension.on) return 'suspended'
    if (suspension.moving) return 'moving'
    if (suspension.diskFull) return 'diskFull'
    if (overdue.value) return 'waiting'
    return lacking.value && session.can('manage-settings') ? 'slow' : undefined
  })

  const select = (selection: Selection) => socket.select(selection)
  return { state, wasInterrupted, trouble, nudge, note, present, selections, showNote, select }
})
