import type { QueryClient } from '@tanstack/vue-query'
import type { GroupShare, Note, NoteItem, Role, Share, Thread } from '@/api/gen/note'
import type { LiveData } from '@/api/gen/live/events'
import type { LiveEvent } from '@/api/live/events'
import { excerptOf } from '@/lib/markdown/plain'
import { threadOf, withThread } from '../cache/threads'
import type { NoteCache } from '../cache/cache'
import { keys } from '../runtime/keys'
import { someday, soon, type Refresh } from '../cache/refresh'

/** The cached data that events change. */
export interface Cached {
  client: QueryClient
  notes: NoteCache
  refresh: Refresh
}

/** What the app does when an event arrives. */
export interface Audience {
  /** The id of the person who is signed in. */
  me: string
  /** The cached name of a person; empty if unknown. */
  nameOf(id: string): string
  rename(id: string, name: string): void
  /** Whether a note is open. It then follows the changes of its text itself. */
  isOpen(id: string): boolean
  /** The server has a newer version of a note, or the person has a new role in it. */
  noteStale(id: string): void
  /** The person can no longer see the note. */
  noteLost(id: string): void
  /** A message for the person: who shared a note, stopped sharing it, or asks for it. */
  told(news: News): void
}

export interface News {
  kind: 'shared' | 'unshared' | 'role' | 'asked'
  noteId: string
  by: string
  title: string
  role?: Role
}

/**
 * Applies an event to the cached data, and reads again only what the event does not say. Applying
 * it twice changes nothing more.
 */
export function applyEvent(cached: Cached, to: Audience, event: LiveEvent): void {
  const { notes, refresh } = cached
  switch (event.type) {
    case 'note.v1.NoteCreated':
      if (!notes.known(event.data.noteId)) notes.created(created(to, event.data))
      return
    case 'note.v1.NoteChanged':
      return changed(cached, to, event.data)
    case 'note.v1.NoteShared':
      return concerns(to, event.data) ? shared(cached, to, event.data) : sharedWithOther(cached, event.data)
    case 'note.v1.NoteUnshared':
      return concerns(to, event.data) ? taken(cached, to, event.data) : takenFromOther(cached, event.data)
    case 'note.v1.NoteMoved':
    case 'note.v1.NoteRestricted':
    case 'note.v1.NoteGroupsChanged':
      notes.tree.stale()
      for (const key of keys.access(event.data.noteId)) refresh.stale(key)
      return to.noteStale(event.data.noteId)
    case 'note.v1.NoteStatusChanged':
      notes.tree.stale()
      refresh.stale(keys.results, soon)
      return to.noteStale(event.data.noteId)
    case 'note.v1.NoteTrashed':
      notes.trash(event.data.noteId)
      return to.noteLost(event.data.noteId)
    case 'note.v1.NoteDeleted':
      notes.drop(event.data.noteId)
      return to.noteLost(event.data.noteId)
    case 'note.v1.NoteRestored':
      notes.restore(event.data.noteId, entryOf(to, event.data))
      refresh.stale(keys.threads(event.data.noteId))
      return to.noteStale(event.data.noteId)
    case 'note.v1.NoteOwnerChanged':
      return owned(cached, to, event.data)
    case 'note.v1.AccessRequested':
      refresh.stale(keys.accessRequests(event.data.noteId))
      if (notes.known(event.data.noteId)?.role !== 'owner') return
      return to.told({ kind: 'asked', noteId: event.data.noteId, by: event.data.personId ?? '', title: event.data.title ?? '' })
    case 'note.v1.ThreadChanged':
      return threadChanged(cached, event.data)
    case 'note.v1.ThreadDeleted':
      return notes.edit<Thread[]>(keys.threads(event.data.noteId), (all) => all.filter(({ id }) => id !== event.data.threadId))
    case 'note.v1.NotificationsChanged':
      return refresh.stale(keys.notifications)
    case 'note.v1.NotePinned':
      return notes.mark(event.data.noteId, { pinned: event.data.pinned ?? false })
    case 'note.v1.NoteArchived':
      return notes.mark(event.data.noteId, { archived: event.data.archived ?? false })
    case 'user.v1.UserRenamed':
    case 'user.v1.UserRegistered':
      to.rename(event.data.userId, event.data.name ?? '')
      return refresh.stale(keys.people)
    case 'user.v1.UserDeactivated':
    case 'user.v1.UserReactivated':
    case 'user.v1.UserDeleted':
      return refresh.stale(keys.people)
  }
}

function threadChanged({ notes, refresh }: Cached, data: LiveData['note.v1.ThreadChanged']): void {
  const thread = threadOf(data)
  if (thread) notes.edit<Thread[]>(keys.threads(data.noteId), (all) => withThread(all, thread))
  else refresh.stale(keys.threads(data.noteId), soon)
}

/** An event without a person concerns everybody who gets it: the note was shared with a group. */
const concerns = (to: Audience, { personId }: { personId?: string }) => !personId || personId === to.me

/** The entry of a new note, as it is at the top: there, only its owner gets this event. */
function created(to: Audience, data: LiveData['note.v1.NoteCreated']): NoteItem {
  const { actorId = to.me, parentId } = data
  const owner = { id: actorId, name: to.nameOf(actorId) }
  const updatedAt = data.updatedAt ?? ''
  return {
    id: data.noteId,
    version: data.version ?? 1,
    title: data.title ?? '',
    excerpt: data.excerpt ?? excerptOf(data.body ?? ''),
    tags: data.tags ?? [],
    owner,
    role: 'owner',
    pinned: false,
    archived: false,
    shared: false,
    createdAt: updatedAt,
    updatedAt,
    updatedBy: owner,
    trashedAt: null,
    ...(parentId ? { parentId } : {}),
    restricted: false,
    hasChildren: false,
    createdBy: owner,
  }
}

function changed({ client, notes, refresh }: Cached, to: Audience, data: LiveData['note.v1.NoteChanged']): void {
  const { noteId, version = 0 } = data
  refresh.stale(keys.revisions(noteId))
  changeEntry(notes, refresh, to, data)
  if (data.title !== undefined) notes.tree.change(noteId, { title: data.title })
  const known = client.getQueryData<Note>(keys.note(noteId))
  if (to.isOpen(noteId) || (known && known.version >= version)) return
  if (known?.version !== version - 1 || data.bodyOmitted) return to.noteStale(noteId)
  const note = { ...known, ...newValues(to, data), body: data.body ?? known.body }
  client.setQueryData<Note>(keys.note(noteId), note)
}

function changeEntry(notes: NoteCache, refresh: Refresh, to: Audience, data: LiveData['note.v1.NoteChanged']): void {
  const { noteId, version = 0, body, bodyOmitted, excerpt } = data
  const entry = notes.known(noteId)
  if (entry && entry.version >= version) return
  // Only versions that others typed are left out, and the excerpt is all that they change here.
  if (entry && (excerpt || (entry.version === version - 1 && !bodyOmitted))) {
    return notes.update(noteId, { ...newValues(to, data), excerpt: excerpt ?? (body === undefined ? entry.excerpt : excerptOf(body)) })
  }
  if (entry) refresh.stale(keys.lists, soon)
  else notes.seek(noteId, data.tags !== undefined)
  if (data.tags) refresh.stale(keys.tags, soon)
}

/** The new values of what a note and its entry have in common. */
function newValues(to: Audience, { title, tags, version = 0, updatedAt, actorId = '', edits }: LiveData['note.v1.NoteChanged']) {
  return {
    ...(title === undefined ? {} : { title }),
    ...(tags ? { tags: tags.values ?? [] } : {}),
    ...(updatedAt ? { updatedAt } : {}),
    version,
    updatedBy: { id: actorId, name: to.nameOf(actorId), assistant: edits?.at(-1)?.assistant },
  }
}

/** What everybody sees of a note's entry. Events of older versions lack it. */
function entryOf(to: Audience, { noteId, version = 1, entry }: LiveData['note.v1.NoteShared' | 'note.v1.NoteRestored']) {
  if (!entry) return undefined
  const { title = '', excerpt = '', tags = [], createdAt = '', updatedAt = '' } = entry
  const owner = { id: entry.ownerId ?? '', name: entry.ownerName ?? '' }
  const updatedBy = { id: entry.updatedBy ?? '', name: entry.updatedByName ?? '' }
  const createdBy = { id: entry.createdBy ?? owner.id, name: entry.createdByName ?? '' }
  for (const { id, name } of [owner, updatedBy]) to.rename(id, name)
  return { id: noteId, version, title, excerpt, tags, owner, createdAt, updatedAt, updatedBy, createdBy }
}

function shared(cached: Cached, to: Audience, data: LiveData['note.v1.NoteShared']): void {
  const { client, notes } = cached
  const { noteId, title, actorId: by = '' } = data
  const role = (data.role ?? 'viewer') as Role
  const entry = notes.known(noteId)
  const known = client.getQueryData<Note>(keys.note(noteId)) ?? entry
  if (entry) notes.update(noteId, { role, shared: true })
  else showShared(cached, role, entryOf(to, data))
  notes.tree.stale()
  shareChanged(cached, data)
  cached.refresh.stale(keys.threads(noteId)) // others may have commented while this person did not see the note
  to.noteStale(noteId)
  if (known?.role !== role) to.told({ kind: known ? 'role' : 'shared', noteId, by, title: title ?? known?.title ?? '', role })
}

/** Shows a note that is in no cached list. */
function showShared({ notes, refresh }: Cached, role: Role, entry: ReturnType<typeof entryOf>): void {
  if (entry) notes.put({ ...entry, role, pinned: false, archived: false, shared: true, trashedAt: null, restricted: false, hasChildren: false })
  else refresh.stale(keys.lists, soon)
  // The person may have had another role in the note. Then its tags are counted already.
  if (entry?.tags.length !== 0) refresh.stale(keys.tags, someday)
}

function sharedWithOther(cached: Cached, data: LiveData['note.v1.NoteShared']): void {
  cached.notes.update(data.noteId, { shared: true })
  shareChanged(cached, data)
}

function shareChanged({ client, refresh }: Cached, { noteId, personId, role }: LiveData['note.v1.NoteShared']): void {
  if (!personId) refresh.stale(keys.groupShares(noteId))
  const shares = client.getQueryData<Share[]>(keys.shares(noteId))
  if (!shares?.some((share) => share.userId === personId && share.role === role)) refresh.stale(keys.shares(noteId))
}

function taken({ client, notes, refresh }: Cached, to: Audience, { noteId, actorId: by = '' }: LiveData['note.v1.NoteUnshared']): void {
  const note = client.getQueryData<Note>(keys.note(noteId))
  const entry = notes.drop(noteId)
  if (!entry) refresh.stale(keys.tags, soon)
  to.noteLost(noteId)
  const known = entry ?? note
  if (known && by !== to.me) to.told({ kind: 'unshared', noteId, by, title: known.title })
}

function takenFromOther({ client, notes }: Cached, { noteId, personId }: LiveData['note.v1.NoteUnshared']): void {
  notes.edit<Share[]>(keys.shares(noteId), (shares) => shares.filter((share) => share.userId !== personId))
  const groups = client.getQueryData<GroupShare[]>(keys.groupShares(noteId))
  if (client.getQueryData<Share[]>(keys.shares(noteId))?.length === 0 && !groups?.length) notes.update(noteId, { shared: false })
}

function owned({ notes, refresh }: Cached, to: Audience, { noteId, ownerId: id = '' }: LiveData['note.v1.NoteOwnerChanged']): void {
  refresh.stale(keys.shares(noteId))
  notes.tree.stale()
  to.noteStale(noteId)
  if (id !== to.me) return notes.update(noteId, { owner: { id, name: to.nameOf(id) } })
  for (const key of [keys.lists, keys.tags]) refresh.stale(key, soon)
}
