import { serverClock } from './clock'
import type { Send } from './http'
import { randomHex } from './random'
import type { Trace } from './trace'
import type {
  AccessRequest,
  AccessRequestList,
  Changes,
  CommentChange,
  Duplicate,
  GroupShare,
  GroupShareList,
  LateChange,
  ListNotesData,
  ListTasksData,
  MergedNote,
  Move,
  MovePreview,
  NewComment,
  NewEdit,
  NewNote,
  NewThread,
  NewVerification,
  Note,
  NoteChange,
  NoteItem,
  NoteList,
  NotificationLevel,
  NotificationList,
  Path,
  PinnedList,
  ReadNotifications,
  Revision,
  RevisionList,
  Share,
  ShareList,
  ShareRole,
  TagList,
  Task,
  TaskChange,
  TaskList,
  Thread,
  ThreadList,
  TitleList,
  Withheld,
} from './gen/note'

export type View = NonNullable<NonNullable<ListNotesData['query']>['view']>
export type TaskFilter = Pick<NonNullable<ListTasksData['query']>, 'person' | 'below' | 'done'>
export type TaskDays = Pick<NonNullable<ListTasksData['query']>, 'dueFrom' | 'dueTo' | 'undated'>

/** What a person has agreed to, to accept a suggestion. */
export interface Agreed {
  skipMissing?: true
  showWithheld?: true
}

const at = (id: string) => `/api/v1/notes/${encodeURIComponent(id)}`
const ifMatch = (version: number) => ({ 'If-Match': `"${version}"` })
const agreement = (showWithheld = false): Record<string, string> => (showWithheld ? { 'Show-Withheld': 'true' } : {})

/** What an edit was made from, and when. */
export interface Origin {
  /** Of the text at the edit's version. */
  checksum: string
  /** The version that was on the screen. */
  seen: number
  /** The first keystroke, by this device's clock. */
  typedAt: number
  /** The person has agreed that visitors may see text that was withheld. */
  showWithheld?: boolean
}

/** The title and tags that a change starts from. */
export type Previous = Pick<Note, 'title' | 'tags'>

function typedAtHeader(typedAt: number): Record<string, string> {
  const time = serverClock.at(typedAt)
  return time === undefined ? {} : { 'Typed-At': String(time) }
}

export type NotesApi = ReturnType<typeof notesApi>

/** The REST API for notes. Nothing is cached here. */
export function notesApi(send: Send) {
  return {
    list: (query: ListNotesData['query'], signal?: AbortSignal) =>
      send<NoteList>('/api/v1/notes', { query, signal }),
    tags: (signal?: AbortSignal) => send<TagList>('/api/v1/tags?quick=true', { signal }),
    /** The titles of those of up to 100 notes that the person sees. */
    titles: (ids: string[]) => send<TitleList>('/api/v1/titles', { query: { ids: ids.join() } }).then(({ items }) => items),
    read: (id: string, options: { trashed?: boolean; signal?: AbortSignal } = {}) =>
      send<Note>(at(id), { query: { trashed: options.trashed || undefined }, signal: options.signal }),
    /** A second request with the same key and body returns the note that the first one created. */
    create: (note: NewNote, key: string = randomHex(16), trace?: Trace) =>
      send<Note>('/api/v1/notes', { method: 'POST', body: note, headers: { 'Idempotency-Key': key }, trace }),
    /** Changes title and tags. Rejects with 412 if they are no longer the previous ones. */
    change: (id: string, { title, tags }: Previous, change: NoteChange) =>
      send<Note>(at(id), { method: 'PATCH', body: { ...change, previous: { title, tags } } }),
    /** Changes the text. Answers with every version after the edit's, the one with the edit last. */
    type: (id: string, edit: NewEdit, { checksum, seen, typedAt, showWithheld }: Origin) =>
      send<Changes>(`${at(id)}/changes`, {
        method: 'POST',
        body: edit,
        headers: {
          'Text-Checksum': checksum,
          'Seen-Version': String(seen),
          ...typedAtHeader(typedAt),
          ...agreement(showWithheld),
        },
        outlivesPage: true,
      }),
    /** Saves edits that were made without seeing those of others. */
    merge: (id: string, late: LateChange, typedAt: number, showWithheld?: boolean) =>
      send<MergedNote>(`${at(id)}/changes/merge`, {
        method: 'POST',
        body: late,
        headers: { ...typedAtHeader(typedAt), ...agreement(showWithheld) },
      }),
    changes: (id: string, since: number, checksum: string) =>
      send<Changes>(`${at(id)}/changes`, { query: { since }, headers: { 'Text-Checksum': checksum } }),
    /** Rejects with `text-differs` unless this version had a text with this checksum. */
    verify: (id: string, since: number, checksum: string) =>
      send<Changes>(`${at(id)}/changes`, {
        query: { since },
        headers: { 'Text-Checksum': checksum, Prefer: 'return=minimal' },
      }),
    trash: (id: string) => send<void>(at(id), { method: 'DELETE' }),
    deleteForGood: (id: string) => send<void>(at(id), { method: 'DELETE', query: { permanently: true } }),
    restore: (id: string) => send<Note>(`${at(id)}/restore`, { method: 'POST' }),
    move: (id: string, to: Move) => send<Note>(`${at(id)}/move`, { method: 'POST', body: to }),
    previewMove: (id: string, to: Move) => send<MovePreview>(`${at(id)}/move`, { method: 'POST', body: to, query: { preview: true } }),
    restrict: (id: string, on: boolean) => send<void>(`${at(id)}/restricted`, { method: on ? 'PUT' : 'DELETE' }),
    path: (id: string, signal?: AbortSignal) => send<Path>(`${at(id)}/path`, { signal }).then(({ items }) => items),
    clearDraft: (id: string) => send<void>(`${at(id)}/draft`, { method: 'DELETE' }),
    /** Whether visitors read the public comments of a note. */
    publicComments: (id: string, signal?: AbortSignal) =>
      send<{ comments?: boolean }>(`${at(id)}/public?comments=true`, { signal }).then(({ comments }) => !!comments),
    withheld: (id: string, signal?: AbortSignal) =>
      send<{ withheld?: Withheld }>(`${at(id)}/public?withheld=true`, { signal }),
    /** Whether the public link of a note above shows this one. */
    publicAbove: (id: string, signal?: AbortSignal) => send<{ above: boolean }>(`${at(id)}/public`, { signal }).then(({ above }) => above),
    duplicate: (id: string, how: Duplicate) => send<Note>(`${at(id)}/duplicate`, { method: 'POST', body: how }),
    pin: (id: string, on: boolean) => send<void>(`${at(id)}/pin`, { method: on ? 'PUT' : 'DELETE' }),
    archive: (id: string, on: boolean) => send<void>(`${at(id)}/archive`, { method: on ? 'PUT' : 'DELETE' }),
    /** The pinned notes with all below them. */
    pinned: (signal?: AbortSignal) => send<PinnedList>('/api/v1/pinned', { signal }),
    addVerification: (id: string, body: NewVerification) =>
      send<void>(`${at(id)}/verification`, { method: 'PUT', body }),
    removeVerification: (id: string) => send<void>(`${at(id)}/verification`, { method: 'DELETE' }),
    reviews: (signal?: AbortSignal) =>
      send<{ items: NoteItem[] }>('/api/v1/reviews', { signal }).then(({ items }) => items),
    retire: (id: string, replacementId?: string) =>
      send<void>(`${at(id)}/retirement`, { method: 'PUT', body: { replacementId } }),
    reinstate: (id: string) => send<void>(`${at(id)}/retirement`, { method: 'DELETE' }),
    lock: (id: string, on: boolean) => send<void>(`${at(id)}/lock`, { method: on ? 'PUT' : 'DELETE' }),
    /** The people with a share of their own, in the note or above it. */
    shares: (id: string, signal?: AbortSignal) => everyPage<Share>((cursor) =>
      send<ShareList>(`${at(id)}/shares`, { query: { own: true, cursor, limit: 100 }, signal })),
    /** A page of all who see the note, also through groups. `q` is a part of their name. */
    readers: (id: string, { q, cursor }: { q?: string; cursor?: string }, signal?: AbortSignal) =>
      send<ShareList>(`${at(id)}/shares`, { query: { q: q || undefined, cursor }, signal }),
    share: (id: string, person: string, role: ShareRole) =>
      send<Share>(`${at(id)}/shares/${encodeURIComponent(person)}`, { method: 'PUT', body: { role } }),
    unshare: (id: string, person: string) =>
      send<void>(`${at(id)}/shares/${encodeURIComponent(person)}`, { method: 'DELETE' }),
    /** Gives a note at the top to another person, with all below it. */
    setOwner: (id: string, userId: string) => send<Note>(`${at(id)}/owner`, { method: 'PUT', body: { userId } }),
    groupShares: (id: string, signal?: AbortSignal) =>
      send<GroupShareList>(`${at(id)}/groups`, { signal }).then((list): GroupShare[] => list.items),
    /** The group `everybody` is all people of the workspace. */
    shareWithGroup: (id: string, group: string, role: ShareRole) =>
      send<GroupShare>(`${at(id)}/groups/${encodeURIComponent(group)}`, { method: 'PUT', body: { role } }),
    unshareWithGroup: (id: string, group: string) =>
      send<void>(`${at(id)}/groups/${encodeURIComponent(group)}`, { method: 'DELETE' }),
    /** Is answered in the same way if there is no such note. */
    requestAccess: (id: string) => send<void>(`${at(id)}/access-requests`, { method: 'POST' }),
    accessRequests: (id: string, signal?: AbortSignal) =>
      send<AccessRequestList>(`${at(id)}/access-requests`, { signal }).then((list): AccessRequest[] => list.items),
    declineAccess: (id: string, person: string) =>
      send<void>(`${at(id)}/access-requests/${encodeURIComponent(person)}`, { method: 'DELETE' }),
    threads: (id: string, signal?: AbortSignal) =>
      send<ThreadList>(`${at(id)}/threads`, { signal }).then((list): Thread[] => list.items),
    /** The same `id` again returns the thread as it is. */
    startThread: (id: string, thread: NewThread) =>
      send<Thread>(`${at(id)}/threads`, { method: 'POST', body: thread }),
    resolveThread: (id: string, thread: string, resolved: boolean) =>
      send<Thread>(`${at(id)}/threads/${thread}`, { method: 'PATCH', body: { resolved } }),
    acceptSuggestion: (id: string, thread: string, agreed: Agreed) =>
      send<Thread>(`${at(id)}/threads/${thread}/accept`, {
        method: 'POST',
        headers: {
          ...agreement(agreed.showWithheld),
          ...(agreed.skipMissing && { 'Skip-Missing': 'true' }),
        },
      }),
    keepBoth: (id: string, thread: string, showWithheld?: true) =>
      send<Thread>(`${at(id)}/threads/${thread}/keep-both`, { method: 'POST', headers: agreement(showWithheld) }),
    deleteThread: (id: string, thread: string) => send<void>(`${at(id)}/threads/${thread}`, { method: 'DELETE' }),
    reply: (id: string, thread: string, comment: NewComment) =>
      send<Thread>(`${at(id)}/threads/${thread}/comments`, { method: 'POST', body: comment }),
    changeComment: (id: string, thread: string, comment: string, body: CommentChange) =>
      send<Thread>(`${at(id)}/threads/${thread}/comments/${comment}`, { method: 'PATCH', body }),
    deleteComment: (id: string, thread: string, comment: string) =>
      send<void>(`${at(id)}/threads/${thread}/comments/${comment}`, { method: 'DELETE' }),
    react: (id: string, thread: string, comment: string, emojis: string[]) =>
      send<Thread>(`${at(id)}/threads/${thread}/comments/${comment}/reactions`, { method: 'PUT', body: { emojis } }),
    notifications: (cursor?: string, signal?: AbortSignal) =>
      send<NotificationList>('/api/v1/notifications', { query: { cursor, limit: 30 }, signal }),
    notificationLevel: (id: string, signal?: AbortSignal) =>
      send<NotificationLevel>(`${at(id)}/notifications`, { signal }),
    setNotificationLevel: (id: string, body: NotificationLevel) =>
      send<void>(`${at(id)}/notifications`, { method: 'PUT', body }),
    readNotifications: (which: ReadNotifications) => send<void>('/api/v1/notifications/read', { method: 'POST', body: which }),
    setTimeZone: (timeZone: string) =>
      send<void>('/api/v1/notifications/time-zone', { method: 'PUT', body: { timeZone } }),
    /** The first page has the count. */
    tasks: (filter: TaskFilter & TaskDays & { limit: number }, cursor?: string, signal?: AbortSignal) =>
      send<TaskList>('/api/v1/tasks', { query: { ...filter, cursor, count: !cursor }, signal }),
    changeTask: (id: string, body: TaskChange) => send<Task>(`${at(id)}/tasks`, { method: 'PATCH', body }),
    revisions: (id: string, cursor?: string, signal?: AbortSignal) =>
      send<RevisionList>(`${at(id)}/revisions`, { query: { cursor, limit: 50 }, signal }),
    revision: (id: string, version: number, signal?: AbortSignal) =>
      send<Revision>(`${at(id)}/revisions/${version}`, { signal }),
    restoreRevision: (id: string, version: number, current: number, showWithheld?: true) =>
      send<Note>(`${at(id)}/revisions/${version}/restore`, {
        method: 'POST',
        headers: { ...ifMatch(current), ...agreement(showWithheld) },
      }),
  }
}

/** All items of a list that is always short. */
export async function everyPage<T>(
  page: (cursor?: string) => Promise<{ items: T[]; nextCursor: string | null }>,
): Promise<T[]> {
  const items: T[] = []
  let cursor: string | undefined
  do {
    const answer = await page(cursor)
    items.push(...answer.items)
    cursor = answer.nextCursor ?? undefined
  } while (cursor)
  return items
}
