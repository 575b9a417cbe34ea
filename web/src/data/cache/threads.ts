import type { LiveData } from '@/api/gen/live/events'
import type { Thread } from '@/api/gen/note'

/** The thread of an event; undefined if it was too large. Events omit empty values. */
export function threadOf({ threadId = '', revision = 0, thread }: LiveData['note.v1.ThreadChanged']): Thread | undefined {
  if (!thread) return undefined
  const { quote = '', anchor, comments = [], createdAt = '', resolvedAt, resolvedBy = '', resolvedByName = '', replacement, replaces = '', outdated = false, accepted = false } = thread
  return {
    id: threadId,
    revision,
    quote,
    createdAt,
    ...(anchor ? { anchor: { version: anchor.version ?? 0, from: anchor.from ?? 0, to: anchor.to ?? 0 } } : {}),
    ...(replacement === undefined ? {} : { replacement, replaces, outdated, accepted }),
    ...(thread.companions ? { companions: thread.companions } : {}),
    ...(thread.conflict ? { conflict: true, canKeepBoth: thread.canKeepBoth ?? false } : {}),
    ...(resolvedAt ? { resolvedAt, resolvedBy: { id: resolvedBy, name: resolvedByName } } : {}),
    comments: comments.map(({
      id = '', authorId = '', authorName = '', guest, assistant, body = '', createdAt = '', editedAt, reactions = [],
      public: isPublic,
    }) => ({
      id,
      ...(isPublic === undefined ? {} : { public: isPublic }),
      author: { id: authorId, name: authorName, ...(assistant ? { assistant } : {}) },
      ...(guest ? { guest } : {}),
      body,
      createdAt,
      ...(editedAt ? { editedAt } : {}),
      reactions: reactions.map(({ emoji = '', userIds = [] }) => ({ emoji, userIds })),
    })),
  }
}

/** The threads with a new state of one of them. An older state than the known one changes nothing. */
export function withThread(all: Thread[], thread: Thread): Thread[] {
  const known = all.find(({ id }) => id === thread.id)
  if (!known) return [...all, thread]
  return known.revision >= thread.revision ? all : all.map((one) => (one === known ? thread : one))
}
